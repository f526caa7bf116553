package io.setkeeper.manifests.option;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Spelling;
import io.setkeeper.manifests.option.SettingTable.Parameter;
import io.setkeeper.manifests.option.SettingTable.Row;
import io.setkeeper.manifests.template.ConfigFile;
import io.setkeeper.manifests.template.KnownImages;
import io.setkeeper.manifests.template.MongodOption;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.OptionTable;
import io.setkeeper.manifests.template.OptionTable.OptionRow;
import io.setkeeper.manifests.template.OptionTable.ValueKind;
import io.setkeeper.manifests.template.RemovedOptions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The mistakes in a server's config file, and in the values that result from that file and a
 * well-formed command line. A finding shows no value, because that may come from a Secret.
 *
 * <p>The rules were compared with the mongods of MongoDB 7.0 and 8.0 Community. For any other
 * server, a finding is only a warning.
 */
public final class SettingFaults {
  private static final String ON = "(?i)true|yes|on|1";

  private final DeclaredSet set;
  private final MongodSpec spec;
  private final boolean hasMoreOptions;

  /** The version whose rules are known for this server; empty if there is none. */
  private final Optional<String> tested;

  private final List<Diagnostic> findings = new ArrayList<>();

  private SettingFaults(DeclaredSet set) {
    this.set = set;
    this.spec = set.member();
    this.hasMoreOptions = KnownImages.hasMoreOptions(spec.container().image());
    this.tested =
        spec.version()
            .map(Object::toString)
            .filter(it -> it.matches("[78]\\.0") && !hasMoreOptions)
            .filter(_ -> spec.command().server().equals("mongod"));
  }

  /** The findings; none if a script may change the command line. */
  public static List<Diagnostic> of(DeclaredSet set) {
    return set.member().command().isExact() ? new SettingFaults(set).search() : List.of();
  }

  private List<Diagnostic> search() {
    Optional<List<ConfigFile.Entry>> entries =
        spec.has("--config")
            ? set.template()
                .configEntries(spec)
                .filter(_ ->
                    spec.option("--configExpand").filter(it -> !it.isFromConfigFile()).isEmpty())
            : Optional.of(List.of());
    Map<String, Setting> settings =
        byName(entries.orElse(List.of()).stream().flatMap(it -> ofEntry(it).stream()));
    settings.putAll(byName(spec.command().words().stream().flatMap(it -> ofOption(it).stream())));
    spec.command().words().stream()
        .filter(it -> !it.known())
        .forEach(it -> settings.remove(asSetting(it).name()));
    boolean hasTestCommands = settings.containsKey(Setting.PARAMETER + "enableTestCommands");
    Map<Boolean, List<Setting>> areParameters =
        settings.values().stream()
            .collect(Collectors.partitioningBy(it -> it.name().startsWith(Setting.PARAMETER)));
    areParameters.getOrDefault(false, List.of()).forEach(this::checkValue);
    // A faulty option would show as a conflict too. A parameter of a newer patch hides none.
    boolean areOptionsSound = findings.isEmpty();
    areParameters.getOrDefault(true, List.of()).forEach(it -> checkParameter(it, hasTestCommands));
    if (areOptionsSound && entries.isPresent() && spec.showsAllOptions() && !hasWrapper()) {
      // A value that is known only at run time still counts as present.
      List<MongodOption> unknown =
          spec.command().words().stream().filter(it -> !it.known()).toList();
      unknown.stream()
          .filter(it -> !it.flag().equals("--verbose"))
          .map(SettingFaults::asSetting)
          .forEach(it -> settings.put(it.name(), it));
      SettingConflicts.first(settings)
          .filter(
              _ -> unknown.stream().noneMatch(it -> it.flag().matches(".*(Mode|Parameter|[$`].*)")))
          .ifPresent(it ->
              report(
                  it.setting(),
                  it.problem(),
                  tested.filter(known -> it.isOfAllPatches() || known.equals("8.0")).isPresent()));
    }
    return findings;
  }

  /** An older version accepts a removed value, and its data may depend on that. */
  private void checkValue(Setting setting) {
    boolean omitsValue =
        setting.value().equals("true")
            && kind(setting.name()).equals(Optional.of(ValueKind.OPTIONAL));
    if (omitsValue
        || (hasMoreOptions && setting.name().equals("storageEngine"))
        || RemovedOptions.of("--" + setting.name(), setting.value())
            .filter(it -> it.isValue() || tested.isEmpty())
            .isPresent()) {
      return;
    }
    SettingTable.named(setting.name())
        .flatMap(it -> it.ruleBrokenBy(setting.value()))
        .ifPresent(rule -> refuse(setting, rule));
  }

  /** Whether a script of the user gets the command line, and may add the missing options. */
  private boolean hasWrapper() {
    String program = spec.container().tree().path("command").path(0).asString("");
    return program.endsWith(".sh") && !program.endsWith("docker-entrypoint.sh");
  }

  private Map<String, Setting> byName(Stream<Setting> settings) {
    Map<String, Setting> found = new LinkedHashMap<>();
    for (Setting setting : settings.toList()) {
      Setting earlier = found.put(setting.name(), setting);
      if (earlier != null && !mayFollow(earlier, setting)) {
        refuse(setting, "is given twice");
      }
    }
    return found;
  }

  private static boolean mayFollow(Setting earlier, Setting setting) {
    return earlier.written().equals(setting.written())
        ? setting.name().matches("v+|verbose")
            || kind(setting.name()).equals(Optional.of(ValueKind.LIST))
        : setting.name().contains("*");
  }

  private static Optional<ValueKind> kind(String option) {
    return OptionTable.find("--" + option).map(OptionRow::value);
  }

  private Optional<Setting> ofOption(MongodOption option) {
    return Optional.of(asSetting(option))
        .filter(_ -> !RemovedOptions.isRefused(option, spec.version()))
        .filter(_ -> option.known() && OptionTable.find(option.flag()).isPresent());
  }

  private static Setting asSetting(MongodOption option) {
    String name = option.flag().replaceFirst("^--", "");
    return name.equals("setParameter")
        ? Setting.ofParameter(option.value(), option.origin())
        : new Setting(
            SettingTable.presentName(name),
            option.flag(),
            option.value().isEmpty() ? "true" : option.value(),
            option.origin());
  }

  /** The setting of a well-formed entry. For any other, this adds a finding. */
  private Optional<Setting> ofEntry(ConfigFile.Entry entry) {
    if (RemovedOptions.isRefused(entry.option(), spec.version())) {
      return Optional.empty();
    }
    Setting written = new Setting(entry.name(), entry.name(), entry.value(), entry.origin());
    List<String> path = entry.origin().path();
    if (entry.shape() == ConfigFile.Shape.LINE) {
      return ofLine(written);
    }
    if (path.getFirst().equals("setParameter")) {
      return path.size() == 2 && entry.shape() == ConfigFile.Shape.SCALAR
          ? Optional.of(Setting.ofParameter(path.getLast() + "=" + entry.value(), entry.origin()))
          : refused(written, "must be a parameter below setParameter, with a single value");
    }
    Optional<Row> found = SettingTable.ofEntry(entry.name().replaceFirst("\\.value$", ""));
    if (found.isEmpty()) {
      return ofUnknownEntry(written, entry.option());
    }
    Row row = found.get();
    if (row.kind().equals("list") != (entry.shape() == ConfigFile.Shape.LIST)) {
      return refused(
          written, row.kind().equals("list") ? "must be a list" : "takes a single value");
    }
    Optional<String> problem =
        OptionTable.find("--" + row.option())
            .flatMap(this::lack)
            .or(() -> row.typeBrokenBy(entry.value()));
    if (row.entry().equals("replication.replSetName") && entry.value().contains("/")) {
      problem = Optional.of("must not contain a slash");
    }
    boolean ignoresCase =
        row.entry().equals("sharding.clusterRole") && tested.equals(Optional.of("7.0"));
    String value = ignoresCase ? entry.value().toLowerCase(Locale.ROOT) : entry.value();
    return problem.isPresent()
        ? refused(written, problem.get())
        : Optional.of(new Setting(row.name(), entry.name(), value, entry.origin()));
  }

  /** Why this server does not have an option. */
  private Optional<String> lack(OptionRow row) {
    if (!row.isOf(spec.command().server())) {
      return Optional.of("is only for " + row.server());
    }
    return spec.version()
        .flatMap(version ->
            row.since()
                .filter(it -> version.compareTo(it) < 0)
                .map("is known only from MongoDB %s on"::formatted)
                .or(() ->
                    row.removed()
                        .filter(it -> version.compareTo(it) >= 0)
                        .map("was removed in MongoDB %s"::formatted)));
  }

  private Optional<Setting> ofUnknownEntry(Setting entry, MongodOption option) {
    String name = entry.name();
    if (SettingTable.isSection(name)) {
      return refused(entry, "is a section, and has no entries");
    }
    if (name.contains(".")
        && SettingTable.ofEntry(name.replaceFirst("\\.[^.]*$", "")).isPresent()) {
      return refused(entry, "is below an entry that takes a single value");
    }
    // The table lacks the entries that only older versions have.
    if (RemovedOptions.of(option.flag(), option.value()).isEmpty()) {
      List<String> known =
          SettingTable.ROWS.stream().map(Row::entry).filter(it -> it.contains(".")).toList();
      String last = name.replaceFirst(".*\\.", "");
      unknown(
          entry,
          nearest(name, known.stream())
              .or(() ->
                  known.stream()
                      .filter(it -> it.endsWith("." + last) && !hasMoreOptions)
                      .min(Comparator.comparingInt(it -> Spelling.distance(name, it)))));
    }
    return Optional.empty();
  }

  /** A line such as {@code port = 27017}, which has the name of an option. */
  private Optional<Setting> ofLine(Setting line) {
    Optional<OptionRow> row = OptionTable.find("--" + line.name());
    if (line.name().matches("awsIamSessionToken|configExpand.*|outputConfig|.*BackCompat")) {
      return refused(line, "is only for the command line");
    }
    if (row.isEmpty()) {
      if (!line.name().matches("v+")) {
        unknown(
            line,
            nearest(line.name(), OptionTable.options().stream().map(it -> it.flag().substring(2))));
      }
      return Optional.empty();
    }
    boolean isSwitch = row.get().value() == ValueKind.NONE;
    Optional<String> problem =
        lack(row.get())
            .or(() ->
                isSwitch
                    ? Optional.of("must be true or false")
                        .filter(_ -> !line.value().matches(ON + "|false|no|off|0|"))
                    : row.get().value().ruleBrokenBy(line.value()));
    if (problem.isPresent()) {
      return refused(line, problem.get());
    }
    String value = isSwitch ? String.valueOf(line.value().matches(ON + "|")) : line.value();
    // OptionFaults reports fork.
    if (row.get().effect().equals("exits")
        && !value.equals("false")
        && !line.name().equals("fork")) {
      return refused(line, "makes it exit at once");
    }
    return Optional.of(
        line.name().equals("setParameter")
            ? Setting.ofParameter(value, line.origin())
            : new Setting(
                SettingTable.presentName(line.name()), line.name(), value, line.origin()));
  }

  /** With the test commands, mongod has more parameters. */
  private void checkParameter(Setting setting, boolean hasTestCommands) {
    String name = setting.name().substring(Setting.PARAMETER.length());
    Parameter known = SettingTable.PARAMETERS.get(name);
    if (known == null) {
      if (!hasTestCommands
          && !name.startsWith("featureFlag")
          && RemovedOptions.of("--setParameter", name).isEmpty()) {
        unknown(setting, nearest(name, SettingTable.PARAMETERS.keySet().stream().sorted()));
      }
    } else if (tested
        .filter(it -> !known.onlyIn().isEmpty() && !known.onlyIn().equals(it))
        .isPresent()) {
      unknown(setting, Optional.empty());
    } else {
      known.ruleBrokenBy(setting.value()).ifPresent(rule -> refuse(setting, rule));
    }
  }

  private static Optional<String> nearest(String name, Stream<String> known) {
    String typed = name.toLowerCase(Locale.ROOT);
    int most = Math.clamp(typed.length() / 3, 1, 2);
    return known
        .filter(it -> Math.abs(it.length() - typed.length()) <= most)
        .filter(it -> Spelling.distance(typed, it.toLowerCase(Locale.ROOT)) <= most)
        .min(Comparator.comparingInt(it -> Spelling.distance(name, it)));
  }

  /** A newer patch may have it, so this is never an error. */
  private void unknown(Setting setting, Optional<String> nearest) {
    if (nearest.isPresent() || tested.isPresent()) {
      findings.add(
          CheckCode.UNRECOGNIZED_OPTION.warning(
              set.item(),
              "%s does not start with a setting that it lacks, and %s is not known"
                  .formatted(subject(), setting.written()),
              nearest
                      .map("Did you mean %s? Correct it in "::formatted)
                      .orElse("Unless the image's mongod has it, remove it from ")
                  + setting.origin().described()));
    }
  }

  private Optional<Setting> refused(Setting setting, String problem) {
    refuse(setting, problem);
    return Optional.empty();
  }

  private void refuse(Setting setting, String problem) {
    report(setting, problem, tested.isPresent());
  }

  private void report(Setting setting, String problem, boolean isCertain) {
    String cause =
        "%s %s not start, because %s %s"
            .formatted(subject(), isCertain ? "does" : "may", setting.written(), problem);
    String remedy = "Correct it in " + setting.origin().described();
    findings.add(
        isCertain
            ? CheckCode.INVALID_OPTION.error(set.item(), cause, remedy)
            : CheckCode.INVALID_OPTION.warning(set.item(), cause, remedy));
  }

  private String subject() {
    return "container %s: %s".formatted(spec.container().name(), spec.command().server());
  }
}
