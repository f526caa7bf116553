package io.setkeeper.engine;

import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The application of Argo CD that an object belongs to, as its metadata shows it. Pure. */
public final class ArgoApplication {
  private static final String ID = "argocd.argoproj.io/tracking-id";
  private static final String OWN_LABEL = "argocd.argoproj.io/instance";

  private ArgoApplication() {}

  /** Whether Argo CD manages the object. */
  public static boolean manages(JsonNode object) {
    return isWrittenByArgo(object) || name(object).isPresent();
  }

  /**
   * Its name, as {@code argocd} takes it. Empty if there is none, or if it is in a label that an
   * administrator has chosen.
   */
  public static Optional<String> name(JsonNode object) {
    return Fields.optional(object, "metadata", "annotations", ID)
        .map(id -> id.replaceFirst(":.*$", ""))
        .or(() -> Fields.optional(object, "metadata", "labels", OWN_LABEL))
        .or(() ->
            Fields.optional(object, "metadata", "labels", WellKnownKeys.APP_INSTANCE)
                .filter(_ -> isWrittenByArgo(object) || mayBeArgos(object)))
        // The marks of an application outside Argo CD's own namespace have NAMESPACE_NAME.
        .map(name -> name.replace('_', '/'));
  }

  /** The API server records who has written an object. */
  private static boolean isWrittenByArgo(JsonNode object) {
    return writers(object).stream().anyMatch(it -> Json.text(it, "manager").startsWith("argocd"));
  }

  /**
   * Without that record, the common label is Argo CD's unless Helm has installed the object, or it
   * has the name that authors write beside the label.
   */
  private static boolean mayBeArgos(JsonNode object) {
    return writers(object).isEmpty()
        && !Json.has(object, "metadata", "annotations", WellKnownKeys.HELM_RELEASE)
        && !Json.has(object, "metadata", "labels", WellKnownKeys.APP_NAME);
  }

  private static List<ObjectNode> writers(JsonNode object) {
    return Fields.objects(object, "metadata", "managedFields");
  }
}
