package io.setkeeper.engine;

import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.ExternalServices;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import java.util.List;

/** The check that no Service leads to a set from outside, before it loses authentication or TLS. */
public final class ExternalServiceCheck {
  private ExternalServiceCheck() {}

  /**
   * A caller that may not list Services passes only if the set has no annotation for outside
   * addresses.
   *
   * @throws BlockedException if there is such a Service, or may be
   */
  public static void requireNone(Kube kube, MongoSet set) {
    ExternalServices pods =
        new ExternalServices(new StatefulSetObject(kube.find(set.ref()).orElseThrow(set::gone)));
    try {
      List<String> open = pods.open(kube.list(Kind.SERVICE, set.namespace()));
      if (!open.isEmpty()) {
        throw new BlockedException(OperationReason.OPEN_SERVICES.with(String.join(" ", open)));
      }
    } catch (ApiException e) {
      if (!e.isForbidden()) {
        throw e;
      }
      if (pods.isAnnotated()) {
        throw new BlockedException(OperationReason.SERVICES_UNKNOWN.with());
      }
    }
  }
}
