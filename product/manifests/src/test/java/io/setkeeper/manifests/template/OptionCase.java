package io.setkeeper.manifests.template;

import io.setkeeper.manifests.option.SettingFaults;
import io.setkeeper.manifests.template.OptionTable.OptionRow;
import io.setkeeper.manifests.template.OptionTable.ValueKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generated options of a mongod. Files are named relative to an {@link OptionTrial}'s directory.
 *
 * @param words those of the command line
 * @param file the text of the config file; empty for none
 */
record OptionCase(List<String> words, String file) {
  /** Each has an entry, an option, a kind and values. */
  private static final List<String[]> SETTINGS =
      OptionTable.lines(SettingFaults.class, "server-settings.txt");

  /**
   * These reach beyond the trial's directory and port, or depend on the build. With a negative
   * {@code net.reservedAdminThreads}, mongod starts threads until the machine has no more.
   */
  private static final String LEFT_OUT =
      "bind_ip_all|syslog|ipv6|(proxy|router)Port|port|dbpath|unixSocketPrefix|config"
          + "|net.reservedAdminThreads|.*(FIPSMode|[fF]reeMonitoring).*";

  /** The values of texts that {@code check} does not interpret, by patterns of their names. */
  private static final Map<String, String> TEXTS =
      Map.ofEntries(
          Map.entry("bind_ip|clusterIpSource.*", "127.0.0.1"),
          Map.entry("keyFile", "key"),
          Map.entry(".*CAFile", "ca.crt"),
          Map.entry(".*CRLFile", "revoked.crl"),
          Map.entry("sslPEMKeyFile|tlsCertificateKeyFile|...ClusterFile", "member.pem"),
          Map.entry(".*CipherConfig", "HIGH"),
          Map.entry(".*EngineConfigString", "eviction=(threads_max=4)"),
          Map.entry(".*(Collection|Index)ConfigString", "app_metadata=x"),
          Map.entry("configExpand", "none"),
          Map.entry("profileFilter", "{millis:1}"),
          Map.entry("tlsClusterAuthX509Attributes", "CN=member"),
          Map.entry("timeZoneInfo", "/usr/share/zoneinfo"),
          Map.entry("security.authenticationMechanisms", "SCRAM-SHA-256"),
          Map.entry("net.maxIncomingConnectionsOverride", "127.0.0.1"));

  /**
   * Settings that depend on each other. A combination has at most one of each line, so never both
   * {@code tlsMode} and {@code sslMode}, which mongod refuses only in some starts.
   */
  private static final List<List<String>> RELATED =
      Stream.of(
              "tlsMode=disabled tlsMode=allowTLS tlsMode=preferTLS tlsMode=requireTLS"
                  + " sslMode=requireSSL",
              "tlsCertificateKeyFile=member.pem",
              "tlsCAFile=ca.crt",
              "keyFile=key",
              "clusterAuthMode=keyFile clusterAuthMode=sendKeyFile clusterAuthMode=sendX509"
                  + " clusterAuthMode=x509",
              "auth noauth transitionToAuth security.authorization=enabled"
                  + " security.authorization=disabled",
              "tlsClusterFile=member.pem tlsClusterCAFile=ca.crt tlsCRLFile=revoked.crl"
                  + " tlsAllowInvalidCertificates tlsAllowConnectionsWithoutCertificates"
                  + " tlsDisabledProtocols=TLS1_0 setParameter=tlsUseSystemCA=true"
                  + " tlsClusterAuthX509Attributes=CN=member sslCAFile=ca.crt",
              "shardsvr configsvr sharding.clusterRole=shardsvr sharding.clusterRole=configsvr",
              "logpath=log logappend logRotate=reopen systemLog.destination=file profile=1"
                  + " operationProfiling.mode=all replication.replSetName=rs0 notablescan")
          .map(it -> List.of(it.split(" ", -1)))
          .toList();

  static OptionCase ofWords(String... words) {
    return new OptionCase(List.of(words), "");
  }

  static OptionCase ofFile(String text) {
    return new OptionCase(List.of(), text + "\n");
  }

  /** Each option with good and bad values, on the command line and as a line of a file. */
  static Stream<OptionCase> options() {
    return OptionTable.options().stream()
        .filter(row -> !name(row).matches(LEFT_OUT))
        .flatMap(OptionCase::ofOption);
  }

  private static Stream<OptionCase> ofOption(OptionRow row) {
    if (row.value() == ValueKind.NONE) {
      return Stream.of(ofWords(row.flag()), ofFile(name(row) + " = true"));
    }
    String allowed = setting(name(row)).map(it -> it[3]).orElse("-");
    List<String> values = values(name(row), row.value().name().toLowerCase(Locale.ROOT), allowed);
    return Stream.concat(
        values.stream().map(it -> ofWords(row.flag() + "=" + it)),
        Stream.of(ofFile(name(row) + " = " + values.getFirst())));
  }

  /** Each entry of a YAML file with good and bad values, and files in unusual forms. */
  static Stream<OptionCase> entries() {
    Stream<String> single =
        SETTINGS.stream()
            .filter(it -> !it[0].equals("-") && !name(it).matches(LEFT_OUT))
            .flatMap(row ->
                values(name(row), row[2], row[3]).stream()
                    .filter(it -> !it.equals("syslog"))
                    .map(it -> it.startsWith("{") ? "'" + it + "'" : it)
                    .flatMap(
                        it -> row[2].equals("list") ? Stream.of(it, "[" + it + "]") : Stream.of(it))
                    .map(it -> yaml(row[0].replace("*", "query"), it)));
    Stream<String> forms =
        Stream.of(
            "",
            "# only a comment",
            "net:",
            "net: {}",
            "net: []",
            "net: 1",
            "- net",
            "net",
            "nett:\n  ipv6: false",
            "net:\n  IPv6: false",
            "net:\nipv6: false",
            "net:\n  ipv6:false",
            "net:\n  ipv6:",
            "net:\n  ipv6: 'false'",
            "net:\n  ipv6: False",
            "net:\n  ipv6: [false]",
            "net:\n  ipv6:\tfalse",
            "net:\n\tipv6: false",
            "net:\n  ipv6: false\n   listenBacklog: 9",
            "net:\n  ipv6: false\n  ipv6: false",
            "net:\n  ipv6: false\nnet:\n  listenBacklog: 9",
            "net:\n  ipv6: false\n---\nnonsense: 1",
            "net:\n  ipv6: &no false\n  wireObjectCheck: *no",
            "net:\n  ipv6: *no",
            "net.ipv6: false",
            "net:\n  bindIp: [127.0.0.1]",
            "net:\n  port: x",
            "net:\n  tls:\n    FIPSMode: false",
            "net:\n  tls:\n    tlsOnNormalPorts: false",
            "security:\n  enableLocalhostAuthBypass: false",
            "storage:\n  journal:\n    enabled: true",
            "systemLog:\n  component:\n    storage:\n      journal:\n        verbosity: 1",
            "systemLog:\n  component:\n    nonsense:\n      verbosity: 1",
            "setParameter:",
            "setParameter:\n  ttlMonitorEnabled: false\nsetParameter:\n  notablescan: true",
            "setParameter: {}",
            "setParameter: ttlMonitorEnabled=false",
            "setParameter:\n  ttlMonitorEnabled: false",
            "setParameter:\n  ttlMonitorEnabled: no",
            "setParameter:\n  ttlMonitorEnable: false",
            "setParameter:\n  cursorTimeoutMillis: 10m",
            "setParameter:\n  cursorTimeoutMillis: 1.5",
            "setParameter:\n  authenticationMechanisms: SCRAM-SHA-1,SCRAM-SHA-256",
            "setParameter:\n  authenticationMechanisms: [SCRAM-SHA-1]",
            "quiet = false",
            "quiet = maybe",
            "noauth = true\nauth = false",
            "noobjcheck = false\nobjcheck = true",
            "shardsvr = false\nconfigsvr = false",
            "quiet = true\nquiet = true",
            "quiet = true\nnet:\n  ipv6: false",
            "slowms = 200 # a comment");
    return Stream.concat(single, forms).map(OptionCase::ofFile);
  }

  /** Related settings, each on the command line or in a YAML file. Each run has the same. */
  static Stream<OptionCase> combinations() {
    Random random = new Random(Long.getLong("property.firstSeed", 0));
    return Stream.generate(() -> combination(random)).limit(400).distinct();
  }

  private static OptionCase combination(Random random) {
    List<String> words = new ArrayList<>();
    StringBuilder file = new StringBuilder();
    // Random choices alone would rarely enable TLS.
    int complete = random.nextBoolean() ? 3 : 0;
    for (int i = 0; i < RELATED.size(); i++) {
      if (random.nextInt(10) < (i < complete ? 9 : i < 3 ? 1 : 4)) {
        String chosen = RELATED.get(i).get(random.nextInt(RELATED.get(i).size()));
        String[] parts = chosen.split("=", 2);
        Optional<String> entry =
            parts[0].contains(".")
                ? Optional.of(parts[0])
                : setting(parts[0])
                    .map(it -> it[0])
                    .filter(it -> !it.equals("-") && random.nextBoolean());
        entry.ifPresentOrElse(
            it -> file.append(yaml(it, parts.length > 1 ? parts[1] : "true")).append('\n'),
            () -> words.add("--" + chosen));
      }
    }
    return new OptionCase(words, file.toString());
  }

  private static List<String> values(String name, String kind, String allowed) {
    if (allowed.contains(":")) {
      List<String> listed = List.of(allowed.split("[:,;]", -1));
      String first = listed.get(1);
      return Stream.concat(
              listed.stream().skip(1),
              Stream.of("x", first.toUpperCase(Locale.ROOT), first + "," + listed.getLast()))
          .toList();
    }
    List<String> values = new ArrayList<>();
    switch (kind) {
      case "boolean" -> values.addAll(List.of("true", "false", "yes"));
      case "integer" -> values.addAll(List.of("20", "0", "-1", "1.5"));
      case "number" -> values.addAll(List.of("0.5", "0", "-1", "20"));
      default ->
          values.add(
              TEXTS.entrySet().stream()
                  .filter(it -> name.matches(it.getKey()))
                  .map(Map.Entry::getValue)
                  .findFirst()
                  .orElse("x"));
    }
    Stream.of(allowed.split("\\.\\.", -1))
        .filter(it -> it.matches("-?\\d+"))
        .map(Integer::valueOf)
        .forEach(it -> Stream.of(it - 1, it, it + 1).map(String::valueOf).forEach(values::add));
    return values.stream().distinct().toList();
  }

  private static Optional<String[]> setting(String option) {
    return SETTINGS.stream()
        .filter(it -> it[1].equals(option) || it[1].equals(option.replaceFirst("^ssl", "tls")))
        .findFirst();
  }

  private static String name(OptionRow row) {
    return row.flag().substring(2);
  }

  private static String name(String[] setting) {
    return setting[1].equals("-") ? setting[0] : setting[1];
  }

  private static String yaml(String entry, String value) {
    List<String> lines = new ArrayList<>();
    for (String name : entry.split("\\.", -1)) {
      lines.add("  ".repeat(lines.size()) + name + ":");
    }
    return String.join("\n", lines) + " " + value;
  }

  /** The options of both. */
  OptionCase and(OptionCase other) {
    return new OptionCase(
        Stream.concat(words.stream(), other.words.stream()).toList(), file + other.file);
  }

  @Override
  public String toString() {
    return Stream.concat(words.stream(), file.lines()).collect(Collectors.joining(" | "));
  }
}
