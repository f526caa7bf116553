package io.setkeeper.image;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The text that says how to use the pushed images. */
final class Usage {
  private Usage() {}

  /** The names have digests, because a node does not pull a tag again that it has. */
  static String of(Map<Program, Push.Pushed> pushed) {
    Push.Pushed sidecar = Objects.requireNonNull(pushed.get(Program.KEEPER));
    Optional<String> backup =
        Optional.ofNullable(pushed.get(Program.BACKUP)).map(Push.Pushed::name);
    List<String> lines = new ArrayList<>(List.of("", "For the Helm chart:"));
    lines.add(
        "  --set keeper.image="
            + sidecar.name()
            + backup.map(name -> " \\\n  --set backup.image=" + name).orElse(""));
    lines.add("For setkeeper modernize:");
    lines.add(
        "  --sidecar-image "
            + sidecar.name()
            + backup.map(name -> " \\\n  --backup-image " + name).orElse(""));
    lines.add("For a kustomization:");
    lines.add("  images:");
    pushed.forEach((program, image) -> lines.add(kustomization(program, image.name())));
    lines.add("");
    pushed.forEach((program, image) ->
        lines.add(
            "The image %s is for %s."
                .formatted(program.label(), String.join(" and ", image.architectures()))));
    if (backup.isEmpty()) {
      lines.add("The image backup was not pushed. For backups, install restic and push again.");
    }
    pushed.values().stream()
        .filter(image -> image.architectures().size() == 1)
        .findFirst()
        .ifPresent(image ->
            lines.add(
                """
                If you have other nodes too, push with --platform linux/amd64,linux/arm64. Or give the pods,
                and the DaemonSet of GlusterFS, the nodeSelector kubernetes.io/arch: %s.\
                """
                    .formatted(image.architectures().getFirst())));
    return String.join("\n", lines);
  }

  private static String kustomization(Program program, String name) {
    int digest = name.indexOf('@');
    int tag = name.lastIndexOf(':', digest);
    return "  - {name: localhost/%s/%s, newName: \"%s\", digest: \"%s\"}"
        .formatted(
            ImageOptions.DEFAULT_PREFIX,
            program.label(),
            name.substring(0, tag),
            name.substring(digest + 1));
  }
}
