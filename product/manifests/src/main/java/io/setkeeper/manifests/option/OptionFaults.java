package io.setkeeper.manifests.option;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Spelling;
import io.setkeeper.manifests.template.KnownImages;
import io.setkeeper.manifests.template.MongodCommand;
import io.setkeeper.manifests.template.MongodOption;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.OptionTable;
import io.setkeeper.manifests.template.OptionTable.OptionRow;
import io.setkeeper.manifests.template.OptionTable.ValueKind;
import io.setkeeper.manifests.template.Origin;
import io.setkeeper.manifests.template.RemovedOptions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The mistakes in the command line of a mongod or mongos. The chart's {@code _options.tpl} finds
 * the same. A finding shows no value, because that may come from a Secret.
 */
public final class OptionFaults {
  private final DeclaredSet set;
  private final MongodSpec spec;
  private final MongodCommand command;

  /** Creates the search in a set's pod. */
  public OptionFaults(DeclaredSet set) {
    this.set = set;
    this.spec = set.member();
    this.command = spec.command();
  }

  /** At most one finding for each option. {@link RemovedOptions} are left out. */
  public List<Diagnostic> findings() {
    List<Diagnostic> findings = new ArrayList<>();
    List<MongodOption> earlier = new ArrayList<>();
    for (MongodOption option : command.words()) {
      if (!RemovedOptions.isRefused(option, spec.version())) {
        fault(option, earlier).ifPresent(findings::add);
      }
      earlier.add(option);
    }
    spec.option("--fork")
        .filter(it -> it.isFromConfigFile() && !it.value().equals("false"))
        .flatMap(this::exits)
        .ifPresent(findings::add);
    return findings;
  }

  private Optional<Diagnostic> fault(MongodOption option, List<MongodOption> earlier) {
    String flag = option.flag();
    if (flag.matches(MongodOption.VERBOSITY + "|--|(?s)\\S*[$`].*")) {
      return Optional.empty();
    }
    if (!flag.startsWith("-")) {
      return stray(option, earlier);
    }
    if (flag.matches("(?s).*\\s.*") || hasOptionInValue(option)) {
      return error(
          option,
          "does not start, because \"%s …\" is one argument".formatted(flag.split("\\s", 2)[0]),
          option.origin() instanceof Origin.Item
              ? "Write each option and each value as an item of its own in %s"
              : "Remove the quotes around it in %s");
    }
    Optional<OptionRow> row = OptionTable.find(flag);
    if (row.isEmpty()) {
      return unknown(option);
    }
    return usage(option, row.get(), earlier).or(() -> effect(option, row.get()));
  }

  /** As in {@code "--replSet=rs0 --quiet"}. */
  private static boolean hasOptionInValue(MongodOption option) {
    return option.known()
        && OptionTable.options().stream()
            .anyMatch(
                it -> (option.value() + " ").replace('=', ' ').contains(" " + it.flag() + " "));
  }

  /** Words before the first option may belong to a wrapper, as in {@code gosu mongod mongod}. */
  private Optional<Diagnostic> stray(MongodOption word, List<MongodOption> earlier) {
    if (earlier.isEmpty() || word.flag().equals("run") || word.flag().matches("v+")) {
      return Optional.empty();
    }
    MongodOption before = earlier.getLast();
    if (!before.known() || OptionTable.find(before.flag()).isEmpty()) {
      return Optional.empty();
    }
    return error(
        word,
        "does not start, because %s %s, and another word follows it"
            .formatted(
                before.flag(), before.value().isEmpty() ? "takes no value" : "takes one value"),
        "Remove that word from %s, or write it as an option");
  }

  /** Enterprise and Percona have more options, and so may a script that passes them on. */
  private Optional<Diagnostic> unknown(MongodOption option) {
    String name = option.flag().split("=", 2)[0];
    String typed = simple(name);
    Optional<String> nearest =
        OptionTable.options().stream()
            .filter(it -> it.isOf(command.server()) && it.removed().isEmpty())
            .map(OptionRow::flag)
            .filter(it ->
                Spelling.distance(typed, simple(it)) <= Math.clamp(typed.length() / 3, 1, 2)
                    || (typed.length() > 3 && simple(it).startsWith(typed)))
            .min(Comparator.comparingInt(it -> Spelling.distance(typed, simple(it))));
    boolean mayHaveMore =
        !command.isExact()
            || KnownImages.hasMoreOptions(spec.container().image())
            || spec.version().filter(it -> !it.isSince(5, 0)).isPresent();
    if (nearest.isEmpty() && mayHaveMore) {
      return Optional.empty();
    }
    return warning(
        "does not start with an option that it lacks, and %s is not known".formatted(name),
        nearest
                .map(it -> "Did you mean %s? Correct it in ".formatted(it))
                .orElse("Unless the image's %s has it, remove it from ".formatted(command.server()))
            + option.origin().described());
  }

  private static String simple(String flag) {
    return flag.replaceAll("[-_]", "").toLowerCase(Locale.ROOT);
  }

  private Optional<Diagnostic> usage(
      MongodOption option, OptionRow row, List<MongodOption> earlier) {
    String flag = option.flag();
    if (!row.isOf(command.server())) {
      return error(
          option,
          "does not start with %s, which only %s has".formatted(flag, row.server()),
          "Remove it from %s");
    }
    Optional<String> rule = row.value().ruleBrokenBy(option.value());
    if (rule.isPresent() && (option.known() || row.value() == ValueKind.NONE)) {
      return error(
          option, "does not start, because %s %s".formatted(flag, rule.get()), "Correct it in %s");
    }
    boolean isPair = row.value() == ValueKind.PAIR;
    boolean mayRepeat = row.value() == ValueKind.LIST || (isPair && !option.known());
    String key = key(option, isPair);
    if (!mayRepeat && earlier.stream().anyMatch(it -> key(it, isPair).equals(key))) {
      return error(
          option,
          "does not start, because %s is given twice".formatted(key),
          "Remove one of the two from %s");
    }
    if (row.since().isPresent()
        && spec.version().filter(it -> it.compareTo(row.since().get()) < 0).isPresent()) {
      return warning(
          "does not start with an option that it lacks, and %s is known only from MongoDB %s on"
              .formatted(flag, row.since().get()),
          "Upgrade first, or remove it from " + option.origin().described());
    }
    return Optional.empty();
  }

  private static String key(MongodOption option, boolean isPair) {
    return isPair ? option.flag() + " " + option.value().split("=", 2)[0] : option.flag();
  }

  private Optional<Diagnostic> effect(MongodOption option, OptionRow row) {
    for (MongodOption other : command.words()) {
      if (row.flagsAfter("not").contains(other.flag())) {
        return error(
            option,
            "does not start with both %s and %s".formatted(option.flag(), other.flag()),
            "Remove one of the two from %s");
      }
    }
    List<String> needed = row.flagsAfter("needs");
    // AccessCheck reports --auth, which a config file can have, too.
    if (!needed.isEmpty()
        && !option.flag().equals("--auth")
        && spec.showsAllOptions()
        && needed.stream().noneMatch(spec::has)) {
      return error(
          option,
          "does not start with %s and no %s".formatted(option.flag(), needed.getFirst()),
          "Add that option to %s, or remove this one");
    }
    return row.effect().equals("exits") ? exits(option) : Optional.empty();
  }

  private Optional<Diagnostic> exits(MongodOption option) {
    return command.endsContainer()
        ? error(
            option,
            "exits at once with %s, so the container keeps restarting".formatted(option.flag()),
            "Remove it from %s")
        : Optional.empty();
  }

  /**
   * An error, unless the manifests may not show the real command line.
   *
   * @param remedy with {@code %s} for the option's place
   */
  private Optional<Diagnostic> error(MongodOption option, String problem, String remedy) {
    return command.isExact()
        ? Optional.of(
            CheckCode.INVALID_OPTION.error(
                set.item(), subject() + problem, remedy.replace("%s", option.origin().described())))
        : Optional.empty();
  }

  private Optional<Diagnostic> warning(String problem, String remedy) {
    return Optional.of(
        CheckCode.UNRECOGNIZED_OPTION.warning(set.item(), subject() + problem, remedy));
  }

  private String subject() {
    return "container %s: %s ".formatted(spec.container().name(), command.server());
  }
}
