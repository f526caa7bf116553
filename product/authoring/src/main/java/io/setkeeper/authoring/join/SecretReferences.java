package io.setkeeper.authoring.join;

import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.text.Encoding;
import io.setkeeper.manifests.users.KeyText;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The reader of values that should not be on a command line. A reference is a file, {@code
 * env:VARIABLE} or {@code [NAMESPACE/]secret/NAME/KEY}.
 *
 * @param namespace that of a Secret which names none
 */
record SecretReferences(Environment environment, Optional<Kube> kube, String namespace) {
  private static final Pattern SECRET =
      Pattern.compile("(?:([-a-z0-9]+)/)?secret/([a-z0-9][-a-z0-9.]*)/([-\\w.]+)");
  private static final String VARIABLE = "env:";
  private static final int MOST_BYTES = 1 << 20;

  /**
   * Reads a value, without its final line break.
   *
   * @throws CommandException if it is missing or empty
   */
  String read(String option, String reference) {
    Matcher secret = SECRET.matcher(reference);
    String value;
    if (reference.startsWith(VARIABLE)) {
      value = environment.get(reference.substring(VARIABLE.length())).orElse("");
    } else if (secret.matches()) {
      value =
          entry(
              option,
              Objects.requireNonNullElse(secret.group(1), namespace),
              secret.group(2),
              secret.group(3));
    } else {
      value = file(option, reference);
    }
    if (value.isBlank()) {
      throw new CommandException(
          "%s: %s is empty or not set".formatted(option, reference), "Give it a value");
    }
    return value.replaceFirst("[\\r\\n]+\\z", "");
  }

  private String entry(String option, String in, String name, String key) {
    Kube api =
        kube.orElseThrow(() ->
            new CommandException(
                option + " names a Secret, but no Kubernetes cluster is named",
                "Add --context CONTEXT"));
    return api.find(Ref.to(Kind.SECRET, in, name))
        .flatMap(it -> KeyText.in(it, key))
        .orElseThrow(() ->
            new CommandException(
                "%s: namespace %s has no Secret %s with the key %s"
                    .formatted(option, in, name, key),
                "Check the names: kubectl describe secret %s -n %s".formatted(name, in)));
  }

  /** The message omits the reference, because it may be the password itself. */
  private static String file(String option, String name) {
    try (var in = Files.newInputStream(Path.of(name))) {
      return Encoding.text(in.readNBytes(MOST_BYTES)).orElseThrow(IOException::new);
    } catch (IOException | InvalidPathException e) {
      throw new CommandException(
          option + " names no readable text file",
          "Specify a file, env:VARIABLE or [NAMESPACE/]secret/NAME/KEY");
    }
  }
}
