package io.setkeeper.core.stall;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.stall.MemberCondition.Kind;
import io.setkeeper.core.stall.ProgressSample.Activity;
import io.setkeeper.core.stall.ProgressSample.Calls;
import io.setkeeper.core.stall.ProgressSample.Device;
import io.setkeeper.core.stall.ProgressSample.Space;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class StallDetectorTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(4);
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final long MIB = 1 << 20;
  private static final long VOLUME = 20_480 * MIB;
  private static final long FILE_SYSTEM = VOLUME - 64 * MIB;

  private final StallDetector detector = new StallDetector();
  private Instant now = START;

  // The mongod's counters and state.
  private long syncs;
  private Duration syncTime = Duration.ZERO;
  private long journalBytes;
  private long dataBytes;
  private long reads;
  private long writes;
  private long activeReads;
  private long activeWrites;
  private long activeFsyncs;
  private long freeBytes = 1000 * MIB;
  private long otherFsyncs;
  private boolean checkpointRuns;
  private boolean replicates = true;
  private boolean acceptsConnections = true;
  private Optional<Activity> activity = Optional.of(Activity.NONE);

  // The node's devices: the volume's, and that of another pod.
  private boolean hasDevice = true;
  private long deviceReads;
  private long deviceWrites;
  private long deviceBytes;
  private long neighbourSize = VOLUME;
  private long neighbourBytes;

  @Test
  void aWriteThatDoesNotReturnIsAStallAfterTheTimeout() {
    work(3);
    activeWrites = 1;

    assertThat(pass(4)).isEmpty();
    assertThat(pass(1)).contains(Kind.DISK_STALLED);
    assertThat(detector.condition().orElseThrow().since()).isEqualTo(START.plusSeconds(4));
  }

  @Test
  void aStallEndsWithTheNextJournalSync() {
    stall();

    assertThat(work(1)).isEmpty();
  }

  @Test
  void readsThatAFrozenFileSystemStillServesAreNoProgress() {
    work(3);
    activeWrites = 1;

    assertThat(pass(5, () -> reads += 50)).contains(Kind.DISK_STALLED);
  }

  @Test
  void aReadThatDoesNotReturnIsAStall() {
    work(3);
    activeReads = 2;

    assertThat(pass(5)).contains(Kind.DISK_STALLED);
  }

  @Test
  void anFsyncThatHangsIsAStallWhileThePageCacheTakesWrites() {
    work(3);
    activeFsyncs = 1;

    assertThat(pass(5, this::writeJournal)).contains(Kind.DISK_STALLED);
  }

  @Test
  void anIdleMemberAndOneThatOnlyReadsAreNotStalled() {
    work(3);
    assertThat(pass(60)).isEmpty();

    activeReads = 3;
    assertThat(pass(60, () -> reads += 50)).isEmpty();
  }

  @Test
  void writesThatWaitForTheCacheAreOverloadAndNoStall() {
    work(3);
    activeWrites = 4;

    assertThat(pass(60, this::writeJournal)).isEmpty();
  }

  @Test
  void aCheckpointGetsTheTimeThatASlowDiskNeedsForItsData() {
    work(3);
    checkpointRuns = true;
    dataBytes += 500 * MIB;
    work(1);
    activeFsyncs = 2;

    assertThat(pass(54)).isEmpty();
    assertThat(pass(1)).contains(Kind.DISK_STALLED);
  }

  @Test
  void aFinishedCheckpointAndOneThatWroteNothingExcuseNothing() {
    dataBytes += 500 * MIB;
    work(3);
    activeWrites = 1;
    checkpointRuns = true;

    assertThat(pass(5)).contains(Kind.DISK_STALLED);
  }

  @Test
  void anIndexBuildGetsAnotherMinute() {
    work(3);
    activity = Optional.of(Activity.INDEX_BUILD);
    activeFsyncs = 1;

    assertThat(pass(64)).isEmpty();
    assertThat(pass(1)).contains(Kind.DISK_STALLED);
  }

  @Test
  void aFrozenFileSystemUnderAUsersLockIsOnlyALock() {
    work(3);
    activity = Optional.of(Activity.USER_LOCK);
    activeWrites = 1;

    assertThat(pass(120)).contains(Kind.LOCKED);
    activity = Optional.of(Activity.NONE);
    activeWrites = 0;
    assertThat(pass(1)).isEmpty();
  }

  @Test
  void aLockOnAnIdleMemberIsFoundWhenItsNoOpIsOverdue() {
    work(3);
    activity = Optional.of(Activity.USER_LOCK);

    assertThat(pass(11)).isEmpty();
    assertThat(pass(1)).contains(Kind.LOCKED);
  }

  @Test
  void aBackupsLockIsNoCondition() {
    work(3);
    activity = Optional.of(Activity.BACKUP_LOCK);
    activeWrites = 1;

    assertThat(pass(120)).isEmpty();
    assertThat(silence(120)).isEmpty();
  }

  @Test
  void noStallIsDeclaredWhileItIsUnknownWhetherTheMemberIsLocked() {
    work(3);
    activity = Optional.empty();
    activeWrites = 1;

    assertThat(pass(60)).isEmpty();
  }

  @Test
  void anInitialSyncIsNeitherStalledNorHung() {
    replicates = false;
    work(3);
    activeWrites = 1;

    assertThat(pass(60)).isEmpty();
    assertThat(silence(60)).isEmpty();
  }

  @Test
  void aStallLastsWhileThePrimaryTriesToStepDownAndAfterItIsKilled() {
    MemberCondition stall = stall();
    replicates = false;
    pass(5);
    silence(60);

    assertThat(detector.condition()).contains(stall);
    add(new ProgressSample.NotListening());
    assertThat(detector.condition()).isEmpty();
  }

  @Test
  void aStallLastsWhileMongodQuiescesButNotThroughAnyLongerFailure() {
    MemberCondition stall = stall();
    add(new ProgressSample.Failed());
    silence(60);
    add(new ProgressSample.Failed());
    assertThat(detector.condition()).contains(stall);

    now = now.plusSeconds(20);
    assertThat(add(new ProgressSample.Failed())).isEmpty();
  }

  @Test
  void aPauseOfTheSidecarIsNoStall() {
    activeFsyncs = 1;
    work(3);
    pass(1);
    now = now.plusSeconds(600);

    assertThat(work(1)).isEmpty();
  }

  @Test
  void aSilentMongodHangsAfterThirtySeconds() {
    work(3);

    assertThat(silence(30)).isEmpty();
    assertThat(silence(1)).contains(Kind.NOT_RESPONDING);
    assertThat(work(1)).isEmpty();
  }

  @Test
  void startupRecoveryAndRefusedCredentialsAreNoHang() {
    for (int i = 0; i < 100; i++) {
      add(i < 50 ? new ProgressSample.NotListening() : new ProgressSample.Failed());
      assertThat(detector.condition()).isEmpty();
    }
  }

  @Test
  void slowSyncsOfADiskWithLittleToDoAreReportedAfterAMinute() {
    assertThat(pass(60, () -> sync(300))).isEmpty();
    assertThat(pass(1, () -> sync(300))).contains(Kind.DISK_SLOW);
    assertThat(work(15)).isEmpty();
  }

  @Test
  void aDiskThatReturnsFromALongStallIsNotSlow() {
    stall();
    pass(120);
    activeWrites = 0;

    assertThat(pass(1, () -> sync(125_000))).isEmpty();
    assertThat(work(120)).isEmpty();
  }

  @Test
  void slowSyncsOfABusyDiskAreSaturation() {
    Runnable saturated =
        () -> {
          sync(300);
          reads += 1000;
        };

    assertThat(pass(60, saturated)).isEmpty();
    for (int second = 0; second < 600; second++) {
      assertThat(pass(1, saturated)).contains(Kind.DISK_SATURATED);
    }
  }

  @Test
  void aVolumeAtItsLimitOfAHundredIopsIsSaturatedAndNotSlow() {
    work(3);
    Runnable limited =
        () -> {
          sync(300);
          reads += 99;
          deviceReads += 99;
        };

    assertThat(pass(180, limited)).contains(Kind.DISK_SATURATED);
  }

  @Test
  void aJournalThatWaitsWhileTheDeviceWritesIsSaturationUntilTwoMinutesLater() {
    work(3);

    assertThat(pass(4, this::flush)).isEmpty();
    assertThat(pass(1, this::flush)).contains(Kind.DISK_SATURATED);
    MemberCondition first = detector.condition().orElseThrow();
    for (int checkpoint = 0; checkpoint < 5; checkpoint++) {
      pass(30, this::flush);
      activeFsyncs = 0;
      pass(1, () -> sync(30_000));
      work(60);
      assertThat(detector.condition()).contains(first);
    }
    assertThat(work(60)).isEmpty();
  }

  @Test
  void aSaturatedDiskThatStopsHasStalledAfterTheTimeout() {
    work(3);
    pass(30, this::flush);

    assertThat(detector.interval()).isLessThan(StallDetector.INTERVAL);
    assertThat(pass(2)).contains(Kind.DISK_SATURATED);
    assertThat(pass(1)).contains(Kind.DISK_STALLED);
    assertThat(work(1)).isEmpty();
  }

  @Test
  void whatTheDeviceWroteUntilItStoppedDoesNotDelayTheStall() {
    work(3);
    pass(1, this::flush);

    assertThat(pass(3)).isEmpty();
    assertThat(pass(1)).contains(Kind.DISK_STALLED);
  }

  @Test
  void missingSamplesDoNotMakeASaturatedDiskStalled() {
    work(3);
    pass(10, this::flush);
    silence(8);

    assertThat(pass(1, this::flush)).contains(Kind.DISK_SATURATED);
  }

  @Test
  void aTrickleOfWritesIsAStall() {
    work(3);
    activeFsyncs = 1;

    assertThat(pass(5, () -> deviceBytes += 16 << 10)).contains(Kind.DISK_STALLED);
  }

  @Test
  void aSyncThatTakesFiveMinutesIsAStallWhateverTheDeviceDoes() {
    work(3);

    assertThat(pass(304, this::flush)).contains(Kind.DISK_SATURATED);
    assertThat(pass(1, this::flush)).contains(Kind.DISK_STALLED);
  }

  @Test
  void anotherBusyDeviceOfTheSameSizeExcusesNoStall() {
    pass(
        10,
        () -> {
          sync(1);
          neighbourBytes += MIB;
        });
    activeFsyncs = 1;

    assertThat(pass(5, () -> neighbourBytes += 9 * MIB)).contains(Kind.DISK_STALLED);
  }

  @Test
  void aNetworkFileSystemIsNotTakenForADeviceThatWasIdleDuringASync() {
    hasDevice = false;
    work(3);
    activeFsyncs = 1;

    assertThat(pass(5, () -> neighbourBytes += 9 * MIB)).contains(Kind.DISK_STALLED);
  }

  @ParameterizedTest
  @ValueSource(longs = {2 * VOLUME, FILE_SYSTEM})
  void aNetworkFileSystemIsNotTakenForABusyDeviceThatItDoesNotFit(long size) {
    hasDevice = false;
    neighbourSize = size;
    pass(
        10,
        () -> {
          sync(1);
          neighbourBytes += MIB;
        });
    activeFsyncs = 1;

    assertThat(pass(5, () -> neighbourBytes += 9 * MIB)).contains(Kind.DISK_STALLED);
  }

  @Test
  void withoutADeviceOtherFsyncsThatReturnShowSaturation() {
    hasDevice = false;
    work(3);
    activeFsyncs = 2;
    writeJournal();

    assertThat(pass(60, () -> otherFsyncs++)).contains(Kind.DISK_SATURATED);
  }

  @Test
  void aFullVolumeStaysFullAfterTheCrashUntilSpaceIsFree() {
    freeBytes = 4096;
    assertThat(work(1)).contains(Kind.DISK_FULL);
    assertThat(add(new ProgressSample.NotListening())).contains(Kind.DISK_FULL);

    freeBytes = 1000 * MIB;
    assertThat(work(1)).isEmpty();
  }

  @Test
  void anOldMeasurementDoesNotMakeAnExpandedVolumeFullAgain() {
    freeBytes = 4096;
    work(1);
    now = now.plus(Duration.ofMinutes(30));

    assertThat(add(new ProgressSample.NotListening())).isEmpty();
  }

  @Test
  void aConnectionThatIsFreeForAMomentDoesNotEndTheCondition() {
    acceptsConnections = false;
    work(1);
    acceptsConnections = true;

    assertThat(work(9)).contains(Kind.NO_CONNECTIONS);
    assertThat(work(1)).isEmpty();
  }

  @Test
  void theLastCommitIsWhenTheCommitPointMoved() {
    work(3);
    pass(20);

    assertThat(detector.committedAt()).contains(START.plusSeconds(3));
  }

  @ParameterizedTest
  @EnumSource
  void aConditionIsReadFromItsAnnotation(Kind kind) {
    MemberCondition condition = new MemberCondition(kind, START.plusMillis(1500));

    assertThat(MemberCondition.parse(condition.text())).contains(condition);
    assertThat(MemberCondition.parse(kind.label() + " since noon")).isEmpty();
    assertThat(MemberCondition.parse("haunted since " + START)).isEmpty();
  }

  private MemberCondition stall() {
    work(3);
    activeWrites = 1;
    assertThat(pass(5)).contains(Kind.DISK_STALLED);
    return detector.condition().orElseThrow();
  }

  /** A second in which only the device's counters move, as measured under a limit of 3 MB/s. */
  private void flush() {
    activeFsyncs = 2;
    deviceWrites += 2;
    deviceBytes += 3 * MIB;
  }

  private void writeJournal() {
    journalBytes += 128;
    writes++;
  }

  private void sync(int millis) {
    writeJournal();
    syncs++;
    deviceWrites++;
    syncTime = syncTime.plusMillis(millis);
  }

  private Optional<Kind> work(int seconds) {
    return pass(seconds, () -> sync(1));
  }

  private Optional<Kind> pass(int seconds) {
    return pass(seconds, () -> {});
  }

  private Optional<Kind> pass(int seconds, Runnable eachSecond) {
    for (int i = 0; i < seconds; i++) {
      eachSecond.run();
      boolean isAsked = detector.needsActivity(now.plusSeconds(1));
      add(
          new ProgressSample.Answered(
              replicates,
              Optional.of(
                  new ProgressSample.Io(
                      syncs,
                      syncTime,
                      journalBytes,
                      dataBytes,
                      checkpointRuns,
                      new Calls(reads, activeReads),
                      new Calls(writes, activeWrites),
                      new Calls(syncs + otherFsyncs, activeFsyncs))),
              acceptsConnections,
              OptionalLong.of(syncs),
              activity.filter(_ -> isAsked),
              Optional.of(new Space(FILE_SYSTEM, freeBytes)),
              Map.of(
                  "vdb", new Device(hasDevice ? VOLUME : 0, deviceReads, deviceWrites, deviceBytes),
                  "vdc", new Device(neighbourSize, 0, neighbourBytes / MIB, neighbourBytes))));
    }
    return detector.condition().map(MemberCondition::kind);
  }

  private Optional<Kind> silence(int seconds) {
    for (int i = 0; i < seconds; i++) {
      add(new ProgressSample.TimedOut());
    }
    return detector.condition().map(MemberCondition::kind);
  }

  private Optional<Kind> add(ProgressSample sample) {
    now = now.plusSeconds(1);
    detector.add(sample, TIMEOUT, now, now);
    return detector.condition().map(MemberCondition::kind);
  }
}
