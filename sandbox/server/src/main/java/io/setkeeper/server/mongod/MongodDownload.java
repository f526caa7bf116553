package io.setkeeper.server.mongod;

import io.setkeeper.remote.Environment;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** The download of an archive, from the answer of the publisher's server on. */
record MongodDownload(String address, Environment environment, RemoteFile archive)
    implements AutoCloseable {
  /** The variable with another address for MongoDB's releases, for mirrors and tests. */
  static final String SERVER_VARIABLE = "SETKEEPER_MONGODB_URL";

  private static final String SERVER = "https://fastdl.mongodb.org";
  private static final Duration CHECKSUM_TIMEOUT = Duration.ofSeconds(15);

  /** Storage services answer 403 for a file that does not exist. */
  private static final List<Integer> MISSING =
      List.of(HttpURLConnection.HTTP_NOT_FOUND, HttpURLConnection.HTTP_FORBIDDEN);

  private static final Pattern CHECKSUM = Pattern.compile("^\\s*([0-9a-fA-F]{64})\\b");
  private static final Pattern PROGRAM = Pattern.compile("(?:.*/)?bin/(mongod|mongos)");

  /** The address of the mirror that the user has chosen. */
  static Optional<String> mirror(Environment environment) {
    return environment
        .get(SERVER_VARIABLE)
        .map(address -> address.replaceFirst("/+$", ""))
        .filter(address -> !address.equals(SERVER));
  }

  /** The address of the publisher's server, or of the mirror that the user has chosen. */
  static String server(Environment environment) {
    return mirror(environment).orElse(SERVER);
  }

  /**
   * Asks the server for an archive.
   *
   * @param timeout how long to wait for the answer
   * @throws IOException if the server can't be reached; the message says why
   */
  static MongodDownload open(String path, Environment environment, Duration timeout)
      throws IOException {
    String address = server(environment) + path;
    return new MongodDownload(address, environment, RemoteFile.open(address, environment, timeout));
  }

  /** Whether the server answers that it has no such archive. */
  boolean isMissing() throws IOException {
    return MISSING.contains(archive.status());
  }

  /**
   * Downloads and checks the archive, and unpacks mongod and mongos.
   *
   * @param out receives lines for the user
   * @return the mongod
   * @throws IOException if something went wrong; the cache is as before
   */
  Path into(MongodCache cache, String release, Consumer<String> out) throws IOException {
    if (archive.status() != HttpURLConnection.HTTP_OK) {
      throw new IOException("%s answers with status %d".formatted(address, archive.status()));
    }
    out.accept("mongod: downloading %s, which is kept in %s".formatted(address, cache.directory()));
    try (UnfinishedDirectory directory = UnfinishedDirectory.of(cache.home(release))) {
      Path file = directory.path().resolve("archive");
      check(archive.copyTo(file, Progress.of("mongod " + release, environment, out)), out);
      unpack(file, directory.path());
      Files.delete(file);
      directory.finish();
    }
    return cache.program(release);
  }

  private void unpack(Path file, Path directory) throws IOException {
    try (InputStream packed = Files.newInputStream(file);
        TarArchiveInputStream tar =
            new TarArchiveInputStream(new GZIPInputStream(packed, 65_536))) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        Matcher name = PROGRAM.matcher(entry.getName());
        if (entry.isFile() && name.matches()) {
          Path program = directory.resolve(name.group(1));
          Files.copy(tar, program);
          Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
      }
    }
    if (!Files.exists(directory.resolve(MongodCache.PROGRAM))) {
      throw new IOException("there is no bin/mongod in " + address);
    }
  }

  /** Compares the checksum with the one beside the archive. Only a mirror may have none. */
  private void check(String actual, Consumer<String> out) throws IOException {
    String beside = address + ".sha256";
    Optional<String> published = checksum(beside);
    if (published.isEmpty() && mirror(environment).isEmpty()) {
      throw new IOException("the archive can't be checked: there is no checksum in " + beside);
    }
    if (published.isEmpty()) {
      out.accept("mongod: not checked, because the mirror has no checksum in " + beside);
    } else if (!published.get().equals(actual)) {
      throw new IOException("the archive does not have the checksum in " + beside);
    }
  }

  private Optional<String> checksum(String beside) throws IOException {
    try (RemoteFile file = RemoteFile.open(beside, environment, CHECKSUM_TIMEOUT)) {
      if (file.status() != HttpURLConnection.HTTP_OK) {
        return Optional.empty();
      }
      Matcher checksum = CHECKSUM.matcher(file.text(1_024));
      return checksum.find()
          ? Optional.of(checksum.group(1).toLowerCase(Locale.ROOT))
          : Optional.empty();
    }
  }

  @Override
  public void close() {
    archive.close();
  }
}
