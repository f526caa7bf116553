package io.setkeeper.operations.restore;

import io.setkeeper.operations.certificate.SetNames;
import io.setkeeper.remote.cluster.MongoSet;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;

/** The host names that the members of a restored set will have. Pure. */
public final class RestoredHosts {
  private RestoredHosts() {}

  /** The name that stands for all of them in a certificate. */
  public static String wildcard(MongoSet set, RestoreRequest request, Instant second, ZoneId zone) {
    String namespace = request.namespace(set.name(), new RestorePoint(second), zone);
    return "*.%s.%s.svc.%s".formatted(set.service(), namespace, set.domain());
  }

  /** The names in the one certificate of a restored cluster whose sets have these Services. */
  public static List<String> ofCluster(
      String cluster,
      String domain,
      List<String> services,
      RestoreRequest request,
      Instant second,
      ZoneId zone) {
    return SetNames.ofCluster(
            request.namespace(cluster, new RestorePoint(second), zone), cluster, domain, services)
        .hosts();
  }
}
