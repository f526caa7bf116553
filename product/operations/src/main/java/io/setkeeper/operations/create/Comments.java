package io.setkeeper.operations.create;

import io.setkeeper.manifests.modernize.ObjectChange;
import io.setkeeper.manifests.text.ObjectText;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The comments for what the rules of {@code modernize} have added to a new set. Pure. */
record Comments(List<ObjectChange> changes) {
  private static final Pattern FIELD =
      Pattern.compile(
          "(?m)^( +)(?:- )?(name: backup(?=\n +image)|\\w+(?=:)|\"--setParameter=oplogNetwork)");

  private static final Map<String, String> FIELDS =
      Map.of(
          "publishNotReadyAddresses", "A member must be reachable before its pod is ready.",
          "terminationGracePeriodSeconds",
              "The time for a primary to hand over, and for mongod to shut down.",
          "affinity", "Spreads the members over nodes and zones, if there are enough.",
          "\"--setParameter=oplogNetwork",
              "With these two, a secondary soon gives up a primary whose machine has died.",
          "lifecycle",
              "mongod stops only when the sidecar allows it: after a handover, or after its"
                  + " removal.",
          "terminationMessagePolicy",
              "If mongod fails, the sidecar reads the reason from the pod's status.",
          "name: backup", "Makes the backups and proves them. It must have mongod's image.");

  /** The text of an object without its divider, with the reasons for it and for its fields. */
  String addTo(ObjectText object) {
    Pattern addition =
        Pattern.compile(
            "adds %s %s(?![-\\w])".formatted(object.kind(), Pattern.quote(object.name())));
    String head =
        changes.stream()
            .filter(change -> addition.matcher(change.what()).lookingAt())
            .findFirst()
            .map(change -> sentences(change.why()))
            .orElse("");
    return head
        + FIELD
            .matcher(object.text().replaceFirst("^---\n", ""))
            .replaceAll(
                field ->
                    FIELDS.containsKey(field.group(2))
                        ? "$1# " + FIELDS.get(field.group(2)) + "\n$0"
                        : "$0");
  }

  private static String sentences(String reason) {
    return Stream.of(reason.split("; ", -1))
        .map(
            part -> "# %s%s.\n".formatted(Character.toUpperCase(part.charAt(0)), part.substring(1)))
        .collect(Collectors.joining());
  }
}
