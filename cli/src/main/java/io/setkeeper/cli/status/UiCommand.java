package io.setkeeper.cli.status;

import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.cli.option.StoppedSandbox;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.cli.option.TargetOptions;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.server.control.SandboxPlayground;
import io.setkeeper.system.ShutdownSignal;
import io.setkeeper.web.Site;
import io.setkeeper.web.WebApi;
import io.setkeeper.web.WebServer;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setkeeper ui}. */
@Command(
    name = "ui",
    description = {
      "Serves a web UI that shows the replica sets, their members, history and backups, until"
          + " Ctrl-C. Prints its address, which works only on this machine.",
      KubernetesPermissions.WHICH_CLUSTER_TO_READ
          + " Without --context, the web UI also offers the kubeconfig's other contexts. It lists"
          + " all namespaces, unless -n names one.",
      "In the sandbox, the web UI can also kill members and scale. In a cluster, it only reads."
    })
public final class UiCommand implements Callable<Integer> {
  private static final int LAST_PORT = 65_535;

  @Mixin private Streams streams = new Streams();
  @Mixin private TargetOptions runtime = new TargetOptions();

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "The port on 127.0.0.1. The default is any free one.")
  private int port;

  @Override
  public Integer call() throws InterruptedException {
    if (port < 0 || port > LAST_PORT) {
      throw new CommandException(
          "--port=%d is not a valid port".formatted(port), "Use 1 to " + LAST_PORT);
    }
    Site.Settings settings =
        new Site.Settings(
            Access.of(streams.environment()),
            runtime.givenNamespace(),
            KubernetesPermissions.TO_READ);
    try (WebApi api = runtime.isCluster() ? ofClusters(settings) : ofSandboxOrClusters(settings);
        WebServer server = WebServer.start(port, api.routes());
        ShutdownSignal.Action _ = ShutdownSignal.then("page", api::close)) {
      streams.println(server.address());
      streams
          .err()
          .println(
              "Open this address in a browser. Do not share it: it contains the access token."
                  + " Ctrl-C stops the web server.");
      server.join();
    }
    return ExitCode.OK;
  }

  private WebApi ofSandboxOrClusters(Site.Settings settings) {
    try (Kube _ = runtime.state().connect()) {
      return SandboxPlayground.api(runtime.state().directory(), settings);
    } catch (StoppedSandbox stopped) {
      streams.err().println(StoppedSandbox.notice(stopped.current().orElseThrow(stopped::refusal)));
      return ofClusters(settings);
    }
  }

  private WebApi ofClusters(Site.Settings settings) {
    return WebApi.ofClusters(
        runtime.contexts().stream()
            .map(
                name -> Site.ofContext(runtime.kubeconfig(), name, streams.environment(), settings))
            .toList());
  }
}
