package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Spelling;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.SidecarContract;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The check for variables of the sidecar that look like its settings, and have no effect. */
final class VariableCheck implements Check {
  /** The variables that begin with {@code MONGO_INITDB_} are for mongod's image. */
  private static final Pattern LIKE_OURS =
      Pattern.compile("(?i)(?!MONGO_INITDB_)(MONGO|MONGODB|SETKEEPER|SIDECAR)_.*");

  private static final int MOST_TYPOS = 2;

  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    return set.keeper().stream()
        .flatMap(sidecar -> unread(sidecar).map(name -> finding(set, sidecar, name)));
  }

  private static Stream<String> unread(Container sidecar) {
    String whole = sidecar.tree().toString();
    return Fields.objects(sidecar.tree(), "env").stream()
        .map(entry -> Json.text(entry, "name"))
        .filter(name -> !SidecarContract.VARIABLES.contains(name))
        .filter(name -> !whole.contains("$(" + name + ")"))
        .filter(name ->
            LIKE_OURS.matcher(name).matches()
                || (name.startsWith("KUBE") && meant(name).isPresent()));
  }

  /** The closest variable that differs by a few letters, or by its last words. */
  private static Optional<String> meant(String name) {
    String typed = name.toUpperCase(Locale.ROOT);
    return SidecarContract.VARIABLES.stream()
        .filter(known ->
            Spelling.distance(typed, known) <= MOST_TYPOS
                || typed.startsWith(known + "_")
                || known.startsWith(typed + "_"))
        .min(Comparator.comparingInt(known -> Spelling.distance(typed, known)));
  }

  private static Diagnostic finding(DeclaredSet set, Container sidecar, String name) {
    return CheckCode.UNKNOWN_VARIABLE.warning(
        set.item(),
        "container %s has the variable %s, which Setkeeper's sidecar does not read"
            .formatted(sidecar.name(), name),
        name.startsWith("SETKEEPER_BACKUP_")
            ? "Move it to the container that makes the backups"
            : meant(name)
                .map("If you mean %s, rename it. Otherwise remove it"::formatted)
                .orElse("Remove it. docs/reference/sidecar.md lists the sidecar's variables"));
  }
}
