package io.setkeeper.status;

import io.setkeeper.core.diagnostic.DataFault;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.users.UserStatus;
import io.setkeeper.kubernetes.exit.ExitReason;
import io.setkeeper.status.migration.MigrationStatus;
import io.setkeeper.status.problem.Problems;
import io.setkeeper.status.problem.StatusCode;
import io.setkeeper.status.risk.Risks;
import io.setkeeper.status.risk.VersionRisk;
import io.setkeeper.status.standby.StandbyStatus;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The status of a replica set.
 *
 * @param set the replica set's name
 * @param whole whether the set has its wanted members, one writable primary and otherwise SECONDARY
 *     members, the config is committed, and no step is due
 * @param memberIssues the members that are not ready, are syncing or lag behind
 * @param primary the pod of the writable primary; empty if there is none
 * @param config empty if no member reports one
 * @param members in the config's order; empty before the set is initiated
 * @param mongodb the version of MongoDB
 * @param problems why the set is not healthy, as far as its objects show it
 * @param backup empty if the set has no backups
 * @param risks its single points of failure
 * @param open the protections that it lacks
 * @param versionRisk empty in a sandbox
 * @param users its declared users and roles
 * @param cluster the sharded cluster whose label it has
 * @param migration empty if the set is not being migrated, and never was
 * @param standby empty if the set has no standby, and is none
 * @param syncs the members that are getting their data, in a set that can seed them
 * @param hasPlannedChange whether a {@link PlannedChange} accounts for all issues of its members
 */
@RecordBuilder
public record SetStatus(
    String set,
    boolean whole,
    List<Issue> memberIssues,
    Optional<String> primary,
    Optional<ConfigVersion> config,
    List<MemberStatus> members,
    SidecarStatus keeper,
    List<PodProcess> processes,
    MongodVersion mongodb,
    List<Diagnostic> problems,
    Optional<BackupStatus> backup,
    Risks risks,
    List<Diagnostic> open,
    Optional<VersionRisk> versionRisk,
    List<UserStatus> users,
    Optional<String> cluster,
    Optional<MigrationStatus> migration,
    Optional<StandbyStatus> standby,
    List<MemberSync> syncs,
    boolean hasPlannedChange)
    implements SetStatusBuilder.With {

  public SetStatus {
    memberIssues = List.copyOf(memberIssues);
    members = List.copyOf(members);
    processes = List.copyOf(processes);
    problems = List.copyOf(problems);
    open = List.copyOf(open);
    users = List.copyOf(users);
  }

  /** A status without known risks. */
  public SetStatus(
      String set,
      boolean whole,
      List<Issue> memberIssues,
      Optional<String> primary,
      Optional<ConfigVersion> config,
      List<MemberStatus> members,
      SidecarStatus keeper,
      List<PodProcess> processes,
      MongodVersion mongodb,
      List<Diagnostic> problems,
      Optional<BackupStatus> backup) {
    this(
        set,
        whole,
        memberIssues,
        primary,
        config,
        members,
        keeper,
        processes,
        mongodb,
        problems,
        backup,
        Risks.NONE,
        List.of(),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        false);
  }

  /** The status of a set of which only the name is known. */
  public static SetStatus unknown(String set) {
    return new SetStatus(
        set,
        false,
        List.of(),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        new SidecarStatus(Optional.empty(), "", ""),
        List.of(),
        MongodVersion.UNKNOWN,
        List.of(),
        Optional.empty());
  }

  /** The users after a diagnosis. What has removed the sidecar's user may have removed them too. */
  SetStatus doubtingUsers(List<Diagnostic> diagnosis) {
    return diagnosis.stream().anyMatch(it -> it.is(StatusCode.PASSWORD_REJECTED))
        ? withUsers(
            users.stream()
                .map(it ->
                    it.unconfirmed("not confirmed while MongoDB rejects the sidecar's password"))
                .toList())
        : this;
  }

  /** This status with the members that are getting their data. One in seeding is not DOWN. */
  SetStatus syncing(List<MemberSync> found) {
    SetStatus next = withSyncs(found);
    Stream<Issue> others = memberIssues.stream().filter(it -> !next.isSeeding(it.member()));
    return next.withMemberIssues(
            Stream.concat(others, found.stream().map(MemberSync::issue)).toList())
        .withProblems(problems.stream().filter(it -> !next.isProbeOfSync(it)).toList());
  }

  /** A pod is not ready until its member has the data. */
  private boolean isProbeOfSync(Diagnostic problem) {
    return problem.is(StatusCode.PROBE_FAILED) && isSyncing(problem.object().replace("pod/", ""));
  }

  /** Whether the member of a pod is seeded, makes an initial sync, or catches up after seeding. */
  boolean isSyncing(String pod) {
    return syncs.stream().anyMatch(it -> it.pod().equals(pod))
        || members.stream()
            .anyMatch(it ->
                it.pod().equals(Optional.of(pod))
                    && MemberState.of(it.state()) == MemberState.STARTUP2);
  }

  public boolean isSeeding(String pod) {
    return syncs.stream().anyMatch(it -> it.pod().equals(pod) && it.isSeeding());
  }

  /** Whether the set has a primary, and seeding accounts for all issues of its members. */
  public boolean onlySeeds() {
    return primaryName().isPresent()
        && !memberIssues.isEmpty()
        && memberIssues.stream().allMatch(it -> isSeeding(it.member()));
  }

  /** What is wrong with the members and the set, in a few words each. */
  public List<String> issues() {
    return Stream.concat(memberIssues.stream().map(Issue::text), Problems.impairments(problems))
        .toList();
  }

  /**
   * The pod of the primary, or its host if it belongs to the source of a migration or to the other
   * site.
   */
  public Optional<String> primaryName() {
    return primary
        .or(() -> migration.flatMap(MigrationStatus::sourcePrimary))
        .or(() -> standby.flatMap(StandbyStatus::otherPrimary));
  }

  /** The members without those of the other site. */
  public List<MemberStatus> siteMembers() {
    return members.stream()
        .filter(member -> standby.filter(it -> it.isOfOtherSite(member.host())).isEmpty())
        .toList();
  }

  /** Where a member without a pod belongs, in a word or two. */
  public String origin(String host) {
    return standby
        .filter(it -> it.isOfOtherSite(host))
        .map(it -> it.isStandby() ? "active site" : "standby")
        .or(() -> migration.filter(it -> it.sourceMembers().contains(host)).map(_ -> "source"))
        .orElse("no pod");
  }

  /** What is wrong between the sites. */
  public List<Diagnostic> standbyWarnings() {
    return standby.map(StandbyStatus::warnings).orElse(List.of());
  }

  /** The warning about an unsafe or unsupported version. */
  public Optional<Diagnostic> versionWarning() {
    return versionRisk.flatMap(VersionRisk::warning);
  }

  /** Whether this site is a standby that gets no writes from the active site. */
  public boolean isCutOff() {
    return standby.filter(StandbyStatus::isCutOff).isPresent();
  }

  /**
   * Whether the set is whole, each member's pod is ready, its data is that of the primary, and no
   * diagnosis has found an {@linkplain Problems#impairments impairment}.
   */
  public boolean healthy() {
    return whole && issues().isEmpty();
  }

  /** Whether only a change that needs no person, such as scaling, keeps it from being healthy. */
  public boolean isChanging() {
    return hasPlannedChange && !healthy() && problems.isEmpty();
  }

  /** Whether the volume of a pod's mongod is full. */
  public boolean isDiskFull(String pod) {
    return problems.stream()
        .anyMatch(it ->
            it.is(StatusCode.DISK_FULL, ExitReason.DISK_FULL) && it.object().equals("pod/" + pod));
  }

  /** The members that are provably too stale or damaged. */
  public List<DataFault> dataFaults() {
    return problems.stream().flatMap(it -> it.fault().stream()).toList();
  }

  /** The reason why the set is not healthy; empty before anything is known. */
  public String obstacle() {
    if (whole) {
      return String.join("; ", issues());
    }
    return syncs.stream().map(MemberSync::text).reduce(keeper.text(), (a, b) -> a + "; " + b);
  }

  /**
   * A member of the config. Its components are fields of the JSON output.
   *
   * @param id its {@code _id}
   * @param host {@code name:port}
   * @param pod empty if no pod has that host
   * @param state MongoDB's name of the state
   * @param health 1 if the member that was asked reaches it, and else 0
   * @param lagSeconds the lag behind the primary; empty if unknown
   */
  public record MemberStatus(
      int id,
      String host,
      Optional<String> pod,
      String state,
      int votes,
      double priority,
      int health,
      OptionalLong lagSeconds) {}

  /**
   * The sidecar that maintains the set.
   *
   * @param writer the pod whose sidecar may act now; empty if there is none
   * @param decision the decision that it takes now
   * @param reason the reason for that decision
   * @param awaited the member that it waits for
   * @param isPaused whether an annotation keeps it from acting
   */
  public record SidecarStatus(
      Optional<String> writer,
      String decision,
      String reason,
      Optional<String> awaited,
      boolean isPaused) {
    public SidecarStatus(Optional<String> writer, String decision, String reason) {
      this(writer, decision, reason, Optional.empty(), false);
    }

    public String text() {
      return decision + (reason.isEmpty() ? "" : " (" + reason + ")");
    }
  }

  /** A sign that a member is not healthy, such as {@code is DOWN}. */
  public record Issue(String member, String state) {
    static final String NOT_READY = "is not ready: ";

    String text() {
      return member + " " + state;
    }
  }

  /**
   * A process of the sandbox. Its components are fields of the JSON output.
   *
   * @param rssMiB its resident memory; empty if the machine does not report it
   */
  public record PodProcess(
      String pod, String container, long pid, OptionalLong rssMiB, int restarts) {}
}
