package io.setkeeper.backup.agent;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.BackupSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether this process makes the backups, or the one beside another member. It follows from what
 * this pod's mongod sees of the set.
 */
final class Role implements Duty {
  private static final Logger LOG = LoggerFactory.getLogger(Role.class);

  /** An idle set writes every 10 seconds, so a member can seem to be that far behind. */
  private static final long BEHIND_SECONDS = 15;

  private final Mongods mongods;
  private final HostPort mongod;
  private final ForeignMembers foreign;
  private final boolean mayPauseWrites;
  private volatile Optional<Mongod.InSet> seen = Optional.empty();
  private volatile Optional<String> duty = Optional.empty();
  private String reported = "";

  Role(Mongods mongods, BackupSettings settings, ForeignMembers foreign) {
    this.mongods = mongods;
    this.mongod = settings.mongod();
    this.mayPauseWrites = settings.mayPauseWrites();
    this.foreign = foreign;
  }

  /** Reads the set again. */
  synchronized void refresh() {
    seen =
        mongods.ask(mongod) instanceof Mongod.InSet in
            ? Optional.of(foreign.withStalls(in))
            : Optional.empty();
    // A mongod that does not answer for a moment changes nothing.
    if (seen.isPresent()) {
      duty =
          seen.filter(in -> source(in).filter(this::isOwn).isPresent())
              .flatMap(in -> in.config().replicaSetId());
    }
    String now =
        seen.map(in ->
                source(in)
                    .map(this::named)
                    .orElseGet(() -> "No member can take backups: " + obstacle()))
            .orElse("Waiting for this pod's mongod to be a member of a replica set");
    if (!now.equals(reported)) {
      reported = now;
      LOG.info("{}", now);
    }
  }

  private Optional<Member> source(Mongod.InSet in) {
    return BackupSource.of(in, foreign.in(in)).or(() -> withPause(in));
  }

  private Optional<Member> withPause(Mongod.InSet in) {
    return mayPauseWrites ? BackupSource.withPause(in, foreign.in(in)) : Optional.empty();
  }

  /** Whether the set's writes wait while this pod's mongod is locked. */
  boolean pausesWrites() {
    return seen.flatMap(this::withPause).isPresent();
  }

  boolean isPrimary() {
    return seen.filter(Mongod.InSet::writable).isPresent();
  }

  private String named(Member member) {
    return isOwn(member)
        ? "This pod takes the backups"
        : "Backups are taken from the member " + member.host();
  }

  private boolean isOwn(Member member) {
    return seen.filter(in -> in.selfId() == member.id()).isPresent();
  }

  @Override
  public Optional<String> duty() {
    return duty;
  }

  @Override
  public Optional<String> set() {
    return seen.flatMap(in -> in.config().replicaSetId());
  }

  @Override
  public boolean isBackupImpossible() {
    return seen.filter(in -> in.writable() && source(in).isEmpty()).isPresent();
  }

  /** Why no member can be copied. */
  static String obstacle() {
    return BackupReport.NO_SPARE_MEMBER;
  }

  /** The set's primary if the files of this pod's mongod may be copied now; otherwise empty. */
  Optional<HostPort> primary() {
    return seen.filter(this::mayCopy).flatMap(Mongod.InSet::primary).map(Member::host);
  }

  /**
   * Whether the base backup is still this process's duty, and the set can do without this pod's
   * mongod. Otherwise two members could be locked at once.
   */
  boolean mayBeLocked() {
    refresh();
    return seen.filter(this::mayCopy).isPresent();
  }

  @Override
  public OpTime applied() {
    return seen.map(Mongod.InSet::applied).orElse(OpTime.NONE);
  }

  /** Whether this pod's mongod has a vote. */
  boolean votes() {
    return seen.flatMap(Mongod.InSet::self).filter(Member::voting).isPresent();
  }

  /** The set's primary while this pod's mongod is behind it; otherwise empty. */
  Optional<HostPort> ahead() {
    return seen.filter(_ -> lag() > 0).flatMap(Mongod.InSet::primary).map(Member::host);
  }

  /** The other members that are primary or secondary, beginning with the one that lags least. */
  List<HostPort> others() {
    return seen.stream()
        .flatMap(in ->
            in.peers().stream()
                .filter(peer -> peer.id() != in.selfId() && isReadable(peer))
                .sorted(Comparator.comparing(PeerView::applied).reversed())
                .flatMap(peer -> in.config().member(peer.id()).stream()))
        .map(Member::host)
        .toList();
  }

  private static boolean isReadable(PeerView peer) {
    return peer.healthy()
        && !peer.stalled()
        && (peer.state() == MemberState.PRIMARY || peer.state() == MemberState.SECONDARY);
  }

  /** The seconds that this pod's mongod is behind the primary; 0 if they are too few to count. */
  long lag() {
    return seen.map(in -> in.secondsBehindPrimary().orElse(0))
        .filter(seconds -> seconds > BEHIND_SECONDS)
        .orElse(0L);
  }

  private boolean mayCopy(Mongod.InSet in) {
    return BackupSource.toCopy(in, foreign.in(in))
        .or(() -> withPause(in))
        .filter(member -> member.id() == in.selfId())
        .isPresent();
  }
}
