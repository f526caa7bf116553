package io.setkeeper.operations;

import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.testkit.FakeApi;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** A trial of a change on the StatefulSet {@code db} in {@code shop}, with a fake API server. */
public final class Trial implements AutoCloseable {
  /** The path of the StatefulSet. */
  public static final String SET = "/apis/apps/v1/namespaces/shop/statefulsets/db";

  private final FakeApi api;
  private final List<Kube> clients = new ArrayList<>();
  private final List<String> said = new ArrayList<>();
  private Duration patience = Duration.ofSeconds(20);

  /** A trial whose StatefulSet takes patches. */
  public Trial() {
    try {
      api = new FakeApi().with("GET " + SET, "{}").with("PATCH " + SET, "{}");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Makes changes give up as soon as they would have to wait. */
  public void withoutPatience() {
    patience = Duration.ZERO;
  }

  /** The API server. */
  public FakeApi api() {
    return api;
  }

  /** What the user was told. */
  public List<String> said() {
    return said;
  }

  /**
   * Makes a change completely.
   *
   * @param folder a folder for the kubeconfig
   * @param look the state of the set before each step
   */
  public void run(Path folder, Supplier<ObservedSet> look, Function<StatefulSetPatches, Change> of)
      throws IOException, InterruptedException {
    try (Kube kube = Kube.open(api.kubeconfig(folder))) {
      Ref ref = Ref.to(Kind.STATEFUL_SET, "shop", "db");
      new OldRunner(look, new Pace(Duration.ofMillis(1), patience), said::add)
          .run(of.apply(new StatefulSetPatches(kube, ref)));
    }
  }

  /** The patches of the StatefulSet, through a client that is closed with this trial. */
  public StatefulSetPatches patches(Path folder) throws IOException {
    Kube kube = Kube.open(api.kubeconfig(folder));
    clients.add(kube);
    return new StatefulSetPatches(kube, Ref.to(Kind.STATEFUL_SET, "shop", "db"));
  }

  /**
   * Calls the steps of a procedure until it is done or blocked, or has the same result many times.
   *
   * @return the results, without repetitions
   */
  public static List<StepResult> results(Procedure procedure) {
    List<StepResult> results = new ArrayList<>();
    try (Operation operation = new Operation(() -> procedure)) {
      for (int same = 0; same < 20; same++) {
        StepResult result = operation.step();
        if (results.isEmpty() || !results.getLast().equals(result)) {
          results.add(result);
          same = 0;
        }
        if (result instanceof StepResult.Done || result instanceof StepResult.Blocked) {
          break;
        }
      }
    }
    return results;
  }

  @Override
  public void close() {
    clients.forEach(Kube::close);
    api.close();
  }
}
