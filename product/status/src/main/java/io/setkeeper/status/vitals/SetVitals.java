package io.setkeeper.status.vitals;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.vitals.DiskUse;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.status.problem.Problems;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The vital signs of a replica set. They do not count for its health.
 *
 * @param members those that report any, by ordinal
 * @param warnings about its volumes, oplog, certificates, rollbacks, scheduled maintenance and
 *     waits
 */
public record SetVitals(
    List<MemberVitals> members,
    CertificateStatus certificate,
    List<Diagnostic> warnings,
    List<IndexBuildStatus> indexBuilds) {
  public static final SetVitals UNKNOWN =
      new SetVitals(List.of(), CertificateStatus.UNKNOWN, List.of());

  private static final String FIELD = "vitals";

  public SetVitals {
    members = List.copyOf(members);
    warnings = List.copyOf(warnings);
  }

  /** The vital signs of a set without index builds. */
  public SetVitals(
      List<MemberVitals> members, CertificateStatus certificate, List<Diagnostic> warnings) {
    this(members, certificate, warnings, List.of());
  }

  /** A line for each index build that no warning names. */
  public List<String> buildLines() {
    return indexBuilds.stream()
        .filter(it -> it.warning().isEmpty())
        .map(IndexBuildStatus::text)
        .toList();
  }

  public Optional<MemberVitals> member(String pod) {
    return members.stream().filter(it -> it.pod().equals(pod)).findFirst();
  }

  /** The disk use of the fullest member, for a table. */
  public String diskText() {
    return members.stream()
        .max(Comparator.comparingDouble(it -> it.disk().map(DiskUse::fraction).orElse(0.0)))
        .map(MemberVitals::diskText)
        .orElse("");
  }

  /** The shortest oplog window, for a table. */
  public String oplogText() {
    return members.stream()
        .filter(it -> it.oplog().isPresent())
        .min(Comparator.comparing(it -> it.oplog().orElseThrow().span()))
        .map(MemberVitals::oplogText)
        .orElse("");
  }

  /** Adds them to the JSON output of {@code status} for their set. */
  public ObjectNode addTo(ObjectNode status) {
    status.putArray("warnings").addAll(warnings.stream().map(Problems::json).toList());
    status
        .putObject(FIELD)
        .put("certificateExpiry", certificate.expiry().map(Instant::getEpochSecond).orElse(null))
        .putArray("members")
        .addAll(members.stream().map(MemberVitals::json).toList());
    indexBuilds.forEach(it -> Json.list(Json.with(status, FIELD), "indexBuilds").add(it.json()));
    return status;
  }

  /** A copy of that output without the measurements, which differ in every reading. */
  public static ObjectNode withoutMeasurements(ObjectNode status) {
    ObjectNode copy = status.deepCopy();
    copy.remove(FIELD);
    Fields.objects(copy, "sets").forEach(set -> set.remove(FIELD));
    copy.findParents("dataTime")
        .forEach(it -> ((ObjectNode) it).remove(List.of("dataTime", "lagSeconds")));
    return copy;
  }
}
