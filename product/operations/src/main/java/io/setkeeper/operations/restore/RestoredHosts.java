package io.setkeeper.operations.restore;

import io.setkeeper.operations.certificate.SetNames;
import io.setkeeper.remote.cluster.MongoSet;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;

/** The host names that the members of a restored set will have. Pure. */
public final class RestoredHosts {
  private RestoredHosts() {}

  /** The names in the certificate of a restored replica set: those that a new set would get. */
  public static List<String> of(MongoSet set, RestoreRequest request, Instant second, ZoneId zone) {
    String namespace = request.namespace(set.name(), new RestorePoint(second), zone);
    return new SetNames(namespace, set.name(), set.service(), set.domain(), List.of()).hosts();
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
