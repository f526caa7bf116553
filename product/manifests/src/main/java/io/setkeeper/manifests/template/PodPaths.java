package io.setkeeper.manifests.template;

import tools.jackson.core.JsonPointer;

/** The paths and keys of a StatefulSet's parts, for edits at a certain place of its text. */
public final class PodPaths {
  public static final JsonPointer SPEC = JsonPointer.compile("/spec");
  public static final JsonPointer TEMPLATE = JsonPointer.compile("/spec/template");
  public static final JsonPointer POD = TEMPLATE.append(SPEC);
  public static final JsonPointer CLAIM_TEMPLATES = SPEC.appendProperty("volumeClaimTemplates");
  public static final String INIT_CONTAINERS = "initContainers";
  public static final String MOUNTS = "volumeMounts";

  private PodPaths() {}
}
