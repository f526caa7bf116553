package io.setkeeper.manifests.sharding;

import io.setkeeper.manifests.template.Mongod;
import io.setkeeper.manifests.template.MongodOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The options of a mongod that its routers need too: those for login, TLS and the network. */
final class RouterOptions {
  private static final Pattern SHARED =
      Pattern.compile(
          "--(keyFile|clusterAuthMode|transitionToAuth|ipv6|networkMessageCompressors|(tls|ssl)\\w+)");
  private static final Pattern PARAMETER =
      Pattern.compile(
          "(authenticationMechanisms|enableLocalhostAuthBypass|(tls|openssl|ocsp)\\w+)=.*");
  private static final Pattern TLS_ENTRY = Pattern.compile("net\\.(tls|ssl)\\.(\\w)(\\w+)");

  private RouterOptions() {}

  /** The options for a command line. Each is there once, although a config file may repeat it. */
  static List<MongodOption> of(Mongod mongod) {
    Map<String, MongodOption> options = new LinkedHashMap<>();
    for (MongodOption option : mongod.options().stream().map(RouterOptions::asFlag).toList()) {
      Matcher parameter = PARAMETER.matcher(option.value());
      if (SHARED.matcher(option.flag()).matches()) {
        options.putIfAbsent(option.flag(), option);
      } else if (option.flag().equals("--setParameter") && parameter.matches()) {
        options.putIfAbsent(parameter.group(1), option);
      }
    }
    return List.copyOf(options.values());
  }

  /** The entry {@code net.tls.clusterFile} is the flag {@code --tlsClusterFile}. */
  private static MongodOption asFlag(MongodOption option) {
    Matcher entry = TLS_ENTRY.matcher(option.flag());
    return entry.matches()
        ? new MongodOption(
            "--" + entry.group(1) + entry.group(2).toUpperCase(Locale.ROOT) + entry.group(3),
            option.value(),
            option.known(),
            option.origin(),
            option.words())
        : option;
  }
}
