package io.setkeeper.cli;

import io.setkeeper.cli.glusterfs.GlusterfsVerb;
import io.setkeeper.server.Dist;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The command without a verb, which lists the verbs. */
@Command(
    name = "setkeeper",
    description =
        "Creates and operates MongoDB replica sets and sharded clusters on Kubernetes, and runs"
            + " their manifests in a sandbox on this machine.",
    synopsisSubcommandLabel = "COMMAND",
    commandListHeading = "%nCommands:%n",
    mixinStandardHelpOptions = true,
    versionProvider = Setkeeper.Version.class)
final class Setkeeper {
  private static final List<Class<?>> VERBS =
      List.of(
          UpVerb.class,
          StatusVerb.class,
          UiVerb.class,
          ExplainVerb.class,
          HistoryVerb.class,
          ScaleVerb.class,
          UpgradeVerb.class,
          ResizeVerb.class,
          ReplaceVerb.class,
          ShardVerb.class,
          DrainVerb.class,
          AuthVerb.class,
          TlsVerb.class,
          RotateVerb.class,
          DeleteVerb.class,
          LogsVerb.class,
          UriVerb.class,
          ConnectVerb.class,
          KubeconfigVerb.class,
          BackupVerb.class,
          BackupsVerb.class,
          RestoreVerb.class,
          AtVerb.class,
          DownVerb.class,
          CreateVerb.class,
          AddVerb.class,
          CheckVerb.class,
          ModernizeVerb.class,
          SimulateVerb.class,
          GlusterfsVerb.class,
          InstallVerb.class,
          UninstallVerb.class,
          CompletionVerb.class,
          VersionVerb.class,
          CommandLine.HelpCommand.class,
          ServeVerb.class,
          ControlVerb.class,
          TrainVerb.class,
          RehearseVerb.class);

  /**
   * The verbs to register: the called one, or all of them if the arguments name none. Reading the
   * options of every verb would take longer than most verbs run.
   */
  static List<Class<?>> verbsFor(List<String> args) {
    List<Class<?>> called =
        VERBS.stream()
            .filter(verb -> verb != CommandLine.HelpCommand.class)
            .filter(verb -> !args.isEmpty() && name(verb).equals(args.getFirst()))
            .toList();
    return called.isEmpty() ? VERBS : called;
  }

  /** The verbs that the help lists. */
  static List<Class<?>> verbsForUsers() {
    return VERBS.stream().filter(verb -> !verb.getAnnotation(Command.class).hidden()).toList();
  }

  private static String name(Class<?> verb) {
    return verb.getAnnotation(Command.class).name();
  }

  /** The provider of the version for {@code --version}. */
  static final class Version implements CommandLine.IVersionProvider {
    @Override
    public String[] getVersion() {
      return new String[] {"setkeeper " + Dist.ofProcess().version()};
    }
  }
}
