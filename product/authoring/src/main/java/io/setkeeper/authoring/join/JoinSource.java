package io.setkeeper.authoring.join;

import io.setkeeper.authoring.create.NewSet;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MemberKeys;
import io.setkeeper.mongodb.survey.ServerSurvey;
import io.setkeeper.mongodb.survey.ServerSurvey.Replication;
import io.setkeeper.mongodb.survey.SurveyProbe;
import io.setkeeper.mongodb.tls.CertificateText;
import java.util.List;
import java.util.Optional;

/**
 * What was read of a source.
 *
 * @param server empty if none could be read; then there is an obstacle
 * @param certificate the one that the user gave for the new members, with its key
 * @param obstacles those that were met while reading
 */
record JoinSource(
    Optional<SourceWorkload> workload,
    Optional<Server> server,
    Optional<CertificateText> certificate,
    List<Diagnostic> obstacles) {
  /**
   * The mongod that answered.
   *
   * @param address where it was reached
   * @param keys the key file, if the mongod accepts it
   * @param tls empty if it has no TLS, or if its CA is unknown
   */
  record Server(
      HostPort address,
      SurveyProbe.Role role,
      ServerSurvey survey,
      Optional<MemberKeys> keys,
      Optional<SourceTls> tls) {}

  /** The workload, if it shares its DNS names and NetworkPolicies with the new set. */
  Optional<SourceWorkload> inSameCluster(JoinRequest request) {
    return workload.filter(_ -> request.context().isEmpty());
  }

  Optional<Replication> replication() {
    return server.flatMap(it -> it.survey().replication());
  }

  boolean hasUser(NewSet.User user) {
    return server.orElseThrow().survey().users().contains(user.name() + "@" + user.database());
  }
}
