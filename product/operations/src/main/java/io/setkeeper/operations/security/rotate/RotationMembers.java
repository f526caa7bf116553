package io.setkeeper.operations.security.rotate;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.OtherSite;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.tls.CertificateView;
import java.util.List;
import java.util.Optional;

/** The members of a set, or of all sets of a cluster, as a rotation talks to them. */
public interface RotationMembers extends AutoCloseable {
  /** Reads the present state. */
  ObservedSet read();

  /** Reads each StatefulSet that has the secret, in the order of a {@link Lockstep}. */
  default List<ObservedSet> readParts() {
    return List.of(read());
  }

  /** The obstacles that processes beside those would lose the connection with another key or CA. */
  default List<StepReason> elsewhere() {
    return List.of();
  }

  OtherSite otherSite();

  /** What a person has to do after the rotation. */
  default List<StepReason> afterwards() {
    return List.of();
  }

  /** What a person should know before the pods are replaced. */
  List<StepReason> warnings(ObservedSet set);

  /**
   * The key file with which the rotation authenticates; empty if it has other credentials, or needs
   * none.
   */
  Optional<SecretEntry> keyFile();

  /** Gives a user a password, on the primary of each set. */
  Outcome changePassword(ObservedSet set, Credentials next);

  /** The certificate that each mongod shows to new clients; empty for one that does not answer. */
  List<Optional<CertificateView>> served(ObservedSet set);

  @Override
  void close();
}
