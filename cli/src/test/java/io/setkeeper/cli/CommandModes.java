package io.setkeeper.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The commands and modes of the CLI that need a test with a real mongod, such as {@code restore}
 * and {@code restore --in-place}. Every command and every option without a value is one, unless it
 * is listed here.
 */
final class CommandModes {
  /** The commands that never meet a mongod. Unit tests cover them and their options. */
  static final Set<String> WITHOUT_MONGOD =
      Set.of(
          "admission-policy",
          "backup pull-cronjob",
          "completion",
          "glusterfs hook",
          "help",
          "install",
          "simulate",
          "uninstall",
          "version");

  /** The commands whose options only change the files that they write. */
  static final Set<String> FILE_WRITERS = Set.of("check", "create", "modernize");

  /** The modes that need cert-manager's controller, which the tests only simulate. */
  static final Set<String> UNTESTABLE = Set.of("tls on --cert-manager");

  /**
   * The options that change what is printed, checked or asked, or where pods may run, but not the
   * procedure. An entry without a command applies to all commands.
   */
  static final Set<String> NO_MODES =
      Set.of(
          "--accept-double-writes",
          "--all",
          "--allow-blocked-writes",
          "--any-node",
          "--discard-unsaved",
          "--discard-volume",
          "--lock-after-start",
          "--dry-run",
          "--force",
          "--help",
          "--ignore-clients",
          "--ignore-room",
          "--join-anyway",
          "--keep-storage-keys",
          "--login",
          "--no-backup-first",
          "--no-faults",
          "--no-image-check",
          "--no-login",
          "--remote-backups",
          "--skip-restore-test",
          "--strict",
          "--suspended",
          "--verbose",
          "--version",
          "--yes",
          "at --new-ca",
          "restore --new-ca");

  /** The other options that choose a procedure. */
  static final Set<String> MORE_MODES =
      Set.of(
          "at --from",
          "backup list --from",
          "create --auto-rebuild",
          "create --backup",
          "create --backup-snapshots",
          "create --join",
          "create --max-storage",
          "create --shards",
          "create --standby-of",
          "restore --as",
          "restore --collection",
          "restore --from",
          "rotate certificates --certificate",
          "rotate password --user",
          "tls on --secret",
          "up --backup",
          "up --join",
          "up --seed",
          "up --shards",
          "up --standby-of");

  private final CommandLine cli = Setkeeper.visibleCommands();

  /** Every command, and every command with each of its options. */
  Stream<String> commandsAndOptions() {
    return commands()
        .flatMap(command ->
            Stream.concat(
                Stream.of(name(command)),
                command.getCommandSpec().options().stream().map(it -> name(command, it))));
  }

  /** The commands and modes that need a test. */
  List<String> all() {
    List<String> modes = new ArrayList<>();
    for (CommandLine command : commands().toList()) {
      if (!WITHOUT_MONGOD.contains(name(command))) {
        modes.add(name(command));
        command.getCommandSpec().options().stream()
            .filter(option -> isMode(command, option))
            .forEach(option -> modes.add(name(command, option)));
      }
    }
    return modes;
  }

  private static boolean isMode(CommandLine command, OptionSpec option) {
    boolean isSwitch = option.arity().min() == 0 && !option.hidden();
    boolean isExcepted =
        FILE_WRITERS.contains(name(command))
            || NO_MODES.contains(name(option))
            || NO_MODES.contains(name(command, option))
            || UNTESTABLE.contains(name(command, option));
    return (isSwitch && !isExcepted) || MORE_MODES.contains(name(command, option));
  }

  /** The command and the options of a call. A dry run and a call for help have none. */
  List<String> usedBy(List<String> arguments) {
    List<String> words = arguments.stream().takeWhile(word -> !word.equals("--")).toList();
    if (words.contains("--dry-run") || words.contains("--help")) {
      return List.of();
    }
    CommandLine command = cli;
    List<String> used = new ArrayList<>();
    for (String word : words) {
      OptionSpec option = command.getCommandSpec().optionsMap().get(word.replaceFirst("=.*", ""));
      if (option == null) {
        command = command.getSubcommands().getOrDefault(word, command);
      } else {
        used.add(name(command, option));
      }
    }
    used.add(name(command));
    return List.copyOf(used);
  }

  private Stream<CommandLine> commands() {
    return CliReferenceTest.withSubcommands(cli).filter(it -> it.getSubcommands().isEmpty());
  }

  private static String name(CommandLine command) {
    return command.getCommandSpec().qualifiedName().replaceFirst("^setkeeper ", "");
  }

  private static String name(CommandLine command, OptionSpec option) {
    return name(command) + " " + name(option);
  }

  /** The first long name. Those after it are former names. */
  private static String name(OptionSpec option) {
    return Stream.of(option.names()).filter(it -> it.startsWith("--")).findFirst().orElseThrow();
  }
}
