package io.setkeeper.manifests.template;

import io.setkeeper.core.backup.PauseWritesSetting;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The reasons why a mongod's data can't be backed up. Pure. */
public final class BackupSupport {
  /** Another mongod opens the files only if it has the same options. */
  private static final List<String> UNUSUAL_FILES =
      OptionTable.options().stream()
          .filter(it -> it.effect().equals("layout"))
          .map(OptionTable.OptionRow::flag)
          .toList();

  private BackupSupport() {}

  /**
   * Why the data can't be backed up; empty if it can.
   *
   * @param pod the pod's spec
   */
  public static Optional<String> obstacle(JsonNode pod, MongodSpec member) {
    if (member.mount(pod, member.dataDirectory()).isEmpty()) {
      return Optional.of("its mongods do not store their data on a volume");
    }
    return UNUSUAL_FILES.stream()
        .filter(option -> isOn(member, option))
        .findFirst()
        .map("its mongods have the option "::concat);
  }

  /** Whether the pods' base backups may pause the writes. */
  public static boolean pausesWrites(PodTemplate pod) {
    return pod.backup()
        .flatMap(it -> it.variable(PauseWritesSetting.VARIABLE))
        .orElse("")
        .equals("true");
  }

  /** Whether a mongod has an option. In a config file, it can be false. */
  private static boolean isOn(MongodSpec member, String flag) {
    return member.option(flag).filter(option -> !option.value().equals("false")).isPresent();
  }
}
