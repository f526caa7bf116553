package io.setkeeper.engine;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.KubeContext;
import io.setkeeper.remote.cluster.KubernetesTarget;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.testkit.FakeApi;
import io.setkeeper.testkit.TempDirectory;
import io.setkeeper.testkit.kubernetes.FakeObjects;
import io.setkeeper.testkit.kubernetes.StatefulSetController;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The fixture for the tests of an operation, in the namespace {@code shop}: the fake API server,
 * its StatefulSet controller and a client.
 */
public final class ProcedureFixture implements AutoCloseable {
  /** The path of the StatefulSet {@code db}. */
  public static final String SET = "/apis/apps/v1/namespaces/shop/statefulsets/db";

  public static final String PODS = "/api/v1/namespaces/shop/pods";

  private final FakeApi api = FakeApi.withStore();
  private final StatefulSetController controller = new StatefulSetController(api.objects(), "shop");
  private final KubeContext context;
  private final Kube kube;

  /** Starts without objects. */
  public ProcedureFixture() {
    try (TempDirectory directory = TempDirectory.create("trial-")) {
      Path kubeconfig = api.kubeconfig(directory.path());
      context =
          KubeContext.read(Optional.of(kubeconfig), Optional.empty(), Environment.ofProcess());
      kube = Kube.open(kubeconfig);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public FakeApi api() {
    return api;
  }

  public FakeObjects objects() {
    return api.objects();
  }

  public StatefulSetController controller() {
    return controller;
  }

  public KubeContext context() {
    return context;
  }

  public Kube kube() {
    return kube;
  }

  public RuntimeTarget runtime() {
    return new KubernetesTarget(context);
  }

  /** The patches of the StatefulSet {@code db}. */
  public StatefulSetPatches patches() {
    return new StatefulSetPatches(kube, Ref.to(Kind.STATEFUL_SET, "shop", "db"));
  }

  /** A set as the target of an operation. */
  public OperationTarget target(MongoSet set, InstantSource clock) {
    return new OperationTarget(kube, runtime(), set, () -> MongodAccess.OPEN, clock);
  }

  /** Stores copies of objects, in place of earlier ones. */
  public void store(String defaultNamespace, List<ObjectNode> manifests) {
    manifests.forEach(
        it -> objects().put(Ref.of(it, defaultNamespace).orElseThrow().path(), it.deepCopy()));
  }

  /** Creates an object from JSON with single quotes. */
  public void create(Kind kind, String namespace, String name, String json) {
    ObjectNode object = Json.parse(json.replace('\'', '"'));
    Json.with(object, "metadata").put("namespace", namespace).put("name", name);
    objects().create(Ref.to(kind, namespace, name).collection(), object);
  }

  /** The requests so far with this method. */
  public List<String> requests(String method) {
    return api.requests().stream().filter(it -> it.startsWith(method)).toList();
  }

  /**
   * Calls the steps of a procedure until it is done or blocked, or has the same result many times.
   *
   * @return the results, without repetitions
   */
  public static List<StepResult> results(SetProcedure procedure) {
    return results(new Operation(() -> procedure));
  }

  /** Does the same with an operation, and closes it. */
  public static List<StepResult> results(Operation operation) {
    List<StepResult> results = new ArrayList<>();
    try (operation) {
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
    kube.close();
    api.close();
  }
}
