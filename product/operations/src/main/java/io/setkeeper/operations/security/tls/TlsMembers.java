package io.setkeeper.operations.security.tls;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.cluster.MongoSet;
import java.util.List;

/** What a {@link TlsProcedure} reads of its set. */
interface TlsMembers extends AutoCloseable {
  MongoSet set();

  ObservedSet read();

  PodTemplate template(ObservedSet seen);

  /** What a person should know before the pods are replaced one by one. */
  List<StepReason> warnings(ObservedSet seen);

  /** The clients that are connected without TLS. */
  List<String> plainClients(ObservedSet seen);

  @Override
  void close();
}
