package io.setkeeper.manifests.users;

import io.setkeeper.core.users.ConnectionOptions;
import io.setkeeper.core.users.ConnectionOptions.Option;
import io.setkeeper.manifests.UnusableManifest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The parser of the connection options in a user's Secret.
 *
 * <p>Some drivers refuse to start with an unknown option or an invalid value, so only known options
 * are accepted. None of them holds a credential, so the sidecar may report them on its pod.
 */
record ConnectionOptionsParser(SecretData data) {
  private static final Pattern SEPARATOR = Pattern.compile("[&\\r\\n]");
  private static final String TEXT = "([\\w.~-]|%\\p{XDigit}{2}){1,128}";
  private static final String TAGS = "readPreferenceTags";
  private static final String RESERVED = "(?i)replicaSet|authSource|tlsCAFile";

  /** An option and its valid values, which {@code expected} describes. */
  private record Rule(String name, Predicate<String> accepts, String expected) {}

  private static final List<Rule> RULES =
      List.of(
          matching("appName", TEXT, "a percent-encoded name of up to 128 characters"),
          oneOf("authMechanism", "SCRAM-SHA-256", "SCRAM-SHA-1"),
          matching("compressors", listOf("(snappy|zlib|zstd)"), "a list such as zstd,snappy,zlib"),
          atLeast("connectTimeoutMS", 0),
          atLeast("heartbeatFrequencyMS", 500),
          oneOf("journal", "true", "false"),
          atLeast("localThresholdMS", 0),
          atLeast("maxConnecting", 1),
          atLeast("maxIdleTimeMS", 0),
          atLeast("maxPoolSize", 0),
          atLeast("maxStalenessSeconds", 90),
          atLeast("minPoolSize", 0),
          oneOf("readConcernLevel", "local", "available", "majority", "linearizable", "snapshot"),
          oneOf(
              "readPreference",
              "primary",
              "primaryPreferred",
              "secondary",
              "secondaryPreferred",
              "nearest"),
          matching(TAGS, "|" + listOf(TEXT + ":" + TEXT), "tags such as zone:a,disk:ssd"),
          oneOf("retryReads", "true", "false"),
          oneOf("retryWrites", "true", "false"),
          oneOf("serverMonitoringMode", "auto", "stream", "poll"),
          atLeast("serverSelectionTimeoutMS", 1),
          atLeast("socketTimeoutMS", 0),
          atLeast("timeoutMS", 0),
          matching(
              "tls", "false", "false, or remove it: the sidecar adds tls=true if the set has TLS"),
          matching(
              "tlsCertificateKeyFile", "(/" + TEXT + "){1,32}", "a percent-encoded absolute path"),
          oneOf(
              "uuidRepresentation",
              "standard",
              "unspecified",
              "csharpLegacy",
              "javaLegacy",
              "pythonLegacy"),
          matching("w", "\\w[\\w.-]*", "majority, a number, or the name of a write concern"),
          atLeast("waitQueueTimeoutMS", 1),
          atLeast("wTimeoutMS", 0),
          matching("zlibCompressionLevel", "-1|\\d", "an integer from -1 to 9"));

  /**
   * Reads the options, which are separated by ampersands or line breaks.
   *
   * @throws UnusableManifest for the first mistake
   */
  ConnectionOptions parse() {
    List<Option> options =
        SEPARATOR
            .splitAsStream(data.text(ConnectionOptions.KEY).orElse("").replaceFirst("^\\?", ""))
            .map(String::strip)
            .filter(it -> !it.isEmpty())
            .map(this::option)
            .toList();
    Map<String, String> values = new HashMap<>();
    for (Option option : options) {
      if (values.put(option.name(), option.value()) != null && !option.name().equals(TAGS)) {
        throw fault("sets %s twice".formatted(option.name()), "Remove one of them");
      }
    }
    checkCombination(values);
    return new ConnectionOptions(options);
  }

  private Option option(String entry) {
    if (!entry.matches("\\w{1,40}=.*")) {
      throw fault(
          "is not a list of options",
          "Join NAME=VALUE pairs with &, as in " + ConnectionOptions.FAILOVER.text());
    }
    String name = entry.substring(0, entry.indexOf('='));
    String value = entry.substring(name.length() + 1);
    if (name.matches(RESERVED)) {
      throw fault(
          "has the option %s, which the sidecar sets".formatted(name),
          name.equalsIgnoreCase("tlsCAFile") ? "Move the path to the key caFile" : "Remove it");
    }
    if (name.equalsIgnoreCase("ssl")) {
      throw fault("has the deprecated option ssl", "Remove it, or write tls=false");
    }
    Rule rule =
        RULES.stream()
            .filter(it -> it.name().equalsIgnoreCase(name))
            .findFirst()
            .orElseThrow(() -> unsupported(name));
    if (!rule.accepts().test(value)) {
      throw fault("has an invalid value for " + rule.name(), "Use " + rule.expected());
    }
    return new Option(rule.name(), value);
  }

  private void checkCombination(Map<String, String> values) {
    for (String name : List.of(TAGS, "maxStalenessSeconds")) {
      if (values.containsKey(name)
          && values.getOrDefault("readPreference", "primary").equals("primary")) {
        throw fault(
            "sets %s, which the read preference primary does not allow".formatted(name),
            "Remove it, or set another readPreference");
      }
    }
    int max = Integer.parseInt(values.getOrDefault("maxPoolSize", "100"));
    if (max > 0 && Integer.parseInt(values.getOrDefault("minPoolSize", "0")) > max) {
      throw fault("has a minPoolSize above maxPoolSize", "Raise maxPoolSize; its default is 100");
    }
    if (values.containsKey("tls") && values.containsKey("tlsCertificateKeyFile")) {
      throw fault("combines tls=false with tlsCertificateKeyFile", "Remove one of them");
    }
    if ("0".equals(values.get("w")) && "true".equals(values.get("journal"))) {
      throw fault("combines w=0 with journal=true", "Remove one of them");
    }
  }

  private UnusableManifest unsupported(String name) {
    return fault(
        "has the unsupported option " + name,
        RULES.stream().map(Rule::name).collect(Collectors.joining(", ", "Use any of ", "")));
  }

  private UnusableManifest fault(String problem, String remedy) {
    return data.fault(ConnectionOptions.KEY, problem, remedy);
  }

  private static Rule matching(String name, String pattern, String expected) {
    return new Rule(name, Pattern.compile(pattern).asMatchPredicate(), expected);
  }

  private static Rule oneOf(String name, String... values) {
    return new Rule(name, List.of(values)::contains, "one of " + String.join(", ", values));
  }

  private static Rule atLeast(String name, int minimum) {
    return new Rule(
        name,
        value -> value.matches("\\d{1,9}") && Integer.parseInt(value) >= minimum,
        "an integer from %d to 999999999, without a unit".formatted(minimum));
  }

  private static String listOf(String item) {
    return "%s(,%s){0,15}".formatted(item, item);
  }
}
