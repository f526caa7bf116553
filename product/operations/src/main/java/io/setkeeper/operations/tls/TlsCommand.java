package io.setkeeper.operations.tls;

import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.plan.TlsUse;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.operations.OldManifestAdvice;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.OldRunner;
import io.setkeeper.operations.Pace;
import io.setkeeper.operations.ReplacementTime;
import io.setkeeper.operations.SetClient;
import io.setkeeper.operations.OldStuckPod;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.ApiRefusal;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.status.problem.LoginProblem;
import io.setkeeper.status.problem.Problem;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/**
 * What {@code setkeeper tls} does with one set, and what it tells.
 *
 * @param view reads the set
 * @param faults what is wrong with the files in the Secret
 * @param shutOut whether clients without TLS do not count
 * @param patience how long to wait for a set that does not get on
 * @param out receives lines for the user
 */
record TlsCommand(
    TlsView view,
    TlsGoal goal,
    List<String> faults,
    boolean shutOut,
    Duration patience,
    Consumer<String> out) {
  /** More lines than a mongod writes in an hour in which nothing special happens. */
  private static final int LOG_LINES = 20_000;

  void run(boolean dryRun) throws InterruptedException {
    ObservedSet now = view.look();
    if (now.status().mongodb().standIn()) {
      throw new Refusal(
          "The sandbox runs the stand-in, which has no TLS",
          "Start a set with a real mongod: setkeeper up --mongod 7.0");
    }
    Problem login = LoginProblem.of(set().set());
    if (now.status().problems().contains(login)) {
      throw new Refusal("%s: %s".formatted(login.object(), login.cause()), login.remedy());
    }
    PodTemplate template = set().template(now);
    out.accept(
        "%s runs with --tlsMode %s"
            .formatted(set().set().setName(), PresentTls.of(template).use().mode()));
    if (dryRun) {
      tell(now, template);
      return;
    }
    OldStuckPod stuck = new OldStuckPod(set().kube(), set().statefulSet(), patience);
    boolean isHalted = now.forPlan().rollOut().flatMap(SetState.RollOut::halted).isPresent();
    if (isHalted && !faults.isEmpty()) {
      throw new Refusal(
          "A pod can't start with the Secret %s: %s"
              .formatted(goal.secret().map(TlsSecret::name).orElse(""), String.join("; ", faults)),
          "Correct the Secret, and run the same command again; or return: " + command("off"));
    }
    if (isHalted && stuck.startAgain(now)) {
      out.accept("Starting the pod again that did not start");
    }
    new OldRunner(view::look, Pace.of(patience), out)
        .run(
            new TlsRollOut(
                goal,
                checks(),
                set()::template,
                set()::pods,
                set().patches(),
                stuck,
                view::warnings,
                remedy(),
                out));
    end();
  }

  private SetClient set() {
    return view.plain();
  }

  private TlsChecks checks() {
    return new TlsChecks(goal, faults, this::plainClients);
  }

  private String command(String how) {
    return set().commands().tls(how, set().set().name());
  }

  private String remedy() {
    String again = "The other members go on. When the cause is mended, run the same command again";
    return goal.mode() == TlsMode.DISABLED ? again : again + "; or return: " + command("off");
  }

  private List<String> plainClients() {
    if (shutOut) {
      return List.of();
    }
    TreeSet<String> clients = new TreeSet<>();
    for (JsonNode pod : set().pods()) {
      Ref ref = Ref.to(Kind.POD, set().set().namespace(), Json.name(pod));
      try {
        clients.addAll(
            PlainClients.in(set().kube().lastLines(ref, set().set().container(), LOG_LINES)));
      } catch (ApiRefusal e) {
        throw new Refusal(
            "mongod's log can't be read, which tells the clients without TLS: " + e.getMessage(),
            "Get the right to read it (get on pods/log); or make sure that all clients use TLS, and add --shut-out");
      }
    }
    return List.copyOf(clients);
  }

  private void tell(ObservedSet now, PodTemplate template) {
    List<TlsUse> steps = goal.steps(template);
    if (steps.isEmpty()) {
      out.accept("There is nothing to do");
      return;
    }
    long seconds = ReplacementTime.time(set().pods()).multipliedBy(now.pods()).toSeconds();
    Set<String> told = new HashSet<>();
    for (int i = 0; i < steps.size(); i++) {
      TlsMode mode = steps.get(i).mode();
      out.accept(
          "%d. Replace the %d pods, one by one, by pods with --tlsMode %s (about %d min). Then %s"
              .formatted(
                  i + 1, now.pods(), mode, Math.max(1, Math.round(seconds / 60.0)), meaning(mode)));
      // Before the members prefer TLS, mongod does not say who connects without it.
      TlsChecks checks = i == 0 ? checks() : new TlsChecks(goal, faults, List::of);
      checks.obstacles(now, template, mode).stream()
          .filter(told::add)
          .forEach(it -> out.accept("   First: " + it));
      if (i > 0 && mode == TlsMode.REQUIRE && !shutOut) {
        out.accept("   First: let all clients connect with tls=true. This is checked then");
      }
    }
    view.warnings(now).forEach(it -> out.accept("Note: " + it));
    out.accept(
        "Each step begins when the set is healthy. If a pod does not come back, the command stops"
            + " there, and the other members go on");
  }

  private static String meaning(TlsMode mode) {
    return switch (mode) {
      case DISABLED -> "nobody uses TLS";
      case ALLOW -> "each member accepts TLS, and none uses it";
      case PREFER -> "members and sidecars use TLS, and clients may";
      case REQUIRE -> "clients without TLS can't connect";
    };
  }

  private void end() {
    ObservedSet now = view.look();
    PodTemplate template = set().template(now);
    TlsUse use = PresentTls.of(template).use();
    TlsLines lines = goal.lines(template);
    out.accept(
        "%s runs with --tlsMode %s: %s"
            .formatted(set().set().setName(), use.mode(), meaning(use.mode())));
    if (use.mode() == TlsMode.PREFER) {
      out.accept("When all clients connect with tls=true: " + command("on --require"));
    }
    if (use.mode().connectsWithTls() && !goal.anyClient()) {
      out.accept(
          "A client with TLS needs a certificate of this CA, too. To accept clients without one: "
              + command("on --clients-without-certificates"));
    }
    out.accept(
        OldManifestAdvice.of(
            now,
            "in statefulset/%s, %s".formatted(set().set().name(), lines.manifest(use)),
            lines.values(use)));
  }
}
