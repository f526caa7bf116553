package io.setkeeper.web;

import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.KubeContext;
import io.setkeeper.remote.cluster.KubeSession;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.status.overview.Overview;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A place whose sets the web UI shows. Its client is opened by the first use, and again after the
 * API server has failed: the sandbox may have been started again, or the user may have logged in
 * again.
 */
public final class Site implements AutoCloseable {
  /**
   * What the user has given.
   *
   * @param namespace the only one to list; empty for all
   * @param permissions the permissions to read a set, for the remedy if one is missing
   */
  public record Settings(MongodAccess access, Optional<String> namespace, String permissions) {
    private Overview at(Kube kube, RuntimeTarget runtime) {
      return new Overview(kube, runtime, access, permissions, Overview.LIMIT);
    }
  }

  private final String name;
  private final Settings settings;
  private final Supplier<Overview> connect;
  private final AtomicReference<@Nullable Overview> open = new AtomicReference<>();

  private Site(String name, Settings settings, Supplier<Overview> connect) {
    this.name = name;
    this.settings = settings;
    this.connect = connect;
  }

  /** A site whose client the caller opens. */
  public static Site of(
      String name, RuntimeTarget runtime, Supplier<Kube> open, Settings settings) {
    return new Site(name, settings, () -> settings.at(open.get(), runtime));
  }

  public static Site ofContext(
      Optional<Path> kubeconfig, String name, Environment environment, Settings settings) {
    return new Site(
        name,
        settings,
        () -> {
          KubeContext context = KubeContext.read(kubeconfig, Optional.of(name), environment);
          KubeSession session = KubeSession.open(context, context.namespace());
          return settings.at(session.kube(), session.runtime());
        });
  }

  String name() {
    return name;
  }

  Optional<String> namespace() {
    return settings.namespace();
  }

  /**
   * Does work with the client, and turns an error of the API server into a {@link
   * CommandException}.
   */
  public <T> T with(Function<Overview, T> work) {
    Overview at = connection();
    try {
      return work.apply(at);
    } catch (ApiException e) {
      boolean isBroken = e.isUnanswered() || e.code() == HttpURLConnection.HTTP_UNAUTHORIZED;
      if (isBroken && open.compareAndSet(at, null)) {
        at.kube().close();
      }
      throw at.runtime().refusal(e, settings.permissions());
    }
  }

  private synchronized Overview connection() {
    Overview at = open.get();
    if (at == null) {
      at = connect.get();
      open.set(at);
    }
    return at;
  }

  @Override
  public void close() {
    Optional.ofNullable(open.getAndSet(null)).ifPresent(at -> at.kube().close());
  }

  /**
   * The pauses between the readings of a site.
   *
   * @param list for its StatefulSets
   * @param row for each set in the list
   * @param detail for a set that is open
   */
  record Pace(Duration list, Duration row, Duration detail) {
    static final Pace SANDBOX =
        new Pace(Duration.ofSeconds(1), Duration.ofSeconds(2), Duration.ofMillis(300));
    static final Pace CLUSTER =
        new Pace(Duration.ofSeconds(5), Duration.ofSeconds(15), Duration.ofSeconds(2));

    /** How long the connections to a set stay open after the last look. */
    static final Duration IDLE = Duration.ofSeconds(20);

    static final Duration LONGEST_ANALYSIS = Duration.ofMinutes(2);
  }
}
