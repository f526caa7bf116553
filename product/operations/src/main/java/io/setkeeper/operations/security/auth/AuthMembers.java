package io.setkeeper.operations.security.auth;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.ClientConnection;
import io.setkeeper.mongodb.connection.Credentials;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What an {@link AuthProcedure} reads of its set, and sends to it. A result is empty without an
 * answer.
 */
interface AuthMembers extends AutoCloseable {
  ObservedSet read();

  PodTemplate template(ObservedSet seen);

  /** What a person should know before the pods are replaced one by one. */
  List<StepReason> warnings(ObservedSet seen);

  /** The users that the primary has, with their roles. */
  Optional<Map<String, List<String>>> roles(ObservedSet seen);

  /** The user that the sidecars of a template have, if it is one with a password in admin. */
  Optional<Credentials> sidecarUser(PodTemplate template);

  /** Whether the primary accepts credentials. */
  Optional<Boolean> accepts(ObservedSet seen, Credentials credentials);

  /** The clients' connections to all members. */
  Optional<List<ClientConnection>> connections(ObservedSet seen);

  /** Creates the sidecars' user. */
  Optional<Outcome> createUser(ObservedSet seen, Credentials user);

  /** Lets routers that are about to be deleted exit sooner. */
  void shortenQuiescing(ObservedSet routers);

  @Override
  void close();
}
