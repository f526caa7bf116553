package io.setkeeper.manifests.model;

import tools.jackson.core.JsonPointer;

/** The paths of the parts of a StatefulSet. */
public final class Pods {
  public static final JsonPointer SPEC = JsonPointer.compile("/spec");
  public static final JsonPointer POD = JsonPointer.compile("/spec/template/spec");
  public static final JsonPointer CLAIMS = JsonPointer.compile("/spec/volumeClaimTemplates");

  private Pods() {}
}
