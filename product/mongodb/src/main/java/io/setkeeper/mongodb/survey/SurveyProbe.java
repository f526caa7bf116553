package io.setkeeper.mongodb.survey;

import com.mongodb.MongoException;
import com.mongodb.MongoSecurityException;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.ErrorCodes;
import io.setkeeper.mongodb.connection.Failures;
import io.setkeeper.mongodb.connection.Replies;
import io.setkeeper.mongodb.vitals.VitalsProbe;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bson.BsonDocument;

/** The probe that reads a {@link ServerSurvey}. It changes nothing. */
public record SurveyProbe(Commands mongod) {
  /** What a server is. The most informative roles come first. */
  public enum Role {
    ROUTER,
    PRIMARY,
    SECONDARY,
    STANDALONE,
    /** It runs with {@code --replSet}, but is not initiated, or was removed. */
    NO_CONFIG,
    /** An arbiter, or a member that is syncing or recovering. */
    NO_DATA
  }

  /**
   * Asks for the role, which needs no authentication.
   *
   * @throws IOException with the reason if there is no answer
   */
  public Role role() throws IOException {
    BsonDocument hello = answer(() -> mongod.ask("isMaster"));
    if (Replies.text(hello, "msg").filter("isdbgrid"::equals).isPresent()) {
      return Role.ROUTER;
    }
    if (!hello.containsKey("setName")) {
      return Replies.flag(hello, "isreplicaset") ? Role.NO_CONFIG : Role.STANDALONE;
    }
    if (Replies.flag(hello, "ismaster")) {
      return Role.PRIMARY;
    }
    return Replies.flag(hello, "secondary") ? Role.SECONDARY : Role.NO_DATA;
  }

  /**
   * Whether it accepts the credentials of this connection.
   *
   * @throws IOException with the reason if there is no answer
   */
  public boolean isAuthenticated() throws IOException {
    try {
      mongod.ask("ping");
      return !mongod.isGuest();
    } catch (MongoSecurityException rejected) {
      return false;
    } catch (MongoException e) {
      throw failure(e);
    }
  }

  /** Whether it demands more permissions than this connection has. */
  public boolean isUnauthorized() {
    try {
      mongod.ask("getCmdLineOpts");
      return false;
    } catch (MongoException e) {
      return e.getCode() == ErrorCodes.UNAUTHORIZED;
    }
  }

  /**
   * Reads the survey of a mongod with this role.
   *
   * @throws IOException with the reason if a command is refused or not answered
   */
  public ServerSurvey read(Role role) throws IOException {
    return answer(() -> survey(role));
  }

  private ServerSurvey survey(Role role) {
    String version = text(mongod.ask("buildInfo"), "version");
    StartupOptions options =
        new StartupOptions(mongod.ask("getCmdLineOpts").getDocument("parsed", new BsonDocument()));
    if (options.isSharded() || (role != Role.PRIMARY && role != Role.SECONDARY)) {
      return new ServerSurvey(version, options, 0, Set.of(), Set.of(), Optional.empty());
    }
    List<BsonDocument> databases =
        Replies.documents(mongod.ask("listDatabases"), "databases")
            .filter(it -> !text(it, "name").equals("local"))
            .toList();
    return new ServerSurvey(
        version,
        options,
        databases.stream().mapToLong(it -> Replies.integer(it, "sizeOnDisk", 0)).sum(),
        databases.stream().map(it -> text(it, "name")).collect(Collectors.toSet()),
        Replies.documents(ask("{usersInfo: {forAllDBs: true}}"), "users")
            .map(it -> text(it, "user") + "@" + text(it, "db"))
            .collect(Collectors.toSet()),
        Optional.of(replication(version)));
  }

  private ServerSurvey.Replication replication(String version) {
    BsonDocument features =
        ask("{find: 'system.version', filter: {_id: 'featureCompatibilityVersion'}}");
    BsonDocument config = mongod.ask("replSetGetConfig").getDocument("config");
    BsonDocument concerns =
        MongoVersion.parse(version)
            .filter(it -> it.isSince(5, 0))
            .map(_ -> mongod.ask("getDefaultRWConcern"))
            .orElseGet(BsonDocument::new);
    // The reply names an implicit default only if it is the majority.
    Optional<BsonDocument> concern = Replies.document(concerns, "defaultWriteConcern");
    return new ServerSurvey.Replication(
        Replies.config(config, Set.of()),
        HostPort.parse(text(mongod.ask("isMaster"), "me")),
        Replies.peers(mongod.ask("replSetGetStatus")),
        new VitalsProbe(mongod).oplog(),
        text(concerns, "defaultWriteConcernSource").equals("implicit") && concern.isEmpty(),
        concern.filter(it -> it.isNumber("w")).map(it -> Replies.integer(it, "w", 0)).orElse(0L),
        Replies.document(config, "settings")
            .flatMap(it -> Replies.document(it, "getLastErrorModes"))
            .map(it -> List.copyOf(it.keySet()))
            .orElse(List.of()),
        Replies.documents(features.getDocument("cursor"), "firstBatch")
            .findFirst()
            .flatMap(it -> Replies.text(it, "targetVersion")));
  }

  private BsonDocument ask(String json) {
    return mongod.ask("admin", BsonDocument.parse(json));
  }

  private static String text(BsonDocument document, String field) {
    return Replies.text(document, field).orElse("");
  }

  private static <T> T answer(Supplier<T> request) throws IOException {
    try {
      return request.get();
    } catch (MongoException e) {
      throw failure(e);
    }
  }

  private static IOException failure(MongoException e) {
    return new IOException(Failures.withoutAdvice(e), e);
  }
}
