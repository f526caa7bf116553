package io.setkeeper.operations.rotate;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.reconcile.Outcome;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.mongodb.CertificateView;
import io.setkeeper.mongodb.Credentials;
import io.setkeeper.operations.ObservedSet;
import java.util.List;
import java.util.Optional;

/** The members of a set, as a rotation talks to them. */
interface Members extends AutoCloseable {
  /** Reads the present state. */
  ObservedSet read();

  /** What a person should know before the pods are replaced. */
  List<StepReason> warnings(ObservedSet set);

  /** The key file with which the rotation logs in; empty if it has another login, or needs none. */
  Optional<SecretEntry> keyFile();

  /** Gives a user a password, on the primary. */
  Outcome changePassword(ObservedSet set, Credentials next);

  /** The certificate that each mongod shows to new clients; empty for one that does not answer. */
  List<Optional<CertificateView>> served(ObservedSet set);

  @Override
  void close();
}
