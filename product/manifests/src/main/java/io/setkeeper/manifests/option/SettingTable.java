package io.setkeeper.manifests.option;

import io.setkeeper.manifests.template.OptionTable;
import io.setkeeper.manifests.template.OptionTable.ValueKind;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The entries of a config file and mongod's parameters. The two resources have their formats. */
final class SettingTable {
  static final List<Row> ROWS =
      OptionTable.lines(SettingTable.class, "server-settings.txt").stream()
          .map(it -> new Row(it[0], it[1], it[2], it[3]))
          .toList();

  static final Map<String, Parameter> PARAMETERS =
      OptionTable.lines(SettingTable.class, "server-parameters.txt").stream()
          .collect(
              Collectors.toUnmodifiableMap(
                  it -> it[0], it -> new Parameter(it[1], it.length > 2 ? it[2] : "")));

  /** The verbosity of a log component, or of any part of it. */
  private static final String COMPONENT =
      "^systemLog\\.component\\.(accessControl|assert|command|control|executor|ftdc|geo|globalIndex"
          + "|index|network|processHealth|query|queryStats|replication|resourceConsumption|sharding"
          + "|storage|streams|tenantMigration|test|tracking|transaction|write)\\.(.+\\.)?verbosity$";

  private SettingTable() {}

  /** The row of an entry, such as {@code net.port}. */
  static Optional<Row> ofEntry(String entry) {
    String wanted =
        entry.equals("net.ssl.mode")
            ? entry
            : presentName(entry).replaceFirst(COMPONENT, "systemLog.component.*.verbosity");
    return ROWS.stream().filter(it -> it.entry().equals(wanted)).findFirst();
  }

  /** The row of a setting's {@linkplain Row#name name}. */
  static Optional<Row> named(String name) {
    return ROWS.stream().filter(it -> it.name().equals(name)).findFirst();
  }

  /** The present name of an option or an entry that was renamed, such as those with SSL. */
  static String presentName(String name) {
    return name.equals("sslMode")
        ? name
        : name.replaceFirst("^sslPEMKey(File)?", "tlsCertificateKeyFile")
            .replaceFirst("^net\\.ssl\\.PEMKey(File)?", "net.tls.certificateKeyFile")
            .replaceAll("(^|\\.)ssl", "$1tls")
            .replace("Whitelist", "Allowlist")
            .replace("WeakCertificateValidation", "AllowConnectionsWithoutCertificates")
            .replace("weakCertificateValidation", "allowConnectionsWithoutCertificates");
  }

  /** Whether entries are below a name, as below {@code net.tls}. */
  static boolean isSection(String name) {
    String prefix = presentName(name) + ".";
    return ROWS.stream().anyMatch(it -> it.entry().startsWith(prefix));
  }

  /** An entry, its option or both. A dash stands for none. */
  record Row(String entry, String option, String kind, String values) {
    /** The name that the entry and its option share. */
    String name() {
      return option.equals("-") ? entry : option;
    }

    /** The rule that the text of an entry breaks, even if the command line overrides it. */
    Optional<String> typeBrokenBy(String value) {
      return switch (kind) {
        case "boolean" -> unless(value.matches("true|false"), "must be true or false");
        case "integer" ->
            ValueKind.INTEGER
                .ruleBrokenBy(value)
                .or(() ->
                    unless(
                        integer(value).isPresent(),
                        "needs a whole number of 32 bits, without a leading zero"));
        case "number" -> ValueKind.NUMBER.ruleBrokenBy(value);
        default -> Optional.empty();
      };
    }

    /** The rule that the value in effect breaks. */
    Optional<String> ruleBrokenBy(String value) {
      return (kind.equals("boolean") ? Optional.<String>empty() : typeBrokenBy(value))
          .or(() -> values.contains("..") ? range(value) : choice(value));
    }

    private Optional<String> range(String value) {
      String[] bounds = values.split("\\.\\.", -1);
      double number =
          kind.equals("integer") ? integer(value).orElseThrow() : Double.parseDouble(value);
      boolean isOpen = bounds[1].isEmpty();
      boolean isUnlimited = option.equals("maxConns") && number < 0;
      return unless(
          isUnlimited
              || (number >= Double.parseDouble(bounds[0])
                  && (isOpen || number <= Double.parseDouble(bounds[1]))),
          isOpen
              ? "must be at least " + bounds[0]
              : "must be between " + String.join(" and ", bounds));
    }

    private Optional<String> choice(String value) {
      if (values.equals("-")) {
        return Optional.empty();
      }
      String[] parts = values.split("[:;]", -1);
      List<String> allowed = List.of(parts[1].split(",", -1));
      String listed = String.join(", ", allowed);
      String oneOf = (allowed.size() > 1 ? "must be one of " : "must be ") + listed;
      return switch (parts[0]) {
        case "one" -> unless(allowed.contains(value), oneOf);
        case "any" -> unless(allowed.contains(value.toLowerCase(Locale.ROOT)), oneOf);
        default ->
            unless(
                Stream.of(value.split(",", -1)).allMatch(allowed::contains)
                    || (parts.length > 2 && value.equals(parts[2])),
                "takes some of %s, with commas and without spaces".formatted(listed));
      };
    }
  }

  /**
   * A parameter.
   *
   * @param onlyIn the one tested version that has it; empty if both do
   */
  record Parameter(String kind, String onlyIn) {
    Optional<String> ruleBrokenBy(String value) {
      return switch (kind) {
        case "runtime" -> Optional.of("can be set only while it runs");
        case "boolean" -> unless(value.matches("true|false|0|1"), "must be true or false");
        case "integer" -> ValueKind.INTEGER.ruleBrokenBy(value);
        case "number" -> ValueKind.NUMBER.ruleBrokenBy(value);
        default -> Optional.empty();
      };
    }
  }

  /** Like mongod, this reads a leading zero as octal. */
  private static Optional<Integer> integer(String value) {
    try {
      return Optional.of(Integer.decode(value));
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  private static Optional<String> unless(boolean holds, String rule) {
    return holds ? Optional.empty() : Optional.of(rule);
  }
}
