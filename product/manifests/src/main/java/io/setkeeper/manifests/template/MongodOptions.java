package io.setkeeper.manifests.template;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The parser of mongod's command line. */
final class MongodOptions {
  /** The flags without a value. */
  private static final Set<String> SWITCHES =
      Set.of(
          "--auth",
          "--autoresync",
          "--bind_ip_all",
          "--configsvr",
          "--cpu",
          "--directoryperdb",
          "--dur",
          "--fastsync",
          "--fork",
          "--httpinterface",
          "--ipv6",
          "--journal",
          "--jsonp",
          "--logappend",
          "--master",
          "--moveParanoia",
          "--noIndexBuildRetry",
          "--noMoveParanoia",
          "--noauth",
          "--nodur",
          "--nohttpinterface",
          "--nojournal",
          "--noobjcheck",
          "--noprealloc",
          "--noscripting",
          "--notablescan",
          "--nounixsocket",
          "--objcheck",
          "--pretouch",
          "--quiet",
          "--quota",
          "--repair",
          "--rest",
          "--shardsvr",
          "--shutdown",
          "--slave",
          "--smallfiles",
          "--sslAllowConnectionsWithoutCertificates",
          "--sslAllowInvalidCertificates",
          "--sslAllowInvalidHostnames",
          "--sslFIPSMode",
          "--sslOnNormalPorts",
          "--sslWeakCertificateValidation",
          "--syslog",
          "--sysinfo",
          "--tlsAllowConnectionsWithoutCertificates",
          "--tlsAllowInvalidCertificates",
          "--tlsAllowInvalidHostnames",
          "--tlsFIPSMode",
          "--tlsOnNormalPorts",
          "--traceExceptions",
          "--transitionToAuth",
          "--upgrade",
          "--verbose",
          "--wiredTigerDirectoryForIndexes",
          "-v",
          "-vv",
          "-vvv",
          "-vvvv",
          "-vvvvv",
          "-h",
          "--help",
          "--version");

  private MongodOptions() {}

  /** Whether a flag takes no value. */
  static boolean isSwitch(String flag) {
    return SWITCHES.contains(flag);
  }

  /**
   * The options in mongod's arguments, in their order. An argument that is known only when mongod
   * runs may stand for any options, and counts as one of them.
   */
  static List<MongodOption> of(List<Argument> arguments) {
    List<MongodOption> options = new ArrayList<>();
    int at = 0;
    while (at < arguments.size()) {
      MongodOption option = option(arguments, at);
      if (option.flag().startsWith("-") || !option.known()) {
        options.add(option);
      }
      at += option.words();
    }
    return options;
  }

  private static MongodOption option(List<Argument> arguments, int at) {
    Argument first = arguments.get(at);
    int equals = first.text().indexOf('=');
    if (first.text().startsWith("--") && equals > 0) {
      return new MongodOption(
          first.text().substring(0, equals),
          first.text().substring(equals + 1),
          first.known(),
          first.origin(),
          1);
    }
    String flag = first.text().equals("-f") ? "--config" : first.text();
    boolean hasValue =
        flag.startsWith("-")
            && !SWITCHES.contains(flag)
            && at + 1 < arguments.size()
            && !arguments.get(at + 1).text().startsWith("-");
    if (!hasValue) {
      return new MongodOption(flag, "", first.known(), first.origin(), 1);
    }
    Argument value = arguments.get(at + 1);
    return new MongodOption(flag, value.text(), first.known() && value.known(), first.origin(), 2);
  }
}
