package io.setkeeper.restore;

import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.restore.common.RestoringContainer;
import io.setkeeper.restore.common.RestoringPod;
import io.setkeeper.restore.newset.StartedRestore;
import io.setkeeper.restore.state.RestoreState;
import io.setkeeper.restore.state.RestoreStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A restore of any mode as {@code status} and the web UI show it. The Kubernetes cluster does not
 * show whether a command still follows it.
 *
 * @param progress a line for its stage, and one for each pod that restores data
 * @param resume the command that resumes it
 * @param abort the command that removes it, or that undoes a switch; empty if there is none
 */
public record UnfinishedRestore(
    RestoreState state, List<String> progress, String resume, Optional<String> abort) {
  private static final String STAGE = "stage";

  /** The detail with the arguments that replace {@code --abort}; blank if there is no way back. */
  private static final String UNDO = "undo";

  /** Reads the restores of which a deployment is the original or the result. */
  public static List<UnfinishedRestore> of(MongoDeployment deployment) {

    RuntimeTarget runtime = deployment.runtime();
    return new RestoreStore(deployment.kube())
        .of(deployment).stream()
            .map(it ->
                new UnfinishedRestore(
                    it,
                    progress(new StartedRestore(deployment.kube(), it), it.wording(runtime)),
                    "setkeeper " + it.resumeCommand() + runtime.options(it.sourceNamespace()),
                    abortCommand(it)
                        .map(
                            words -> "setkeeper " + words + runtime.options(it.sourceNamespace()))))
            .toList();
  }

  private static Optional<String> abortCommand(RestoreState state) {
    return state.detail(UNDO).isEmpty()
        ? Optional.of(state.abortCommand())
        : state
            .detail(UNDO)
            .filter(it -> it.matches("[a-z -]+"))
            .map(it -> it + " " + ShellWord.of(state.source()));
  }

  private static List<String> progress(StartedRestore restore, Wording words) {
    RestoreState state = restore.state();
    List<String> lines = new ArrayList<>(state.detail(STAGE).stream().toList());
    try {
      Map<String, JsonNode> pods = new TreeMap<>();
      Stream.concat(
              state.names(RestoreState.PODS).stream(),
              state.objects(Kind.POD).stream().map(Ref::name))
          .forEach(name ->
              restore.kube().find(restore.ref(Kind.POD, name)).ifPresent(it -> pods.put(name, it)));
      restore.pods().stream()
          .filter(it -> new RestoringPod(it).isRunning())
          .forEach(it -> pods.put(Json.name(it), it));
      pods.forEach(
          (name, pod) -> lines.add(name + ": " + progress(restore, new RestoringPod(pod), words)));
    } catch (ApiException e) {
      lines.add("Its pods can't be read: " + e.getMessage());
    }
    return lines.isEmpty() ? List.of("It has no pod") : lines;
  }

  private static String progress(StartedRestore restore, RestoringPod pod, Wording words) {
    if (pod.isRunning()) {
      return lastLine(restore, Json.name(pod.pod())).orElseGet(() -> words.of(pod.stage()));
    }
    return switch (pod.result()) {
      case StepResult.Blocked blocked -> words.of(blocked.why());
      case StepResult.Waiting waiting
          when pod.retriedError().isPresent()
              || !Json.text(pod.pod(), "status", "phase").equals("Running") ->
          words.of(waiting.what());
      default -> "the data is restored";
    };
  }

  private static Optional<String> lastLine(StartedRestore restore, String pod) {
    try {
      return restore
          .kube()
          .lastLines(restore.ref(Kind.POD, pod), RestoringContainer.NAME, 1)
          .lines()
          .reduce((_, later) -> later);
    } catch (ApiException _) {
      return Optional.empty();
    }
  }

  public String title() {
    String what =
        switch (state.mode()) {
          case NEW_SET ->
              state.belongsToRehearsal() ? "Rehearsal with the data of" : "Unfinished restore to";
          case AT -> "Temporary set with the data of";
          case COLLECTIONS ->
              state.belongsToUndo()
                  ? "Unfinished undo of the event at"
                  : "Unfinished restore of collections to";
          case IN_PLACE -> "Unfinished in-place restore to";
        };
    return "%s %s, in namespace %s".formatted(what, state.time(), state.namespace());
  }

  /** The commands, each after a sentence. */
  public List<String> advice() {
    if (state.mode() == RestoreState.Mode.AT) {
      return abort.map("If no command is using it, remove it: "::concat).stream().toList();
    }
    String back = state.detail(UNDO).isPresent() ? "To undo it: " : "To remove it: ";
    return Stream.concat(
            Stream.of("If no command is running, continue with: " + resume),
            abort.map(back::concat).stream())
        .toList();
  }

  /** The text for a terminal. */
  public List<String> lines() {
    return Stream.concat(
            Stream.of(title()),
            Stream.concat(progress.stream(), advice().stream()).map("  "::concat))
        .toList();
  }

  public ObjectNode json() {
    ObjectNode json =
        Json.object()
            .put("mode", state.mode().name().toLowerCase(Locale.ROOT).replace('_', '-'))
            .put("sourceNamespace", state.sourceNamespace())
            .put("namespace", state.namespace())
            .put("time", state.time().toString());
    progress.forEach(json.putArray("progress")::add);
    return json.put("resume", resume).put("abort", abort.orElse(null));
  }
}
