package io.setkeeper.server;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.keeper.SidecarThread;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.sandbox.image.ContainerRequest;
import io.setkeeper.sandbox.image.ImageLauncher;
import io.setkeeper.sandbox.image.Launch;
import io.setkeeper.sandbox.image.MongodImage;
import io.setkeeper.sandbox.image.SharedProgram;
import io.setkeeper.sandbox.image.SidecarImage;
import io.setkeeper.sandbox.node.FileCopyImage;
import io.setkeeper.server.mongod.MongodProgram;
import io.setkeeper.standin.replset.ServerReplies;
import io.setkeeper.status.MongodVersion;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The container images that a sandbox can run. Each is a program of this build or of this machine.
 */
public final class Images {
  /** Those of Setkeeper's own manifests. The first can't be changed while mongod runs. */
  private static final List<String> FAILOVER_PARAMETERS =
      List.of("oplogNetworkTimeoutBufferSeconds=1", "oplogFetcherSteadyStateMaxFetcherRestarts=0");

  /** Collecting diagnostic data (FTDC) takes about 40 % of an idle mongod's processor time. */
  private static final String NO_DIAGNOSTIC_DATA = "diagnosticDataCollectionEnabled=false";

  private Images() {}

  /** An image whose program is known with its version. */
  private record Identified(ImageLauncher image, String id) implements ImageLauncher {
    @Override
    public String name() {
      return image.name();
    }

    @Override
    public boolean matches(Container container) {
      return image.matches(container);
    }

    @Override
    public ImageLauncher of(Container container) {
      return image.of(container);
    }

    @Override
    public Launch launch(ContainerRequest request) {
      return image.launch(request);
    }
  }

  /** The image of the sandbox's own mongod, and of those that an upgrade has added. */
  private record SeveralReleases(ImageLauncher own, Releases others, boolean quickFailover)
      implements ImageLauncher {
    @Override
    public String name() {
      return own.name();
    }

    @Override
    public boolean matches(Container container) {
      return own.matches(container);
    }

    @Override
    public ImageLauncher of(Container container) {
      return others.program(container.image()).map(it -> Images.of(it, quickFailover)).orElse(own);
    }

    @Override
    public Launch launch(ContainerRequest request) {
      return own.launch(request);
    }
  }

  static ImageLauncher of(MongodProgram.Native program, boolean quickFailover) {
    boolean isSupported =
        MongoVersion.parse(program.version()).filter(it -> it.isSince(5, 0)).isPresent();
    List<String> parameters = new ArrayList<>(List.of(NO_DIAGNOSTIC_DATA));
    if (quickFailover && isSupported) {
      parameters.addAll(FAILOVER_PARAMETERS);
    }
    return new Identified(
        new MongodImage(List.of(program.binary().toString()), false, parameters),
        MongodVersion.MONGOD_ID + program.version());
  }

  /**
   * The images, with the given program as mongod.
   *
   * @param quickFailover whether mongod gets the parameters that the web UI's playground needs
   */
  public static List<ImageLauncher> of(
      Dist dist, MongodProgram mongod, StateDirectory state, boolean quickFailover) {
    Releases others = Releases.of(state);
    ImageLauncher mongo =
        switch (mongod) {
          case MongodProgram.StandIn() ->
              new Identified(
                  new MongodImage(dist.command(Dist.Program.STANDIN), true),
                  MongodVersion.STANDIN_ID + ServerReplies.VERSION);
          case MongodProgram.Native program ->
              new SeveralReleases(of(program, quickFailover), others, quickFailover);
        };
    ImageLauncher sidecar =
        new SidecarImage(
            dist.command(Dist.Program.KEEPER), SharedSidecars.ifWanted(Environment.ofProcess()));
    ImageLauncher copy = new FileCopyImage();
    return switch (mongod) {
      case MongodProgram.StandIn() -> List.of(copy, mongo, sidecar, new BackupImage.Idle());
      case MongodProgram.Native(var binary, var _) ->
          List.of(
              copy,
              mongo,
              sidecar,
              new BackupImage(
                  dist.command(Dist.Program.BACKUP), binary, others, state.remoteBackups()));
    };
  }

  /** Whether a sandbox can run a container, whichever mongod it has. */
  public static boolean canRun(Dist dist, Container container) {
    return of(dist, new MongodProgram.StandIn(), new StateDirectory(Path.of("")), false).stream()
        .anyMatch(image -> image.matches(container));
  }

  /** The sidecar's program in the sandbox's process. That saves the start of a JVM for each pod. */
  private static final class SharedSidecars implements SharedProgram {
    private static final String VARIABLE = "SETKEEPER_SIDECARS";

    /**
     * The program; empty if the user wants a process for each sidecar.
     *
     * @throws CommandException if the variable has an unknown value
     */
    static Optional<SharedProgram> ifWanted(Environment environment) {
      String value = environment.get(VARIABLE).orElse("shared");
      return switch (value) {
        case "shared" -> Optional.of(new SharedSidecars());
        case "processes" -> Optional.empty();
        default ->
            throw new CommandException(
                "The variable %s can't be '%s'".formatted(VARIABLE, value),
                "Set it to shared or processes, or remove it");
      };
    }

    @Override
    public Run start(
        Map<String, String> environment, Consumer<String> lines, Runnable whilePaused) {
      SidecarThread sidecar = SidecarThread.start(environment, lines, whilePaused);
      return new Run(sidecar::terminate, sidecar::kill, sidecar.exit());
    }
  }
}
