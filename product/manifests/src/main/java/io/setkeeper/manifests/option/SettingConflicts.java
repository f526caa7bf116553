package io.setkeeper.manifests.option;

import io.setkeeper.manifests.template.OptionTable;
import io.setkeeper.manifests.template.OptionTable.OptionRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The settings that mongod refuses together, or without another one. Pure. */
final class SettingConflicts {
  /** The settings that mongod refuses while TLS is disabled. */
  private static final List<String> OF_TLS =
      List.of(
          "tlsCertificateKeyFile",
          "tlsCertificateKeyFilePassword",
          "tlsClusterFile",
          "tlsClusterPassword",
          "tlsCAFile",
          "tlsCRLFile",
          "tlsCipherConfig",
          "tlsDisabledProtocols",
          "tlsAllowConnectionsWithoutCertificates");

  private final Map<String, Setting> settings;
  private final List<Conflict> found = new ArrayList<>();

  /**
   * A setting that mongod refuses.
   *
   * @param problem the words after its name
   * @param isOfAllPatches false if early patches of MongoDB 7.0 accept it
   */
  record Conflict(Setting setting, String problem, boolean isOfAllPatches) {}

  private SettingConflicts(Map<String, Setting> settings) {
    this.settings = settings;
  }

  /** The first conflict among all settings in effect, by their names. */
  static Optional<Conflict> first(Map<String, Setting> settings) {
    SettingConflicts search = new SettingConflicts(settings);
    search.exclusionsOfTheTable();
    search.tls();
    search.authentication();
    search.log();
    search.others();
    return search.found.stream().findFirst();
  }

  /** mongod refuses these pairs even if a line of the config file sets one of them to false. */
  private void exclusionsOfTheTable() {
    for (OptionRow row : OptionTable.options()) {
      for (String flag : row.flagsAfter("not")) {
        Setting other = settings.get(flag.substring(2));
        if (other != null) {
          refuse(
              Optional.ofNullable(settings.get(row.flag().substring(2))),
              "excludes " + other.written());
        }
      }
    }
  }

  private void tls() {
    // mongod refuses this pair in about half of its starts.
    exclude("sslMode", "tlsMode");
    Optional<Setting> mode = tlsMode();
    if (mode.isEmpty()) {
      OF_TLS.forEach(it -> refuse(on(it), "needs a --tlsMode that enables TLS"));
      return;
    }
    if (on("tlsCertificateKeyFile").isEmpty()) {
      refuse(mode, "needs --tlsCertificateKeyFile");
    }
    Optional<Setting> system =
        on(Setting.PARAMETER + "tlsUseSystemCA").filter(it -> !it.value().equals("0"));
    if (on("tlsCAFile").isPresent()) {
      refuse(system, "excludes --tlsCAFile");
      return;
    }
    refuse(on("tlsCRLFile").or(() -> on("tlsClusterCAFile")), "needs --tlsCAFile");
    if (system.isEmpty()) {
      found.add(
          new Conflict(
              mode.get(),
              "needs --tlsCAFile or the parameter tlsUseSystemCA from MongoDB 7.0 on, and then --tlsAllowConnectionsWithoutCertificates for clients without a certificate",
              false));
    }
  }

  private void authentication() {
    Optional<Setting> cluster = on("clusterAuthMode");
    String mode = cluster.map(Setting::value).orElse("keyFile");
    boolean hasKey = on("keyFile").isPresent();
    if (!mode.equals("x509") && !hasKey) {
      refuse(cluster.or(() -> on("transitionToAuth")), "needs --keyFile");
    }
    if (!mode.equals("keyFile") && tlsMode().isEmpty()) {
      refuse(cluster, "needs TLS for every mode but keyFile");
    }
    if (mode.endsWith("509")
        && tlsMode().filter(it -> it.value().startsWith("allow")).isPresent()) {
      refuse(cluster, "needs preferTLS or requireTLS to send certificates");
    }
    if (mode.startsWith("send")) {
      refuse(on("transitionToAuth"), "needs keyFile or x509 as --clusterAuthMode");
    }
    if (mode.equals("keyFile")) {
      refuse(
          on("tlsClusterAuthX509Attributes").or(() -> on("tlsClusterAuthX509ExtensionValue")),
          "needs a --clusterAuthMode that accepts certificates");
    }
    exclude("tlsClusterAuthX509Attributes", "tlsClusterAuthX509ExtensionValue");
  }

  private void log() {
    if (on("logappend").isEmpty()) {
      refuse(
          on("logRotate").filter(it -> it.value().equals("reopen")),
          "needs --logappend to reopen the log");
    }
    Optional<Setting> toFile = on("systemLog.destination").filter(it -> it.value().equals("file"));
    if (!settings.containsKey("logpath") && on("syslog").isEmpty()) {
      refuse(toFile, "needs systemLog.path for a file");
    }
    if (toFile.isEmpty()) {
      refuse(
          on("logpath").filter(it -> it.written().equals("systemLog.path")),
          "needs file as systemLog.destination");
    }
  }

  private void others() {
    refuse(on("verbose").filter(it -> !it.value().matches("v+|true")), "takes only the letter v");
    Stream.of("configsvr", "shardsvr").forEach(it -> exclude("maintenanceMode", it));
    exclude("moveParanoia", "noMoveParanoia");
    exclude("wiredTigerCacheSizePct", "wiredTigerCacheSizeGB");
    String validate = Setting.PARAMETER + "internalValidateFeaturesAs";
    Stream.of("serverless", validate + "Master", validate + "Primary")
        .forEach(it -> refuse(Optional.ofNullable(settings.get(it)), "excludes a replica set"));
    if (settings.values().stream().anyMatch(it -> it.written().endsWith("replSetName"))) {
      refuse(
          on("maintenanceMode").filter(it -> it.value().equals("standalone")),
          "can't be standalone with a replSetName");
    }
  }

  private void exclude(String name, String other) {
    on(other).ifPresent(it -> refuse(on(name), "excludes " + it.written()));
  }

  /** The setting that enables TLS. */
  private Optional<Setting> tlsMode() {
    return Stream.of("tlsOnNormalPorts", "tlsMode", "sslMode")
        .flatMap(it -> on(it).stream())
        .filter(it -> !it.value().equals("disabled"))
        .findFirst();
  }

  private Optional<Setting> on(String name) {
    return Optional.ofNullable(settings.get(name))
        .filter(it -> !it.value().isEmpty() && !it.value().equals("false"));
  }

  private void refuse(Optional<Setting> setting, String problem) {
    setting.ifPresent(it -> found.add(new Conflict(it, problem, true)));
  }
}
