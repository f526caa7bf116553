package io.setkeeper.manifests.check;

import static java.util.Map.entry;

import io.setkeeper.core.backup.ArchiveInterval;
import io.setkeeper.core.backup.BackupTimes;
import io.setkeeper.core.backup.PauseWritesSetting;
import io.setkeeper.core.backup.RestoreTestSetting;
import io.setkeeper.core.backup.Retention;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.ContainerVariables;
import io.setkeeper.manifests.model.ContainerVariables.Stored;
import io.setkeeper.manifests.model.ContainerVariables.Variable;
import io.setkeeper.manifests.model.ContainerVariables.Written;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.Spelling;
import io.setkeeper.manifests.template.BackupDisk;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SidecarContract;
import io.setkeeper.manifests.users.KeyText;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The check of the backup container's settings, wherever they come from. It shows no value of
 * another variable, which may be a password. Pure.
 */
public final class BackupSettingCheck {
  private static final String PREFIX = "SETKEEPER_BACKUP_";
  private static final String SECOND_KEEP = "SECOND_" + Retention.VARIABLE;

  /** A file, or a rule such as CST-8. With UTC or GMT, people expect the opposite sign. */
  private static final Pattern POSIX_ZONE =
      Pattern.compile("Z|/.+|(UTC|GMT)[-+]?0+|(?!UTC|GMT)[A-Z]{3,5}[-+]?\\d.*");

  /** Each throws an {@link IllegalArgumentException} for a value that can't take effect. */
  private static final Map<String, Consumer<String>> SETTINGS =
      Map.ofEntries(
          entry("TZ", BackupSettingCheck::checkZone),
          entry(BackupTimes.EVERY, BackupTimes::every),
          entry(BackupTimes.RECOVERY_TIME, BackupTimes::checkRecoveryTime),
          entry(ArchiveInterval.VARIABLE, ArchiveInterval::parse),
          entry(Retention.VARIABLE, Retention::parse),
          entry(SECOND_KEEP, Retention::parse),
          entry(RestoreTestSetting.VARIABLE, RestoreTestSetting::parse),
          entry(RestoreTestSetting.JOB, RestoreTestSetting::parse),
          entry(PauseWritesSetting.VARIABLE, RestoreTestSetting::parse),
          entry(BackupDisk.LIMIT, matching("\\d{1,18}", "a number of bytes")),
          entry(BackupDisk.VOLUME_LIMIT, matching("\\d{1,18}", "a number of bytes")),
          entry(PREFIX + "PORT", matching("\\d{1,5}", "a port")),
          entry(
              PREFIX + "SNAPSHOT_CLASS",
              matching("[a-z0-9][-a-z0-9.]*", "the name of a VolumeSnapshotClass")),
          entry(SidecarContract.BACKUP_OF, _ -> {}),
          entry(PREFIX + "DATA", _ -> {}),
          entry(PREFIX + "DATA_OWNER", _ -> {}),
          entry(PREFIX + "PROGRAM", _ -> {}));

  private BackupSettingCheck() {}

  /** It needs the objects as they are written, with the values of their Secrets. */
  static Stream<Diagnostic> ofSet(DeclaredSet set, Bundle objects) {
    ContainerVariables.Sources sources =
        (kind, name) ->
            objects
                .find(kind.kind(), name, set.item())
                .map(Item::tree)
                .filter(it -> !it.has("sops"));
    return findings(set.template(), set.item().toString(), sources).stream()
        .map(it -> it.withFile(set.item().file()));
  }

  /**
   * The settings that are invalid, unknown or overridden.
   *
   * @param object the StatefulSet
   */
  public static List<Diagnostic> findings(
      PodTemplate pod, String object, ContainerVariables.Sources sources) {
    Container backup = pod.backup().orElse(null);
    if (backup == null) {
      return List.of();
    }
    List<Diagnostic> found = new ArrayList<>();
    Map<String, Setting> effective = new LinkedHashMap<>();
    for (Variable variable : ContainerVariables.of(backup.tree(), sources).all()) {
      Setting setting = Setting.of(variable, backup);
      if (!setting.name().startsWith(PREFIX) && !SETTINGS.containsKey(setting.name())) {
        continue;
      }
      Setting earlier = effective.put(setting.name(), setting);
      // One Secret may override another, as after a rotation.
      if (earlier != null
          && variable instanceof Written
          && earlier.isKnown()
          && !earlier.value().equals(setting.value())) {
        found.add(
            CheckCode.BACKUP.warning(
                object,
                "%s in %s has no effect, because %s sets it too"
                    .formatted(setting.name(), earlier.place(), setting.place()),
                "Remove one of them"));
      }
    }
    effective.values().forEach(it -> it.fault(object).ifPresent(found::add));
    return List.copyOf(found);
  }

  /**
   * @param value empty if it is not at hand
   */
  private record Setting(String name, String value, String place) {
    static Setting of(Variable variable, Container backup) {
      if (variable instanceof Stored(var _, var source, var name, var value)) {
        return new Setting(name, value, source.kind().kind() + " " + source.name());
      }
      return new Setting(
          Json.text(variable.entry(), "name"),
          Json.text(variable.entry(), "value"),
          "container " + backup.name());
    }

    boolean isKnown() {
      return !value.isEmpty()
          && !value.equals(ContainerVariables.UNKNOWN)
          && !KeyText.PLACEHOLDER.matcher(value).find();
    }

    Optional<Diagnostic> fault(String object) {
      Consumer<String> check = SETTINGS.get(name);
      if (check == null) {
        String closest =
            SETTINGS.keySet().stream()
                .sorted()
                .min(Comparator.comparingInt(it -> Spelling.distance(name, it)))
                .orElseThrow();
        return Optional.of(
            CheckCode.UNKNOWN_VARIABLE.warning(
                object,
                "%s has the variable %s, which the backup process does not read"
                    .formatted(place, name),
                "If you mean %s, rename it. Otherwise remove it".formatted(closest)));
      }
      try {
        if (isKnown()) {
          check.accept(value);
        }
        return Optional.empty();
      } catch (IllegalArgumentException e) {
        return Optional.of(
            CheckCode.BACKUP.error(
                object,
                "the backups can't use %s in %s: %s"
                    .formatted(name, place, String.valueOf(e.getMessage()).replace("\n", "\\n")),
                "Correct it there. Running pods read it when they restart"));
      }
    }
  }

  /** Java takes an unknown zone for UTC. */
  private static void checkZone(String text) {
    String zone = text.replaceFirst("^:?(posix/)?", "");
    if (ZoneId.getAvailableZoneIds().contains(zone) || POSIX_ZONE.matcher(zone).matches()) {
      return;
    }
    throw new IllegalArgumentException(
        (zone.matches("(UTC|GMT)[-+].*")
                ? "'%s' is ambiguous, because POSIX counts offsets westward. Use a name such as Asia/Shanghai"
                : "'%s' is not a name in the time zone database, such as Asia/Shanghai")
            .formatted(text));
  }

  private static Consumer<String> matching(String pattern, String expected) {
    return text -> {
      if (!text.matches(pattern)) {
        throw new IllegalArgumentException("'%s' is not %s".formatted(text, expected));
      }
    };
  }
}
