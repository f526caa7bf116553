package io.setkeeper.remote.kubeconfig;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * A program that returns the user's credential ({@code exec} in a kubeconfig). It has the user's
 * terminal, if there is one, and its messages go to the standard error.
 */
record CredentialPlugin(Section exec, KubeconfigContext context, Environment environment) {
  private static final String INPUT = "KUBERNETES_EXEC_INFO";

  /**
   * Runs the program.
   *
   * @throws CommandException if it is not installed, needs a terminal that is not there, or fails
   */
  PluginCredential run() {
    String mode = exec.text("interactiveMode").orElse("IfAvailable");
    boolean terminal = !mode.equals("Never") && hasTerminal();
    if (mode.equals("Always") && !terminal) {
      throw refusal("needs a terminal to ask you", "Run this command at a terminal, not in a pipe");
    }
    try {
      return PluginCredential.parse(output(terminal), apiVersion());
    } catch (IllegalArgumentException e) {
      throw refusal("returned no credential: " + e.getMessage(), test());
    }
  }

  private String output(boolean terminal) {
    ProcessBuilder builder =
        new ProcessBuilder(command()).redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.redirectInput(
        terminal
            ? ProcessBuilder.Redirect.INHERIT
            : ProcessBuilder.Redirect.from(new File("/dev/null")));
    for (Section variable : exec.list("env")) {
      String value = variable.text("value").orElse("");
      variable.text("name").ifPresent(name -> builder.environment().put(name, value));
    }
    boolean cluster = exec.flag("provideClusterInfo");
    builder
        .environment()
        .put(INPUT, PluginInput.of(apiVersion(), terminal, cluster, context, environment));
    try {
      Process process = builder.start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      int code = process.waitFor();
      if (code != 0) {
        throw refusal("failed with exit code " + code, test());
      }
      return output;
    } catch (IOException e) {
      throw refusal("can't be started: " + e.getMessage(), installHint());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw refusal("was interrupted", test());
    }
  }

  /** The command line. A relative path starts from the kubeconfig; a name is found on the PATH. */
  private List<String> command() {
    String program = exec.text("command").orElse("");
    List<String> command = new ArrayList<>();
    command.add(
        program.contains(File.separator)
            ? exec.path("command").map(Path::toString).orElse(program)
            : program);
    command.addAll(exec.texts("args"));
    return command;
  }

  private String apiVersion() {
    return exec.text("apiVersion").orElse("");
  }

  /** Whether the standard input is a terminal. Java reports that only if the output is one too. */
  private static boolean hasTerminal() {
    try {
      return new ProcessBuilder("sh", "-c", "test -t 0")
              .redirectInput(ProcessBuilder.Redirect.INHERIT)
              .start()
              .waitFor()
          == 0;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** The kubeconfig's hint, without characters that could control the terminal. */
  private String installHint() {
    return exec.text("installHint")
        .map(hint -> hint.strip().replaceAll("[\\p{Cntrl}&&[^\n\t]]", ""))
        .orElse("Install it, or correct the path in " + context.user().file());
  }

  private String test() {
    return "Test it: kubectl --context %s get pods".formatted(context.name());
  }

  private CommandException refusal(String what, String remedy) {
    return new CommandException(
        "The credential plugin '%s' of user '%s' %s"
            .formatted(exec.text("command").orElse(""), context.userName(), what),
        remedy);
  }

  /** The text of the variable {@code KUBERNETES_EXEC_INFO}, which tells a plugin what it is for. */
  private static final class PluginInput {
    /** The cluster's extension with settings for plugins. */
    private static final String SETTINGS = "client.authentication.k8s.io/exec";

    private PluginInput() {}

    /**
     * The text.
     *
     * @param interactive whether the plugin has a terminal to ask the user
     * @param cluster whether the plugin wants to know the cluster
     */
    static String of(
        String apiVersion,
        boolean interactive,
        boolean cluster,
        KubeconfigContext context,
        Environment environment) {
      ObjectNode root = Json.object().put("kind", "ExecCredential").put("apiVersion", apiVersion);
      ObjectNode spec = root.putObject("spec").put("interactive", interactive);
      if (cluster) {
        spec.set("cluster", cluster(context, environment));
      }
      return root.toString();
    }

    private static ObjectNode cluster(KubeconfigContext context, Environment environment) {
      Section entry = context.cluster();
      ObjectNode cluster = Json.object().put("server", context.server().toString());
      context.tlsServerName().ifPresent(name -> cluster.put("tls-server-name", name));
      if (context.isInsecure()) {
        cluster.put("insecure-skip-tls-verify", true);
      }
      authority(context).ifPresent(data -> cluster.put("certificate-authority-data", data));
      entry
          .text("proxy-url")
          .or(() -> context.proxy(environment).map(Object::toString))
          .ifPresent(url -> cluster.put("proxy-url", url));
      entry
          .named("extensions", SETTINGS)
          .flatMap(named -> named.section("extension"))
          .ifPresent(settings -> cluster.set("config", settings.tree()));
      return cluster;
    }

    /** The CA certificate in base64, whether it is in the kubeconfig or in a file of its own. */
    private static Optional<String> authority(KubeconfigContext context) {
      Section entry = context.cluster();
      return entry
          .text("certificate-authority-data")
          .or(() ->
              entry
                  .path("certificate-authority")
                  .map(file -> {
                    try {
                      return Base64.getEncoder().encodeToString(Files.readAllBytes(file));
                    } catch (IOException e) {
                      throw new CommandException(
                          "The CA certificate %s can't be read".formatted(file),
                          "Correct certificate-authority in " + context.cluster().file());
                    }
                  }));
    }
  }
}
