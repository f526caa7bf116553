package io.setkeeper.mongodb;

import static io.setkeeper.mongodb.connection.Replies.section;

import com.mongodb.MongoException;
import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.state.Protection;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.Replies;
import io.setkeeper.mongodb.tls.CertificateView;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bson.BsonDocument;

/** A probe of how a running mongod protects itself. */
final class ProtectionProbe {
  private ProtectionProbe() {}

  /**
   * Empty if the mongod does not answer.
   *
   * @param certificate reads the certificate that it shows
   */
  static Optional<Protection> ask(
      Commands commands, Supplier<Optional<CertificateView>> certificate) {
    BsonDocument options;
    try {
      options = section(commands.ask("getCmdLineOpts"), "parsed");
    } catch (MongoException e) {
      return Optional.empty();
    }
    boolean auth = AuthCommands.mode(section(options, "security")) == AuthMode.REQUIRED;
    return hasTls(section(options, "net"))
        ? certificate.get().map(it -> new Protection(auth, true, it.names()))
        : Optional.of(new Protection(auth, false, Set.of()));
  }

  private static boolean hasTls(BsonDocument net) {
    return Stream.of("tls", "ssl")
        .flatMap(name -> Replies.text(section(net, name), "mode").stream())
        .anyMatch(mode -> !mode.equals("disabled"));
  }
}
