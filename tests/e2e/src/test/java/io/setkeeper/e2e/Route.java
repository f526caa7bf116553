package io.setkeeper.e2e;

import io.setkeeper.testkit.CounterMain;
import io.setkeeper.testkit.TransferMain;
import io.setkeeper.testkit.Writer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The way of a client's process to a set.
 *
 * @param launcher the words before {@code java} on the client's command line
 * @param options the options of the client's JVM
 * @param proxies the {@code ./setkeeper connect} that was started for the client
 */
record Route(String uri, List<String> launcher, List<String> options, Optional<Process> proxies) {
  /**
   * Returns the usual way: inside e2e/cluster, at a sandbox's own proxies, or else through {@code
   * connect}.
   */
  static Route to(TestSet set) {
    if (set.target().node().isPresent()) {
      return inside(set);
    }
    return set.target().sandbox().isPresent()
        ? new Route(
            withLogin(set, Setkeeper.direct(set).ok("uri")), List.of(), List.of(), Optional.empty())
        : throughConnect(set);
  }

  /**
   * Returns the way of a pod, which finds the members by their own names. Three are enough to find
   * the others.
   */
  static Route inside(TestSet set) {
    List<String> hosts =
        Stream.of(0, 1, 2)
            .map(
                i ->
                    "%s-%d.%s.%s.svc.cluster.local:27017"
                        .formatted(set.name(), i, set.name(), set.namespace()))
            .toList();
    return inside(set, "mongodb://%s/?replicaSet=rs0".formatted(String.join(",", hosts)));
  }

  private static Route inside(TestSet set, String uri) {
    return new Route(
        withLogin(set, uri),
        set.target().node().map(node -> node.inside(List.of())).orElseGet(List::of),
        set.target().sandbox().stream()
            .map(state -> "-Djdk.net.hosts.file=" + state.resolve("hosts"))
            .toList(),
        Optional.empty());
  }

  /** Returns the way of a pod to the routers of the set's sharded cluster. */
  static Route toRouters(TestSet set) {
    return inside(set, Setkeeper.of(set).ok("uri"));
  }

  /** Starts {@code connect}, as on a user's laptop. */
  static Route throughConnect(TestSet set) {
    try {
      Connected connected = Connected.open(set);
      return new Route(
          withLogin(set, connected.uri()), List.of(), List.of(), Optional.of(connected.process()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the same for a client that tells the members its name. */
  Route named(String application) {
    return new Route(uri + "&appName=" + application, launcher, options, proxies);
  }

  /**
   * Returns the same with TLS.
   *
   * @param stores the options that give the JVM its certificates
   */
  Route withTls(List<String> stores) {
    return new Route(
        uri + "&tls=true",
        launcher,
        Stream.concat(options.stream(), stores.stream()).toList(),
        proxies);
  }

  /** Starts a client that writes on this route, and waits until it writes. */
  Writer startWriter(String collection) {
    return start(Writer.command(options, uri, collection, Duration.ofMillis(100)));
  }

  /** The same for a client that notices a write that is applied twice. */
  Writer startCounters(String collection) {
    return start(
        Writer.command(CounterMain.class, options, uri, collection, Duration.ofMillis(10)));
  }

  /** The same for a client that moves money in the bank. */
  Writer startTransfers(String writer) {
    return start(Writer.command(TransferMain.class, options, uri, writer, Duration.ofMillis(200)));
  }

  /** Returns the same with a login, {@code USER:PASSWORD}. */
  Route as(String login) {
    return new Route(uri.replace("://", "://" + login + "@"), launcher, options, proxies);
  }

  private Writer start(List<String> client) {
    List<String> command = new ArrayList<>(launcher);
    command.addAll(client);
    return Writer.start(
        new ProcessBuilder(command), TestSet.TIMEOUT, () -> proxies.ifPresent(Process::destroy));
  }

  private static String withLogin(TestSet set, String uri) {
    return set.login().isEmpty() ? uri : uri.replace("://", "://" + set.login() + "@");
  }
}
