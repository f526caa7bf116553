package io.setkeeper.rehearsal;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.KubeSession;
import io.setkeeper.restore.state.Invocation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The removal of an unfinished rehearsal, or of a kept copy. It needs neither the original nor the
 * repository.
 *
 * @param sourceNamespace that of the original, if the user's options decide it
 * @param name that of the original, if the user gives it
 * @param isConfirmed whether to remove a copy that applications may depend on
 */
public record RehearsalAbort(
    KubeSession at,
    Optional<String> into,
    Optional<String> sourceNamespace,
    Optional<String> name,
    boolean isConfirmed,
    boolean isDryRun) {
  /** Removes it, and returns what the user should know. */
  public List<String> run(Invocation by, Duration timeout) throws InterruptedException {
    RehearsalState state = select();
    CopyPlace place = state.place();
    boolean keepsSecrets = state.is(RehearsalState.Flag.OPENED) && !isConfirmed;
    String confirmed = place.abortCommand(at.runtime()) + " --yes";
    if (keepsSecrets && !state.isUnfinished()) {
      throw new CommandException(
          "Applications may depend on the kept copy in namespace " + place.namespace(),
          "To delete it with its data and its Secrets: " + confirmed);
    }
    state.checkFree(by);
    CopyRemoval removal = new CopyRemoval(at.kube(), place, state.statefulSets());
    try {
      removal.check();
    } catch (CommandException notOurs) {
      if (!isConfirmed || isDryRun) {
        throw new CommandException(
            notOurs.what(), "To forget the rehearsal, and leave its objects: " + confirmed);
      }
      state.set(RehearsalState.Flag.TEMPORARY_NAMESPACE, false).takeOver(by);
      removal.release();
      CopyRemoval.forget(at.kube(), state);
      return List.of(
          notOurs.what(),
          "The rehearsal is forgotten. Its objects stay, with the label %s=%s"
              .formatted(Labels.REHEARSAL, place.id()));
    }
    String copy = "the copy of %s in namespace %s".formatted(place.source(), place.namespace());
    if (isDryRun) {
      return List.of("1. Delete %s, with its PVCs".formatted(copy));
    }
    // If this command is killed, the next rehearsal begins again.
    state.set(RehearsalState.Flag.FINISHED, true).takeOver(by);
    List<String> lines = new ArrayList<>(List.of("Removed " + copy));
    List<String> retained = removal.run(keepsSecrets, timeout);
    if (!retained.isEmpty()) {
      lines.add("Warning: " + CopyRemoval.aboutRetained(retained));
    }
    if (keepsSecrets) {

      lines.add("Its Secrets stay for the next refresh. To delete them too: " + confirmed);
    } else {
      CopyRemoval.forget(at.kube(), state);
    }
    return List.copyOf(lines);
  }

  /** Without {@code --into}, only the copies count that were made without it. */
  private RehearsalState select() {
    List<RehearsalState> all =
        into.isPresent()
            ? RehearsalState.in(at.kube(), into.get())
            : Kube.ifAllowed(() -> RehearsalState.in(at.kube(), ""))
                .orElseThrow(() ->
                    new CommandException(
                        "You may not search all namespaces for the copy",
                        "Name its namespace: --into NAMESPACE"));
    List<RehearsalState> meant =
        all.stream()
            .filter(it -> sourceNamespace.map(it.place().sourceNamespace()::equals).orElse(true))
            .filter(it -> name.map(it.place().name()::equals).orElse(true))
            .toList();
    List<RehearsalState> chosen =
        meant.stream().filter(it -> into.isPresent() || !it.command().contains("--into")).toList();
    if (chosen.size() == 1) {
      return chosen.getFirst();
    }
    if (meant.isEmpty()) {
      throw new CommandException(
          "There is no such rehearsal" + into.map(" in namespace "::concat).orElse(""),
          "A finished one has removed its copy, unless it was run with --keep");
    }
    throw new CommandException(
        "It is not clear which copy you mean",
        meant.stream()
            .map(it -> "\n  " + it.place().abortCommand(at.runtime()))
            .collect(Collectors.joining("", "Choose one:", "")));
  }
}
