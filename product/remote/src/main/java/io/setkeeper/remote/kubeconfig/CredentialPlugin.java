package io.setkeeper.remote.kubeconfig;

import io.fabric8.kubernetes.api.model.ExecConfig;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.Refusal;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A program that returns the user's credential ({@code exec} in a kubeconfig). It has the user's
 * terminal, if there is one, and its messages go to the standard error.
 */
record CredentialPlugin(ExecConfig exec, KubeconfigContext context, Environment environment) {
  private static final String INPUT = "KUBERNETES_EXEC_INFO";

  /**
   * Runs the program.
   *
   * @throws Refusal if it is not installed, needs a terminal that is not there, or fails
   */
  PluginCredential run() {
    String mode = Optional.ofNullable(exec.getInteractiveMode()).orElse("IfAvailable");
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
    Stream.ofNullable(exec.getEnv())
        .flatMap(List::stream)
        .forEach(variable -> builder.environment().put(variable.getName(), variable.getValue()));
    boolean cluster = Boolean.TRUE.equals(exec.getProvideClusterInfo());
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
    String program = Optional.ofNullable(exec.getCommand()).orElse("");
    List<String> command = new ArrayList<>();
    command.add(
        program.contains(File.separator)
            ? KubeconfigContext.path(context.user(), program).map(Path::toString).orElse(program)
            : program);
    Stream.ofNullable(exec.getArgs()).forEach(command::addAll);
    return command;
  }

  private String apiVersion() {
    return Optional.ofNullable(exec.getApiVersion()).orElse("");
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
    return KubeconfigContext.text(exec.getInstallHint())
        .map(hint -> hint.strip().replaceAll("[\\p{Cntrl}&&[^\n\t]]", ""))
        .orElse("Install it, or correct the path in " + context.user().file());
  }

  private String test() {
    return "Test it: kubectl --context %s get pods".formatted(context.name());
  }

  private Refusal refusal(String what, String remedy) {
    return new Refusal(
        "The credential plugin '%s' of user '%s' %s"
            .formatted(exec.getCommand(), context.userName(), what),
        remedy);
  }
}
