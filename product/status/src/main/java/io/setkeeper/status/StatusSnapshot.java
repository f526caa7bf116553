package io.setkeeper.status;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.users.UserStatus;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.status.problem.StatusCode;
import io.setkeeper.status.risk.MissingSafeguards;
import io.setkeeper.status.risk.Risks;
import io.setkeeper.status.vitals.SetVitals;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of a set at one moment, as it is shown.
 *
 * @param wanted the desired number of pods
 * @param pods by ordinal
 * @param pvcs the phase of each PVC, by name
 * @param connection the connection string for clients on this machine, once there is a proxy
 * @param vitals known only after a {@linkplain DeploymentReader#diagnose diagnosis}
 */
public record StatusSnapshot(
    int wanted,
    List<PodInfo> pods,
    Map<String, String> pvcs,
    SetStatus status,
    Optional<String> connection,
    SetVitals vitals)
    implements DeploymentStatus {

  public StatusSnapshot {
    pods = List.copyOf(pods);
    pvcs = Map.copyOf(pvcs);
  }

  /** A snapshot without vital signs. */
  public StatusSnapshot(
      int wanted,
      List<PodInfo> pods,
      Map<String, String> pvcs,
      SetStatus status,
      Optional<String> connection) {
    this(wanted, pods, pvcs, status, connection, SetVitals.UNKNOWN);
  }

  /** The snapshot before anything exists. */
  public static StatusSnapshot blank(String set) {
    return new StatusSnapshot(0, List.of(), Map.of(), SetStatus.unknown(set), Optional.empty());
  }

  /** The same snapshot with another status. */
  public StatusSnapshot with(SetStatus other) {
    return new StatusSnapshot(wanted, pods, pvcs, other, connection, vitals);
  }

  /** The same snapshot with vital signs. */
  public StatusSnapshot with(SetVitals read) {
    return new StatusSnapshot(wanted, pods, pvcs, status, connection, read);
  }

  @Override
  public List<String> warnings() {
    Findings all = Findings.of(this);
    return Stream.of(
            Stream.of(all.problems(), all.operational(), all.backups())
                .flatMap(List::stream)
                .map(Diagnostic::cause),
            status.risks().known().stream().map(Risks.Risk::cause),
            status.risks().external().stream(),
            MissingSafeguards.known(all.open()).map(Diagnostic::cause),
            all.users().stream().map(Diagnostic::remedy))
        .flatMap(it -> it)
        .toList();
  }

  /** The warnings about the standby and the vital signs. */
  public List<Diagnostic> operationalWarnings() {
    return Stream.concat(status.standbyWarnings().stream(), vitals.warnings().stream()).toList();
  }

  @Override
  public boolean healthy() {
    return status.healthy();
  }

  @Override
  public String obstacle() {
    return status.obstacle();
  }

  @Override
  public List<Diagnostic> problems() {
    return status.problems();
  }

  @Override
  public List<UserStatus> users() {
    return status.users();
  }

  /** Whether its StatefulSet is scaled to zero. */
  public boolean isStopped() {
    return problems().stream()
        .anyMatch(it -> it.is(StatusCode.STOPPED, StatusCode.IN_PLACE_SWITCH));
  }

  @Override
  public boolean isSuspended() {
    return status.keeper().isPaused()
        || problems().stream().anyMatch(it -> it.is(StatusCode.STOPPED));
  }

  /** The member that runs in a pod. */
  public Optional<SetStatus.MemberStatus> member(String pod) {
    return status.members().stream()
        .filter(member -> member.pod().filter(pod::equals).isPresent())
        .findFirst();
  }

  /** The phase of a pod's PVCs: {@code Bound} if all are bound; empty if the pod has none. */
  public String volume(String pod) {
    List<String> phases =
        pvcs.entrySet().stream()
            .filter(pvc -> pvc.getKey().endsWith("-" + pod))
            .map(Map.Entry::getValue)
            .toList();
    return phases.stream()
        .filter(phase -> !phase.equals("Bound"))
        .findFirst()
        .orElse(phases.isEmpty() ? "" : "Bound");
  }
}
