package io.setkeeper.operations.tls;

import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.template.Mongod;
import io.setkeeper.manifests.template.MongodOption;
import io.setkeeper.manifests.template.Origin;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The words of mongod's command line, with other options for TLS.
 *
 * @param command those in the container's {@code command}
 * @param args those in its {@code args}
 */
record MongodWords(List<String> command, List<String> args) {
  private static final Set<String> MODE =
      Set.of("--tlsMode", "--sslMode", "--tlsOnNormalPorts", "--sslOnNormalPorts");

  private static final Set<String> FILES =
      Set.of("--tlsCertificateKeyFile", "--sslPEMKeyFile", "--tlsCAFile", "--sslCAFile");

  /** The chart writes the options for TLS after the last of these. */
  private static final Set<String> BEFORE = Set.of("--bind_ip", "--bind_ip_all", "--keyFile");

  static MongodWords of(Mongod mongod) {
    return new MongodWords(
        Fields.texts(mongod.container().tree(), "command"),
        Fields.texts(mongod.container().tree(), "args"));
  }

  /**
   * The words with another mode. They stay where they are, or else are where the chart has them.
   *
   * @param options more options for TLS. Files replace the present ones, and the others stay.
   *     mongod refuses them without TLS, so that none is left then
   */
  MongodWords with(Mongod mongod, TlsMode mode, List<String> options) {
    boolean hasFiles = options.stream().anyMatch(FILES::contains);
    BitSet dropped = new BitSet();
    int after = 0;
    for (MongodOption option : mongod.options()) {
      if (option.origin() instanceof Origin.Item(String list, int index)) {
        int first = list.equals("command") ? index : command.size() + index;
        int end = first + option.words();
        if (isReplaced(option.flag(), mode, hasFiles)) {
          dropped.set(first, end);
        } else if (BEFORE.contains(option.flag())) {
          after = Math.max(after, end);
        }
      }
    }
    List<String> all = Stream.concat(command.stream(), args.stream()).toList();
    int at = dropped.isEmpty() ? (after == 0 ? all.size() : after) : dropped.nextSetBit(0);
    boolean isInCommand = dropped.isEmpty() ? at <= command.size() : at < command.size();
    List<String> first = kept(all, dropped, 0, Math.min(at, command.size()));
    List<String> second = kept(all, dropped, command.size(), Math.max(at, command.size()));
    List<String> added = mode == TlsMode.DISABLED ? List.of() : words(mode, options);
    (isInCommand && !command.isEmpty() ? first : second).addAll(added);
    first.addAll(kept(all, dropped, Math.min(at, command.size()), command.size()));
    second.addAll(kept(all, dropped, Math.max(at, command.size()), all.size()));
    return new MongodWords(List.copyOf(first), List.copyOf(second));
  }

  private static List<String> words(TlsMode mode, List<String> options) {
    return Stream.concat(Stream.of("--tlsMode", mode.toString()), options.stream()).toList();
  }

  private static List<String> kept(List<String> all, BitSet dropped, int from, int to) {
    List<String> kept = new ArrayList<>();
    for (int i = from; i < to; i++) {
      if (!dropped.get(i)) {
        kept.add(all.get(i));
      }
    }
    return kept;
  }

  private static boolean isReplaced(String flag, TlsMode mode, boolean files) {
    boolean isOfTls = flag.startsWith("--tls") || flag.startsWith("--ssl");
    return MODE.contains(flag)
        || (files && FILES.contains(flag))
        || (isOfTls && mode == TlsMode.DISABLED);
  }
}
