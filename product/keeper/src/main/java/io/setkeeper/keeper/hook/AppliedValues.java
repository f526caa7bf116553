package io.setkeeper.keeper.hook;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.StatefulSetObject;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** What the chart has recorded in a StatefulSet about the values of the last upgrade. */
record AppliedValues(JsonNode fields) {

  static AppliedValues of(StatefulSetObject set) {
    return new AppliedValues(
        Json.parse(
            Fields.optional(set.tree(), "metadata", "annotations", Annotations.APPLIED_VALUES)
                .orElse("{}")));
  }

  /** The values before that upgrade. */
  AppliedValues before() {
    return fields.has("before") ? new AppliedValues(fields.path("before")) : this;
  }

  /** See {@link Revision#declaredIn}. */
  Set<String> declared() {
    return Revision.declaredIn(fields);
  }

  /** The name of cert-manager's issuer; empty without one. */
  String issuer() {
    return Json.text(fields, "issuer", "name");
  }

  boolean has(TlsMode mode) {
    return TlsMode.parse(Json.text(fields, "tls", "mode")).filter(mode::equals).isPresent();
  }

  boolean drains() {
    return fields.has(Annotations.DRAIN);
  }
}
