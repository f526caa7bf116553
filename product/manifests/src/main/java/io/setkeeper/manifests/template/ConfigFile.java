package io.setkeeper.manifests.template;

import io.setkeeper.manifests.text.Yaml;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.ComposerException;
import org.snakeyaml.engine.v2.exceptions.ParserException;
import org.snakeyaml.engine.v2.exceptions.ScannerException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * The parser of mongod's config file. It is YAML, or lines such as {@code port = 27017}, as before
 * MongoDB 2.6.
 */
public final class ConfigFile {
  /** The flag for each entry that has one. */
  private static final Map<String, String> FLAGS =
      Map.ofEntries(
          Map.entry("cloud.monitoring.free.state", "--enableFreeMonitoring"),
          Map.entry("cloud.monitoring.free.tags", "--freeMonitoringTag"),
          Map.entry("net.bindIp", "--bind_ip"),
          Map.entry("net.http.JSONPEnabled", "--jsonp"),
          Map.entry("net.http.RESTInterfaceEnabled", "--rest"),
          Map.entry("net.http.enabled", "--httpinterface"),
          Map.entry("net.compression.compressors", "--networkMessageCompressors"),
          Map.entry("net.ipv6", "--ipv6"),
          Map.entry("net.maxIncomingConnections", "--maxConns"),
          Map.entry("net.port", "--port"),
          Map.entry("net.serviceExecutor", "--serviceExecutor"),
          Map.entry("net.ssl.CAFile", "--sslCAFile"),
          Map.entry("net.ssl.PEMKeyFile", "--sslPEMKeyFile"),
          Map.entry("net.ssl.mode", "--sslMode"),
          Map.entry("net.tls.CAFile", "--tlsCAFile"),
          Map.entry("net.tls.certificateKeyFile", "--tlsCertificateKeyFile"),
          Map.entry("net.tls.mode", "--tlsMode"),
          Map.entry("operationProfiling.slowOpThresholdMs", "--slowms"),
          Map.entry("processManagement.fork", "--fork"),
          Map.entry("processManagement.pidFilePath", "--pidfilepath"),
          Map.entry("replication.oplogSizeMB", "--oplogSize"),
          Map.entry("storage.oplogMinRetentionHours", "--oplogMinRetentionHours"),
          Map.entry("replication.enableMajorityReadConcern", "--enableMajorityReadConcern"),
          Map.entry("replication.replSet", "--replSet"),
          Map.entry("replication.replSetName", "--replSet"),
          Map.entry("replication.secondaryIndexPrefetch", "--replIndexPrefetch"),
          Map.entry("security.clusterAuthMode", "--clusterAuthMode"),
          Map.entry("security.keyFile", "--keyFile"),
          Map.entry("sharding.configDB", "--configdb"),
          Map.entry("storage.dbPath", "--dbpath"),
          Map.entry("storage.directoryPerDB", "--directoryperdb"),
          Map.entry("storage.engine", "--storageEngine"),
          Map.entry("storage.indexBuildRetry", "--noIndexBuildRetry"),
          Map.entry("storage.journal.enabled", "--journal"),
          Map.entry("storage.mmapv1.nsSize", "--nssize"),
          Map.entry("storage.mmapv1.preallocDataFiles", "--noprealloc"),
          Map.entry("storage.mmapv1.quota.enforced", "--quota"),
          Map.entry("storage.mmapv1.quota.maxFilesPerDB", "--quotaFiles"),
          Map.entry("storage.mmapv1.smallFiles", "--smallfiles"),
          Map.entry("storage.nsSize", "--nssize"),
          Map.entry("storage.preallocDataFiles", "--noprealloc"),
          Map.entry("storage.repairPath", "--repairpath"),
          Map.entry("storage.smallFiles", "--smallfiles"),
          Map.entry("storage.wiredTiger.engineConfig.cacheSizeGB", "--wiredTigerCacheSizeGB"),
          Map.entry(
              "storage.wiredTiger.engineConfig.directoryForIndexes",
              "--wiredTigerDirectoryForIndexes"),
          Map.entry("systemLog.logAppend", "--logappend"),
          Map.entry("systemLog.path", "--logpath"),
          Map.entry("systemLog.quiet", "--quiet"),
          Map.entry("systemLog.timeStampFormat", "--timeStampFormat"));

  private static final String PARAMETERS = "setParameter.";

  /** More brackets, and a longer line, than any config file has: the parser is recursive. */
  private static final int MOST_BRACKETS = 1_000;

  private static final int LONGEST_LINE = 10_000;

  /** More entries, and deeper ones, than any config file has: an alias can contain itself. */
  private static final int MOST_ENTRIES = 2_000;

  private static final int DEEPEST = 12;

  private static final Pattern LINE = Pattern.compile("(\\w+)\\s*=\\s*(.*)");

  private ConfigFile() {}

  /** How the value of an entry is written. */
  public enum Shape {
    SCALAR,
    LIST,
    /** After the name of an option and an equals sign. */
    LINE
  }

  /**
   * An entry.
   *
   * @param value as it is written, because mongod ignores YAML's types; empty for null
   */
  public record Entry(Origin.ConfigFile origin, String value, Shape shape) {
    /** Its name after those of its sections, such as {@code net.tls.mode}. */
    public String name() {
      return String.join(".", origin.path());
    }

    public MongodOption option() {
      return shape == Shape.LINE
          ? new MongodOption("--" + name(), value.equals("true") ? "" : value, true, origin, 0)
          : ConfigFile.option(origin, value);
    }
  }

  /** The options in a file; empty if it is neither YAML nor such lines. */
  static Optional<List<MongodOption>> options(ContainerFiles.TextFile file) {
    return entries(file)
        .map(all ->
            all.stream()
                .filter(it -> it.shape() != Shape.LINE || !it.value().equals("false"))
                .map(Entry::option)
                .toList());
  }

  /**
   * The same as entries. Like mongod, this reads only the first document, and repeated sections.
   */
  static Optional<List<Entry>> entries(ContainerFiles.TextFile file) {
    if (isTooComplex(file)) {
      return Optional.empty();
    }
    try {
      Optional<Node> root = root(file);
      if (root.isEmpty() || root.get() instanceof MappingNode) {
        List<Entry> entries = new ArrayList<>();
        root.ifPresent(it -> read(it, List.of(), file, entries));
        return Optional.of(entries).filter(it -> it.size() < MOST_ENTRIES);
      }
    } catch (YamlEngineException e) {
      return lines(file);
    }
    return lines(file);
  }

  private static boolean isTooComplex(ContainerFiles.TextFile file) {
    return file.text().chars().filter(c -> c == '[' || c == '{').count() > MOST_BRACKETS
        || file.text().lines().anyMatch(line -> line.length() > LONGEST_LINE);
  }

  /** The line of a file at which mongod's parser stops; empty if it may read the file. */
  static Optional<Integer> syntaxError(ContainerFiles.TextFile file) {
    if (isTooComplex(file) || lines(file).isPresent()) {
      return Optional.empty();
    }
    try {
      List<String> lines = file.text().lines().map(ConfigFile::withoutComment).toList();
      Optional<Node> root = root(file);
      if (root.isPresent() && root.get() instanceof MappingNode sections) {
        // mongod merges all other repeated sections.
        return sections.getValue().stream()
            .map(NodeTuple::getKeyNode)
            .filter(it -> text(it).equals("setParameter"))
            .skip(1)
            .findFirst()
            .flatMap(Node::getStartMark)
            .map(it -> it.getLine() + 1);
      }
      return root.flatMap(_ ->
              lines.stream().filter(it -> !it.isEmpty() && !LINE.matcher(it).matches()).findFirst())
          .map(it -> lines.indexOf(it) + 1);
    } catch (ScannerException | ParserException | ComposerException e) {
      return e.getProblemMark().map(it -> it.getLine() + 1);
    } catch (YamlEngineException suchAsTooManyAliases) {
      return Optional.empty();
    }
  }

  /** mongod's parser takes a tab for a space, except where it indents an entry. */
  private static Optional<Node> root(ContainerFiles.TextFile file) {
    String text =
        file.text()
            .lines()
            .map(it -> it.matches(" *\\t\\s*[^#\\s].*") ? it : it.replace('\t', ' '))
            .collect(Collectors.joining("\n", "", "\n"));
    Iterator<Node> documents =
        new Compose(Yaml.settingsFor(text).build()).composeAllFromString(text).iterator();
    return documents.hasNext()
        ? Optional.of(documents.next())
            .filter(it -> !(it instanceof ScalarNode) || !text(it).isEmpty())
        : Optional.empty();
  }

  private static void read(
      Node node, List<String> path, ContainerFiles.TextFile file, List<Entry> entries) {
    if (node instanceof MappingNode section && path.size() < DEEPEST) {
      for (NodeTuple entry : section.getValue()) {
        if (entries.size() < MOST_ENTRIES) {
          List<String> below =
              Stream.concat(path.stream(), Stream.of(text(entry.getKeyNode()))).toList();
          read(entry.getValueNode(), below, file, entries);
        }
      }
      return;
    }
    Origin.ConfigFile origin = new Origin.ConfigFile(file.configMap(), file.key(), path);
    entries.add(
        node instanceof SequenceNode list
            ? new Entry(
                origin,
                list.getValue().stream().map(ConfigFile::text).toList().toString(),
                Shape.LIST)
            : new Entry(origin, text(node), Shape.SCALAR));
  }

  private static String text(Node node) {
    return node instanceof ScalarNode it && !(it.isPlain() && it.getValue().matches("~|null"))
        ? it.getValue()
        : "";
  }

  private static MongodOption option(Origin.ConfigFile origin, String value) {
    String entry = String.join(".", origin.path());
    if (entry.startsWith(PARAMETERS)) {
      return new MongodOption(
          "--setParameter", entry.substring(PARAMETERS.length()) + "=" + value, true, origin, 0);
    }
    String flag =
        switch (entry) {
          case "sharding.clusterRole" -> "--" + value;
          case "security.authorization" -> value.equals("enabled") ? "--auth" : "--noauth";
          case "security.transitionToAuth" -> value.equals("true") ? "--transitionToAuth" : entry;
          case "net.bindIpAll" -> value.equals("true") ? "--bind_ip_all" : entry;
          default -> FLAGS.getOrDefault(entry, entry);
        };
    return new MongodOption(flag, value, true, origin, 0);
  }

  private static Optional<List<Entry>> lines(ContainerFiles.TextFile file) {
    List<Entry> entries = new ArrayList<>();
    for (String line : file.text().lines().map(ConfigFile::withoutComment).toList()) {
      Matcher parts = LINE.matcher(line);
      if (parts.matches()) {
        Origin.ConfigFile origin =
            new Origin.ConfigFile(file.configMap(), file.key(), List.of(parts.group(1)));
        entries.add(new Entry(origin, parts.group(2), Shape.LINE));
      } else if (!line.isEmpty()) {
        return Optional.empty();
      }
    }
    return Optional.of(entries);
  }

  private static String withoutComment(String line) {
    return line.split("#", -1)[0].strip();
  }
}
