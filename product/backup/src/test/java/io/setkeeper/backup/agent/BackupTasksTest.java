package io.setkeeper.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.setkeeper.core.backup.Retention;
import io.setkeeper.core.backup.SetShutdown;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.Schedule;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupTasksTest {
  private final List<String> events = new ArrayList<>();

  @TempDir private Path directory = Path.of("");

  @Test
  void onlyTheArchiveContinuesUntilTheNotice() throws InterruptedException {
    started().stop(new RecordedShutdown(events, Optional.empty()));

    assertThat(events)
        .startsWith(
            "interrupt copy",
            "interrupt losses",
            "interrupt other",
            "notice",
            "interrupt role",
            "interrupt archive")
        .endsWith("join copy", "join losses", "join other", "join role", "join archive")
        .doesNotContain("final archive");
  }

  @Test
  void theFinalArchiveWaitsForNoTaskAndTheSecondRepositoryForAll() throws InterruptedException {
    started().stop(new RecordedShutdown(events, Optional.of(new SetShutdown(Map.of()))));

    assertThat(events)
        .containsSequence("interrupt archive", "final archive", "join copy")
        .endsWith("join archive", "second repository");
  }

  /** Tasks that never run, beside a member that is never asked. */
  private BackupTasks started() {
    BackupSimulation world = new BackupSimulation(1, Optional.empty(), directory);
    Retention kept = Retention.parse("14d");
    Path failures = directory.resolve("failures");
    SimulatedProcess member = new SimulatedProcess(world, 0, kept, failures);
    member.kill();
    world.time().awaitEnd();
    BackupTasks tasks =
        new BackupTasks(
            new RecordedThreads(events),
            new BackupCatalog(_ -> {}),
            new BackupTasks.Surroundings(
                member,
                (_, _, _) -> fail(),
                world.bucket(),
                world.bucket(),
                (_, _) -> kept,
                () -> false,
                (_, _) -> "",
                failures),
            new BackupTasks.Policy(
                new Schedule(Duration.ofDays(1), ZoneOffset.UTC), Duration.ofMinutes(1), kept));
    tasks.start(() -> {}, member);
    tasks.add("other", () -> {});
    return tasks;
  }

  private record RecordedShutdown(List<String> events, Optional<SetShutdown> notice)
      implements BackupTasks.Shutdown {
    @Override
    public Optional<SetShutdown> awaitNotice() {
      events.add("notice");
      return notice;
    }

    @Override
    public void archive(SetShutdown shutdown, Backups known) {
      events.add("final archive");
    }

    @Override
    public void finishSecondRepository() {
      events.add("second repository");
    }
  }

  private record RecordedTask(List<String> events, String name) implements TaskThreads.Task {
    @Override
    public void interrupt() {
      events.add("interrupt " + name);
    }

    @Override
    public void join() {
      events.add("join " + name);
    }
  }

  private record RecordedThreads(List<String> events) implements TaskThreads {
    @Override
    public TaskThreads.Task start(String name, TaskThreads.Work work) {
      return new RecordedTask(events, name);
    }

    @Override
    public void sleep(Duration pause) {}

    @Override
    public Lock newLock() {
      return new ReentrantLock();
    }

    @Override
    public InstantSource clock() {
      return InstantSource.system();
    }

    @Override
    public InstantSource monotonicClock() {
      return InstantSource.system();
    }
  }
}
