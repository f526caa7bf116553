package io.setkeeper.server;

import io.setkeeper.core.backup.FinalArchiveResult;
import io.setkeeper.core.backup.RestoreTestSetting;
import io.setkeeper.core.backup.SetShutdown;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.SidecarContract;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.sandbox.image.ContainerRequest;
import io.setkeeper.sandbox.image.ImageLauncher;
import io.setkeeper.sandbox.image.Launch;
import io.setkeeper.server.manifest.RemoteBackups;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The backup process. On a cluster, it runs in mongod's image, with a program that an init
 * container of its own image has copied into a volume. Here it is a program of this build.
 *
 * @param command {@code java} with the options and the jar of the process
 * @param mongod the program that reads copies of the members' files
 * @param others the programs for images of other releases
 */
record BackupImage(List<String> command, Path mongod, Releases others, RemoteBackups remote)
    implements ImageLauncher {
  private static final String NAME = "setkeeper/backup";

  BackupImage {
    command = List.copyOf(command);
  }

  /** A process that does nothing. The stand-in has no oplog, and no files that can be copied. */
  record Idle() implements ImageLauncher {
    @Override
    public String name() {
      return NAME;
    }

    @Override
    public boolean matches(Container container) {
      return isBackup(container);
    }

    @Override
    public Launch launch(ContainerRequest request) {
      return without(request, "the stand-in has no oplog");
    }
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public boolean matches(Container container) {
    return isBackup(container);
  }

  private static boolean isBackup(Container container) {
    return container.isBackup() || container.installsBackup();
  }

  /** Only the mongod that has written the files can open them. */
  @Override
  public ImageLauncher of(Container container) {
    return others
        .program(container.image())
        .<ImageLauncher>map(program -> new BackupImage(command, program.binary(), others, remote))
        .orElse(this);
  }

  @Override
  public Launch launch(ContainerRequest request) {
    if (isInstallation(request) && !isSeed(request)) {
      return nothing(request);
    }
    if (isLeftOut(request)) {
      return without(
          request,
          "the repository is on another machine. To use it, run setkeeper up %s, and delete the pod"
              .formatted(RemoteBackups.OPTION));
    }
    List<String> all = new ArrayList<>(command);
    all.addAll(request.args());
    Map<String, String> environment = request.environmentHere();
    environment.put(
        "SETKEEPER_SEED_RESULT",
        request.directory().resolve(ContainerRequest.TERMINATION_LOG).toString());
    // A sandbox runs no CronJob, so the member tests its backups itself.
    if ("true".equals(environment.remove(RestoreTestSetting.JOB))) {
      environment.remove(RestoreTestSetting.VARIABLE);
    }
    environment.put(BackupSettings.PROGRAM, mongod.toString());
    request
        .mounted(BackupSettings.USUAL_DATA)
        .ifPresent(directory -> environment.putIfAbsent(BackupSettings.DATA, directory.toString()));
    return new Launch(Launch.Kind.JVM, all, environment, List.of(request.directory()), List.of());
  }

  @Override
  public Optional<Archiver> archiver(ContainerRequest request) {
    return request.args().isEmpty() && !isSeed(request) && !isLeftOut(request)
        ? Optional.of(
            new Archiver(
                request.directory().resolve(SetShutdown.FILE),
                pods -> new SetShutdown(pods).text(),
                request.directory().resolve(FinalArchiveResult.FILE)))
        : Optional.empty();
  }

  /** This covers objects from kubectl and Helm too. A restore reads what the user has named. */
  private boolean isLeftOut(ContainerRequest request) {
    return !request.args().equals(List.of("restore"))
        && RemoteBackups.areIn(request.environment())
        && !remote.areAllowed();
  }

  private static Launch without(ContainerRequest request, String why) {
    return isInstallation(request) || isSeed(request)
        ? nothing(request)
        : new Launch(
            Launch.Kind.NATIVE,
            List.of("tail", "-f", "/dev/null"),
            request.environment(),
            List.of(request.directory()),
            List.of("there are no backups: " + why));
  }

  /** Whether the container only copies the program, which is on this machine already. */
  private static boolean isInstallation(ContainerRequest request) {
    return !request.args().isEmpty() && request.args().getFirst().equals("install");
  }

  private static boolean isSeed(ContainerRequest request) {
    return request.environment().containsKey(SidecarContract.SEED_UID);
  }

  private static Launch nothing(ContainerRequest request) {
    return new Launch(
        Launch.Kind.NATIVE,
        List.of("true"),
        request.environment(),
        List.of(request.directory()),
        List.of());
  }
}
