package io.setkeeper.keeper.prestop;

import static io.setkeeper.core.state.MemberState.PRIMARY;
import static io.setkeeper.core.state.MemberState.SECONDARY;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.core.backup.FinalArchiveResult;
import io.setkeeper.core.backup.SetShutdown;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.reconcile.PreStopCheck;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.keeper.Sets;
import io.setkeeper.keeper.http.EndpointResponse;
import io.setkeeper.keeper.http.Endpoints;
import io.setkeeper.kubernetes.OwnPod.Fate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests of the preStop hook over a real socket, with snapshots that the test sets. */
class PreStopHookTest {
  private static final Instant BEGIN = Instant.parse("2026-11-23T07:00:00Z");
  private static final Mongod PRIMARY_HERE = Sets.inSet(0, PRIMARY, SECONDARY, SECONDARY);
  private static final Mongod PRIMARY_THERE = Sets.inSet(0, SECONDARY, PRIMARY, SECONDARY);
  private static final List<Pod> ALL_END = List.of(Sets.ending(0), Sets.ending(1), Sets.ending(2));
  private static final List<Pod> ENDS = List.of(Sets.ending(0), Sets.pod(1), Sets.pod(2));

  private final AtomicReference<Instant> now = new AtomicReference<>(BEGIN);
  private final AtomicReference<Fate> fate = new AtomicReference<>(new Fate.Ends(Sets.GRACE));
  private final AtomicReference<Integer> woken = new AtomicReference<>(0);
  private final PodTermination podTermination = new PodTermination(fate::get, Duration.ZERO);
  private final FinalArchiveGate archive = new FinalArchiveGate(() -> false, now::get);
  private final List<FinalArchiveResult> results = new CopyOnWriteArrayList<>();
  private final PreStopHook preStopHook =
      new PreStopHook(
          "mongo-0",
          podTermination,
          PreStopHookTest::openForFollowers,
          archive,
          () -> woken.getAndUpdate(n -> n + 1),
          now::get);
  private final AtomicInteger lastDone = new AtomicInteger();
  private final HttpClient client = HttpClient.newHttpClient();
  private Endpoints endpoints;

  /** A rule that lets every mongod exit that is not primary. */
  private static PreStopCheck.Answer openForFollowers(Snapshot snapshot) {
    return snapshot.ownMongod() instanceof Mongod.InSet in && in.writable()
        ? new PreStopCheck.Shut("it is the primary")
        : new PreStopCheck.Open("another is the primary");
  }

  @BeforeEach
  void listen() throws IOException {
    archive.reportTo(results::add);
    preStopHook.beforeItEnds(_ -> lastDone.incrementAndGet());
    endpoints =
        new Endpoints(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            Map.of("/prestop", () -> EndpointResponse.ok(preStopHook.await())),
            Map.of());
  }

  @AfterEach
  void end() {
    endpoints.close();
    client.close();
  }

  private CompletableFuture<HttpResponse<String>> hook(String method) {
    URI uri = URI.create("http://127.0.0.1:" + endpoints.address().getPort() + "/prestop");
    HttpRequest request =
        HttpRequest.newBuilder(uri).method(method, HttpRequest.BodyPublishers.noBody()).build();
    return client.sendAsync(request, BodyHandlers.ofString());
  }

  private CompletableFuture<HttpResponse<String>> heldHook() {
    CompletableFuture<HttpResponse<String>> hook = hook("GET");
    await().atMost(1, MINUTES).until(() -> preStopHook.waiting() == 1);
    return hook;
  }

  private void pass(List<Pod> pods, Mongod own) {
    Reconciliation step = Sets.rests(Sets.snapshot(pods, own));
    podTermination.taken(step, now.get());
    preStopHook.taken(step, now.get());
  }

  private static String bodyOf(CompletableFuture<HttpResponse<String>> hook) {
    HttpResponse<String> response = hook.join();
    assertThat(response.statusCode()).isEqualTo(200);
    return response.body();
  }

  @Test
  void aRestartOfMongodAloneIsNotHeld() {
    fate.set(new Fate.Stays());
    pass(Sets.pods(), PRIMARY_HERE);
    assertThat(bodyOf(hook("GET"))).contains("this pod is not terminating");
  }

  @Test
  void anyMethodIsAnswered() {
    fate.set(new Fate.Stays());
    assertThat(bodyOf(hook("POST"))).contains("this pod is not terminating");
  }

  @Test
  void aPrimaryIsHeldUntilAnotherMemberIsPrimary() {
    CompletableFuture<HttpResponse<String>> hook = heldHook();
    pass(ENDS, PRIMARY_HERE);
    pass(ENDS, PRIMARY_HERE);
    assertThat(hook).isNotDone();
    pass(ENDS, PRIMARY_THERE);
    assertThat(bodyOf(hook)).isEqualTo("another is the primary\n");
  }

  @Test
  void aRequestWakesTheLoop() {
    CompletableFuture<HttpResponse<String>> hook = heldHook();
    await().atMost(1, MINUTES).until(() -> woken.get() == 1);
    pass(ENDS, PRIMARY_THERE);
    bodyOf(hook);
  }

  @Test
  void aSnapshotFromBeforeTheRequestDoesNotCount() {
    pass(ENDS, PRIMARY_THERE);
    now.set(BEGIN.plusMillis(1));
    CompletableFuture<HttpResponse<String>> hook = heldHook();
    preStopHook.taken(Sets.rests(Sets.snapshot(ENDS, PRIMARY_THERE)), BEGIN);
    pass(ENDS, PRIMARY_HERE);
    assertThat(hook).isNotDone();
    pass(ENDS, PRIMARY_THERE);
    bodyOf(hook);
  }

  @Test
  void aSnapshotFromBeforeAnActionDoesNotCount() {
    CompletableFuture<HttpResponse<String>> hook = heldHook();
    preStopHook.taken(Sets.stepsDown(Sets.snapshot(ENDS, PRIMARY_THERE)), now.get());
    pass(ENDS, PRIMARY_HERE);
    assertThat(hook).isNotDone();
    pass(ENDS, PRIMARY_THERE);
    bodyOf(hook);
  }

  @Test
  void theApiServerReportsTheTerminationBeforeTheWatchDoes() {
    assertThat(preStopHook.in(Sets.pods())).isEqualTo(Sets.pods());
    CompletableFuture<HttpResponse<String>> hook = heldHook();
    assertThat(preStopHook.in(Sets.pods())).isEqualTo(ENDS);
    pass(ENDS, PRIMARY_THERE);
    bodyOf(hook);
  }

  @Test
  void theActionBeforeTheExitIsRun() {
    CompletableFuture<HttpResponse<String>> hook = heldHook();
    pass(ENDS, PRIMARY_THERE);
    bodyOf(hook);
    assertThat(lastDone).hasValue(1);
  }

  @Test
  void itReturnsBeforeTheGracePeriodIsOver() {
    CompletableFuture<HttpResponse<String>> hook = heldHook();
    pass(ENDS, PRIMARY_HERE);
    now.set(BEGIN.plus(PreStopCheck.timeout(Sets.GRACE)));
    pass(ENDS, PRIMARY_HERE);
    assertThat(bodyOf(hook)).contains("it is the primary, but the grace period");
    assertThat(lastDone).as("a primary needs its time to step down").hasValue(0);
  }

  @Test
  void itReturnsInTimeIfTheLoopIsStuck() {
    fate.set(new Fate.Ends(Duration.ofMillis(2)));
    CompletableFuture<HttpResponse<String>> hook = hook("GET");
    await().atMost(1, MINUTES).until(() -> preStopHook.waiting() == 1 || hook.isDone());
    now.set(BEGIN.plusSeconds(1));
    assertThat(bodyOf(hook)).contains("but the grace period");
  }

  @Test
  void withoutTheApiServerAPodInAnUnknownStateIsNotHeld() {
    fate.set(new Fate.Unknown("the API server can't be reached"));
    pass(Sets.pods(), PRIMARY_HERE);
    assertThat(bodyOf(hook("GET"))).contains("the API server can't be reached");
  }

  @Test
  void withoutTheApiServerAPodThatIsKnownToTerminateIsHeld() {
    fate.set(new Fate.Unknown("the API server can't be reached"));
    pass(ENDS, PRIMARY_HERE);
    CompletableFuture<HttpResponse<String>> hook = heldHook();
    pass(ENDS, PRIMARY_THERE);
    assertThat(bodyOf(hook)).contains("another is the primary");
  }

  @Test
  void theTimeLimitIncludesTheApiServersAnswer() {
    PreStopHook slow = slowHook(() -> now.set(BEGIN.plus(PreStopCheck.timeout(Sets.GRACE))));
    assertThat(answer(slow)).contains("but the grace period");
  }

  @Test
  void aSnapshotFromBeforeTheApiServersAnswerCounts() {
    PreStopHook slow = slowHook(() -> {});
    slow.taken(Sets.rests(Sets.snapshot(ENDS, PRIMARY_THERE)), BEGIN);
    assertThat(answer(slow)).isEqualTo("another is the primary");
  }

  @Test
  void aRollingRestartDoesNotWaitForTheBackupProcess() {
    pass(ENDS, PRIMARY_HERE);
    CompletableFuture<HttpResponse<String>> hook = heldHook();
    assertThat(archive.notice()).isEqualTo(SetShutdown.UNDECIDED);

    pass(ENDS, PRIMARY_THERE);

    assertThat(bodyOf(hook)).contains("another is the primary");
    assertThat(archive.notice()).isEmpty();
    assertThat(results).isEmpty();
  }

  @Test
  void theBackupProcessDoesNotWaitForTheHookOfACrashedMongod() {
    pass(ENDS, new Mongod.Unknown("connection refused", true));
    assertThat(archive.notice()).isEqualTo(SetShutdown.UNDECIDED);

    now.set(BEGIN.plusSeconds(5));

    assertThat(archive.notice()).isEmpty();
  }

  @Test
  void theMongodOfADeletedStatefulSetWaitsForTheFinalArchive() {
    Snapshot deleted =
        Sets.snapshot(ALL_END, PRIMARY_THERE).withStatefulSet(new StatefulSetView.Absent());
    preStopHook.taken(Sets.rests(deleted), now.get());
    assertThat(SetShutdown.parse(archive.notice()).orElseThrow().pods())
        .containsOnlyKeys("mongo-0", "mongo-1", "mongo-2");
    FutureTask<String> hook = new FutureTask<>(preStopHook::await);
    Thread thread = Thread.ofPlatform().start(hook);
    await().until(() -> thread.getState() == Thread.State.TIMED_WAITING);

    FinalArchiveResult result = new FinalArchiveResult(FinalArchiveResult.State.COMPLETE, "done");
    archive.finish(result);

    await().until(hook::isDone);
    assertThat(results).containsExactly(result);
  }

  @Test
  void aHookThatTimesOutWhileAllPodsTerminateRequestsTheFinalArchiveAndReportsItsAbsence() {
    timeOut(ALL_END);

    assertThat(SetShutdown.parse(archive.notice())).isPresent();
    assertThat(results).containsExactly(FinalArchiveResult.UNFINISHED);
  }

  @Test
  void aHookThatTimesOutWhileOtherPodsStayDoesNotStopTheWrites() {
    timeOut(ENDS);

    assertThat(archive.notice()).isEmpty();
  }

  private void timeOut(List<Pod> pods) {
    pass(pods, PRIMARY_HERE);
    CompletableFuture<HttpResponse<String>> hook = heldHook();
    assertThat(archive.notice()).isEqualTo(SetShutdown.UNDECIDED);
    now.set(BEGIN.plus(Sets.GRACE));
    pass(pods, PRIMARY_HERE);
    assertThat(bodyOf(hook)).contains("but the grace period");
  }

  /** A hook whose API server takes 5 s to answer. */
  private PreStopHook slowHook(Runnable wake) {
    return new PreStopHook(
        "mongo-0",
        new PodTermination(
            () -> {
              now.getAndUpdate(t -> t.plusSeconds(5));
              return new Fate.Ends(Sets.GRACE);
            },
            Duration.ZERO),
        PreStopHookTest::openForFollowers,
        archive,
        wake,
        now::get);
  }

  private static String answer(PreStopHook preStopHook) {
    FutureTask<String> question = new FutureTask<>(preStopHook::await);
    Thread.ofVirtual().start(question);
    await().atMost(1, MINUTES).until(question::isDone);
    return question.resultNow();
  }
}
