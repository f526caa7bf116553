package io.setkeeper.keeper;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.keeper.hook.HelmHook;
import io.setkeeper.keeper.log.LineLogging;
import io.setkeeper.keeper.log.LogContext;
import io.setkeeper.keeper.settings.SettingsReader;
import io.setkeeper.keeper.settings.SidecarSettings;
import io.setkeeper.kubernetes.InCluster;
import io.setkeeper.mongodb.settings.UnusableSettings;
import io.setkeeper.mongodb.tls.CipherSuites;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * The entry point of the sidecar. It reads the settings and runs until the process is asked to
 * stop.
 */
public final class Main {
  private static final int OWN_FAULT = 1;
  private static final int UNUSABLE = 2;

  private Main() {}

  /** All settings come from the environment. Only the chart's hooks have arguments. */
  public static void main(String[] arguments) {
    CipherSuites.preferChaCha20();
    if (HelmHook.isMeant(List.of(arguments))) {
      LineLogging.configure("warn", false);
      System.exit(HelmHook.run(List.of(arguments), System.getenv()));
    }
    Shutdown shutdown = Shutdown.install();
    shutdown.exit(run(System.getenv(), System.err::println, shutdown));
  }

  /**
   * Runs a sidecar until its shutdown, and returns its exit code.
   *
   * @param errors receives what is wrong with the settings
   */
  static int run(Map<String, String> environment, Consumer<String> errors, Shutdown shutdown) {
    SidecarSettings settings;
    try {
      settings = SettingsReader.read(environment);
    } catch (UnusableSettings e) {
      errors.accept(String.valueOf(e.getMessage()));
      return UNUSABLE;
    }
    LineLogging.configure(settings.log().level(), settings.log().json());
    LogContext.of(settings.pod());
    try (KubernetesClient client =
        InCluster.client(settings.serviceAccount(), settings.api().host(), settings.api().port())) {
      return new Sidecar(settings, client, shutdown).run();
    } catch (RuntimeException e) {
      LoggerFactory.getLogger(Main.class).error("Unexpected error in the sidecar", e);
      return OWN_FAULT;
    }
  }
}
