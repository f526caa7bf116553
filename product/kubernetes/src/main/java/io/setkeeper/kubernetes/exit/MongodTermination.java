package io.setkeeper.kubernetes.exit;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.kubernetes.exit.MongodLog.Found;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.MongodSpec;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The last failed termination of a pod's mongod.
 *
 * @param container the container that runs mongod, as the pod's spec has it
 * @param id the container's id, which every run has again
 * @param exitCode 128 plus the signal's number if a signal ended it
 * @param cause Kubernetes' own reason, such as {@code OOMKilled}
 * @param log the last lines of its log. The kubelet stores them only if the container has {@code
 *     terminationMessagePolicy: FallbackToLogsOnError}
 * @param isRestarted whether the container runs again
 */
public record MongodTermination(
    Container container, String id, int exitCode, String cause, String log, boolean isRestarted) {

  /** Reads a pod. Empty if its mongod has not failed, or if it is not known what runs mongod. */
  public static Optional<MongodTermination> of(JsonNode tree) {
    PodObject pod = new PodObject(tree);
    if (pod.containerStatuses().stream().noneMatch(MongodTermination::failed)) {
      return Optional.empty();
    }
    return pod.template(ConfigMaps.NONE)
        .member()
        .map(MongodSpec::container)
        .flatMap(container ->
            pod.status(container.name())
                .filter(MongodTermination::failed)
                .map(status -> of(container, status)));
  }

  private static MongodTermination of(Container container, JsonNode status) {
    JsonNode ended = ended(status);
    return new MongodTermination(
        container,
        Json.text(ended, "containerID"),
        Fields.number(ended, 0, "exitCode"),
        Json.text(ended, "reason"),
        Json.text(ended, "message"),
        Json.has(status, "state", "running"));
  }

  private static boolean failed(JsonNode status) {
    return Fields.number(ended(status), 0, "exitCode") != 0;
  }

  /** The end of the present run if it is over, or else that of the run before. */
  private static JsonNode ended(JsonNode status) {
    return Stream.of("state", "lastState")
        .map(state -> Json.at(status, state, "terminated"))
        .filter(JsonNode::isObject)
        .findFirst()
        .orElseGet(Json::object);
  }

  /** The same end, with more of the log; a log that could not be read changes nothing. */
  public MongodTermination withLog(String whole) {
    return whole.isBlank()
        ? this
        : new MongodTermination(container, id, exitCode, cause, whole, isRestarted);
  }

  /** Why it has ended. Its files count as damaged only if nothing else explains the exit. */
  public Diagnostic why() {
    MongodLog lines = MongodLog.of(log);
    Diagnostic byCode = ExitCodes.likely(this, lines.lastError());
    return ExitCodes.certain(this)
        .or(() -> DataVersions.in(lines))
        .or(() -> KnownErrors.in(lines))
        .or(() ->
            DamagedFiles.in(lines).filter(_ -> byCode.is(ExitReason.OTHER, ExitReason.UNKNOWN)))
        .orElse(byCode);
  }

  /** The code of {@link #why}. */
  public ExitReason reason() {
    return (ExitReason) why().code();
  }

  /** The end of a sentence that begins with "mongod exited". */
  public String how() {
    return ExitReason.how(why());
  }

  /** The whole sentence, and the remedy. */
  @Override
  public String toString() {
    return "mongod exited %s. %s".formatted(how(), why().remedy());
  }

  /**
   * The errors of a mongod whose data another version has written. A release accepts the
   * featureCompatibilityVersion of its own and of the release before, and nothing else.
   */
  private static final class DataVersions {
    private static final Pattern NUMBER = Pattern.compile("(\\d{1,3})\\.(\\d{1,3})");

    /** The document in admin.system.version, and the versions that mongod accepts. */
    private static final Pattern DOCUMENT =
        Pattern.compile(
            "featureCompatibilityVersion.*?(?:version: \"|found |value ')(\\d+\\.\\d+)"
                + ".*?expected ((?:'\\d+\\.\\d+'?(?: or )?)+)");

    private static final Pattern TOO_OLD =
        Pattern.compile("too recent to start up on the existing data files\\. (Try [^\"]*earlier)");

    private static final Pattern TOO_NEW =
        Pattern.compile(
            "unsupported WiredTiger file version|incompatibility with the data files"
                + "|WiredTiger version incompatible");

    /** The reason for the end, if the log has such an error. */
    static Optional<Diagnostic> in(MongodLog log) {
      return log.find(DOCUMENT, DataVersions::byDocument)
          .or(() ->
              log.find(
                  TOO_OLD,
                  found ->
                      reason(
                          "its data is older than this MongoDB can read",
                          found.part(1) + ", and upgrade one major version at a time")))
          .or(() ->
              log.find(
                  TOO_NEW,
                  found ->
                      reason(
                          "a newer MongoDB has written its data: " + found.line().text(),
                          "Run the newer version again")));
    }

    private static Diagnostic byDocument(Found found) {
      MongoVersion data = versions(found.part(1)).getFirst();
      List<MongoVersion> accepted = versions(found.part(2));
      MongoVersion program = accepted.getLast();
      String cause =
          "its data has the featureCompatibilityVersion %s, and it is MongoDB %s"
              .formatted(data, program);
      if (data.compareTo(program) >= 0) {
        return reason(cause, "Run MongoDB %s again".formatted(data));
      }
      MongoVersion next = data.upgradePathTo(program).getFirst();
      return reason(
          cause,
          "Run MongoDB %1$s, set the version with db.adminCommand({setFeatureCompatibilityVersion: \"%1$s\"%2$s}), and upgrade one major version at a time"
              .formatted(next, next.isSince(7, 0) ? ", confirm: true" : ""));
    }

    private static Diagnostic reason(String cause, String remedy) {
      return ExitReason.DATA_VERSION.error(cause, remedy);
    }

    /** The versions in a text, the oldest first. */
    private static List<MongoVersion> versions(String text) {
      return NUMBER
          .matcher(text)
          .results()
          .map(n -> new MongoVersion(Integer.parseInt(n.group(1)), Integer.parseInt(n.group(2))))
          .sorted()
          .toList();
    }
  }
}
