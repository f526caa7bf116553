package io.setkeeper.web;

import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.RollOutReason;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.sharding.Candidate;
import io.setkeeper.core.state.AccessFailure;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.engine.progress.OperationProgress;
import io.setkeeper.engine.progress.ProgressReason;
import io.setkeeper.kubernetes.exit.ExitReason;
import io.setkeeper.remote.CommandException;
import io.setkeeper.status.overview.ClusterRow;
import io.setkeeper.status.overview.SetRow;
import io.setkeeper.status.problem.StatusCode;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * A state of the page, as the answers that lead to it.
 *
 * @param selector an element that has the text in this state
 */
public record PageState(String name, String selector, String text, ObjectNode answer) {
  private static final WebJson CLUSTER = new WebJson(MadeUpSet.NOW, false);
  private static final WebJson SANDBOX = new WebJson(MadeUpSet.NOW, true);

  public static List<PageState> all() {
    CommandException unreachable =
        new CommandException(
            "The API server can't be reached: connect timed out",
            "Test it: kubectl get pods --context staging");
    return List.of(
        new PageState("healthy", ".title", "Healthy", set(orders(3))),
        new PageState(
            "failover",
            ".figures",
            "Waiting for2.4 s",
            SANDBOX.set(
                Optional.of(orders(3).with(1, MemberState.DOWN).detail()), Optional.empty())),
        new PageState("problems", "#problems code", "setkeeper logs orders-2", set(troubled())),
        new PageState(
            "operation",
            ".steps [aria-current]",
            "--tlsMode preferTLS",
            CLUSTER.set(Optional.of(orders(3).detail(switchingTls())), Optional.empty())),
        new PageState(
            "backup-gaps",
            "#backups",
            "Gap of 18 h",
            set(orders(3).with(Optional.of(MadeUpPast.WITH_GAPS)))),
        new PageState(
            "unreadable-set", "#problems", "MONGODB_USERNAME", set(orders(3).withoutAuth())),
        new PageState(
            "unreachable-set",
            ".notice",
            "last known state",
            CLUSTER.set(Optional.of(orders(3).detail()), Optional.of(unreachable))),
        new PageState(
            "50-members",
            ".member",
            "orders-49",
            set(orders(50).with(17, MemberState.DOWN).with(31, MemberState.STARTUP2))),
        new PageState(
            "sharded-draining",
            "#shards",
            "41 chunks and 1 database left",
            sharded(new MadeUpCluster().draining(0))),
        new PageState(
            "sharded-problems",
            "#problems",
            "its StatefulSet is missing",
            sharded(
                new MadeUpCluster()
                    .serving(1)
                    .down("orders-shard-0", 2)
                    .without("orders-shard-1")
                    .unlisted("orders-shard-2", new Candidate.Unknown("it has no primary")))),
        new PageState(
            "sharded-list",
            ".heading",
            "3 sets and 1 sharded cluster in prod · 1 needs attention",
            sets(with(new MadeUpCluster().draining(0).down("orders-shard-0", 2).row()))),
        new PageState(
            "router-tls", "#routers", "The TLS handshake fails", sharded(withoutTlsSecret())),
        new PageState(
            "member-password",
            ".member",
            "authentication fails",
            set(
                orders(3)
                    .withFailure(
                        2, "it rejects the credentials", AccessFailure.WRONG_CREDENTIALS))),
        new PageState("empty-cluster", ".blank", "No replica set yet", sets(prod(0))),
        new PageState(
            "unreachable-context",
            ".notice",
            "staging can’t be read",
            sets(
                prod(6),
                new SetList.Known(
                    "staging", false, Optional.of(unreachable), "", List.of(), List.of()))),
        new PageState("50-sets", ".heading", "50 sets in prod · 3 need attention", sets(prod(50))));
  }

  /** The states that differ from one of {@link #all} only in a detail. */
  public static List<PageState> variants() {
    return List.of(
        new PageState(
            "no-primary", ".title", "No primary", set(orders(3).with(1, MemberState.DOWN))),
        new PageState("scaling", ".title", "In progress", set(orders(4).scalingDown())),
        new PageState(
            "unconfirmed-backups",
            "#backups .legend",
            "Unconfirmed",
            set(orders(3).with(Optional.of(MadeUpPast.UNREACHABLE)))));
  }

  public static PageState named(String name) {
    return Stream.concat(all().stream(), variants().stream())
        .filter(it -> it.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private static OperationProgress switchingTls() {
    List<StepReason> steps =
        Stream.of("allowTLS", "preferTLS", "requireTLS")
            .map(ProgressReason.PODS_WITH_TLS::with)
            .toList();
    return OperationProgress.of(OperationKind.TLS, ProgressReason.TLS_ON.with(), steps, 1, true)
        .continuedBy("tls on")
        .waitingFor(Optional.of(RollOutReason.PODS_REPLACED.with(1, 3)));
  }

  static MadeUpCluster withoutTlsSecret() {
    return new MadeUpCluster()
        .withRouterFailure(
            "TLS failed",
            StatusCode.DEPENDENCY_MISSING.error(
                "secret/orders-tls",
                "the Secret orders-tls does not exist",
                "Issue a new certificate: setkeeper rotate certificates cluster/orders -n shop"),
            StatusCode.UNREADABLE.error(
                "pod/orders-router-1", "the TLS handshake fails", "Fix secret/orders-tls first"));
  }

  public static MadeUpSet orders(int members) {
    return new MadeUpSet("shop", "orders", members);
  }

  public static MadeUpSet troubled() {
    return orders(5)
        .with(2, MemberState.DOWN)
        .with(3, MemberState.STARTUP2)
        .annotated("setkeeper.io/member-4", "{\"tags\": {\"use\": \"reports\"}}")
        .with(
            ExitReason.DISK_FULL
                .error(
                    "pod/orders-2",
                    "the container mongod keeps crashing, because its volume is full",
                    "Give it more room: setkeeper resize orders --size 200Gi -n shop. Full log:"
                        + " setkeeper logs orders-2 -c mongod -n shop")
                .inContainer("mongod")
                .withLog(
                    List.of(
                        "WiredTiger error: pwrite: No space left on device",
                        "<b>seed</b> failed for mongodb://shop:hunter2@orders/shop"))
                .untilSolved());
  }

  public static ObjectNode set(MadeUpSet set) {
    return CLUSTER.set(Optional.of(set.detail()), Optional.empty());
  }

  private static ObjectNode sharded(MadeUpCluster cluster) {
    return CLUSTER.set(Optional.of(cluster.detail()), Optional.empty());
  }

  private static SetList.Known with(ClusterRow cluster) {
    return new SetList.Known(
        "prod",
        false,
        Optional.empty(),
        "",
        Stream.concat(prod(3).rows().stream(), cluster.sets().stream()).toList(),
        List.of(cluster));
  }

  public static ObjectNode sets(SetList.Known... places) {
    return CLUSTER.sets(List.of("prod", "staging"), List.of(places));
  }

  public static SetList.Known prod(int sets) {
    List<String> names =
        List.of(
            "accounts",
            "carts",
            "catalog",
            "events",
            "invoices",
            "orders",
            "reviews",
            "search",
            "sessions",
            "stock");
    List<SetRow> rows =
        IntStream.range(0, sets)
            .mapToObj(i -> {
              MadeUpSet set =
                  new MadeUpSet(
                      List.of("shop", "outlet", "partners", "retail", "wholesale").get(i / 10),
                      names.get(i % 10),
                      i % 4 == 2 ? 5 : 3);
              return switch (i) {
                case 3 -> set.withoutAuth();
                case 4 -> set.with(Optional.of(MadeUpPast.WITH_GAPS));
                case 5 -> set.with(2, MemberState.DOWN);
                default -> i % 7 == 1 ? set.with(Optional.empty()) : set;
              };
            })
            .map(MadeUpSet::row)
            .toList();
    return new SetList.Known("prod", false, Optional.empty(), "", rows, List.of());
  }

  @Override
  public String toString() {
    return name;
  }
}
