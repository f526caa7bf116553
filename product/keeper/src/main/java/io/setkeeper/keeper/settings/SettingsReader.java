package io.setkeeper.keeper.settings;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.keeper.settings.SidecarSettings.LogSettings;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.settings.AccessSettings;
import io.setkeeper.mongodb.settings.CheckedEnvironment;
import io.setkeeper.mongodb.settings.UnusableSettings;
import io.setkeeper.mongodb.settings.Variable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The reader of the settings. It reads the environment once. {@link Variables} has the table. */
public final class SettingsReader {
  private static final String NOWHERE = "";

  private final CheckedEnvironment environment;
  private final List<String> notes = new ArrayList<>();

  private SettingsReader(CheckedEnvironment environment) {
    this.environment = environment;
  }

  /**
   * Reads the settings.
   *
   * @throws UnusableSettings if there are faults; the message names all of them
   */
  public static SidecarSettings read(Map<String, String> variables) throws UnusableSettings {
    CheckedEnvironment environment = new CheckedEnvironment(variables);
    SidecarSettings settings = new SettingsReader(environment).read();
    if (!environment.faults().isEmpty()) {
      throw new UnusableSettings(environment.faults());
    }
    return settings;
  }

  /**
   * Reads all variables. An invalid one is replaced with a placeholder that nobody sees, because
   * {@link #read(Map)} throws then.
   */
  private SidecarSettings read() {
    Path serviceAccount = value(Variables.SERVICE_ACCOUNT);
    String namespace = namespace(serviceAccount);
    Map<String, String> labels = environment.required(Variables.POD_LABELS).orElse(Map.of());
    String pod = environment.required(Variables.POD).orElse(NOWHERE);
    String api = environment.required(Variables.API_HOST).orElse(NOWHERE);
    int port = port();
    ignoreUnhealthySeconds();
    MongodAccess access = AccessSettings.read(environment, notes);
    return new SidecarSettings(
        pod,
        namespace,
        labels,
        service(),
        value(Variables.DOMAIN),
        port,
        new HostPort(value(Variables.MONGOD_HOST), port),
        access,
        value(Variables.LONGEST_WAIT),
        value(Variables.CONFIG_SERVER),
        new HostPort(api.isEmpty() ? "nowhere" : api, value(Variables.API_PORT)),
        serviceAccount,
        value(Variables.RESTART_DIRECTORY),
        http(),
        value(Variables.STUCK),
        new LogSettings(value(Variables.LOG_FORMAT).equals("json"), value(Variables.LOG_LEVEL)),
        notes);
  }

  /** The value of a variable that has a default. The default also replaces an invalid value. */
  private <T> T value(Variable<T> variable) {
    return environment.read(variable).or(variable::otherwise).orElseThrow();
  }

  /** The namespace of this pod. Pods of another namespace belong to another set. */
  private String namespace(Path serviceAccount) {
    Path file = serviceAccount.resolve("namespace");
    String podNamespace;
    try {
      podNamespace = Files.readString(file).strip();
    } catch (IOException e) {
      environment.fault(
          "%s can't be read: give the pod a service account, with automountServiceAccountToken"
              .formatted(file));
      return "";
    }
    Optional<String> configured = environment.read(Variables.NAMESPACE);
    if (configured.isPresent() && !configured.get().equals(podNamespace)) {
      environment.fault(
          "KUBE_NAMESPACE is '%s', but this pod is in '%s': a set's pods are all in one namespace;"
                  .formatted(configured.get(), podNamespace)
              + " leave it unset");
    }
    if (configured.isEmpty()) {
      notes.add("KUBE_NAMESPACE is not set: using the namespace of this pod, " + podNamespace);
    }
    return podNamespace;
  }

  /**
   * The governing Service. Without this setting, the old sidecar names members by pod IP. Setkeeper
   * never does, because only host names last.
   */
  private Optional<String> service() {
    Optional<String> service = environment.read(Variables.SERVICE);
    if (service.isEmpty()) {
      notes.add(
          "KUBERNETES_MONGO_SERVICE_NAME is not set: members are named by the StatefulSet's"
              + " serviceName, never by pod IP");
    }
    return service;
  }

  /**
   * The port of every mongod. In a namespace with a Service named mongo, Kubernetes itself sets
   * {@code MONGO_PORT=tcp://…} in every container. That value is ignored.
   */
  private int port() {
    if (environment.text(Variables.MONGO_PORT).filter(t -> t.startsWith("tcp://")).isPresent()) {
      notes.add(
          "MONGO_PORT is a Service link from Kubernetes, not a port: using "
              + HostPort.DEFAULT_PORT);
      return HostPort.DEFAULT_PORT;
    }
    return value(Variables.MONGO_PORT);
  }

  private void ignoreUnhealthySeconds() {
    if (environment.read(Variables.UNHEALTHY).isPresent()) {
      notes.add(Variables.UNHEALTHY.name() + " has no effect: an unhealthy member stays a member");
    }
  }

  /**
   * The address to listen on. In the sandbox, pods share a machine, so each sidecar listens on the
   * address of its mongod.
   */
  private Optional<HostPort> http() {
    int port = value(Variables.HTTP_PORT);
    String host =
        environment
            .read(Variables.HTTP_HOST)
            .or(() -> environment.text(Variables.MONGOD_HOST))
            .orElse("0.0.0.0");
    return port == 0 ? Optional.empty() : Optional.of(new HostPort(host, port));
  }
}
