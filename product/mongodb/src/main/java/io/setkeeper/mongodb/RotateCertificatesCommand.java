package io.setkeeper.mongodb;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.ErrorCodes;
import io.setkeeper.mongodb.connection.Failures;
import org.bson.BsonDocument;
import org.bson.BsonInt32;

/**
 * The command {@code rotateCertificates}, from 5.0 on: mongod reads its files for TLS again. New
 * connections use them, and open ones stay (manual: rotateCertificates).
 *
 * <p>mongod refuses a certificate that is expired, or has another key than its file, and keeps the
 * old one. It accepts one that no other member trusts (tried with 5.0.7). So the caller checks
 * that.
 */
final class RotateCertificatesCommand {
  private RotateCertificatesCommand() {}

  static Outcome rotate(Commands mongod) {
    return mongod.attempt(
        new BsonDocument("rotateCertificates", new BsonInt32(1)),
        e ->
            e.getCode() == ErrorCodes.COMMAND_NOT_FOUND
                ? new Outcome.Refused(
                    "MongoDB reads new certificates without a restart from 5.0 on")
                : Failures.outcome(e));
  }
}
