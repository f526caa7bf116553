package io.setkeeper.backup.mongod;

import com.mongodb.MongoServerException;
import com.mongodb.ReadConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.model.Filters;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.system.Subprocess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The versions that decide which mongod can open a base backup. */
public final class Versions {
  private static final Pattern RELEASE = Pattern.compile("db version v(\\S+)");

  private Versions() {}

  /** The release of a mongod; empty if the program does not say it. */
  public static Optional<MongoVersion> release(Path program) {
    try {
      Matcher said =
          RELEASE.matcher(new Subprocess(List.of(program.toString(), "--version")).run().output());
      return said.find() ? MongoVersion.parse(said.group(1)) : Optional.empty();
    } catch (IOException e) {
      throw new BackupFailure("mongod can't be started: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new BackupFailure("interrupted while reading the version of mongod", e);
    }
  }

  /** The featureCompatibilityVersion in a member's files; empty if the user may not read it. */
  public static Optional<MongoVersion> features(MongoClient member) {
    try {
      return Optional.ofNullable(
              member
                  .getDatabase("admin")
                  .getCollection("system.version")
                  .withReadConcern(ReadConcern.LOCAL)
                  .find(Filters.eq("featureCompatibilityVersion"))
                  .first())
          .flatMap(found -> MongoVersion.parse(found.getString("version")));
    } catch (MongoServerException refused) {
      return Optional.empty();
    }
  }
}
