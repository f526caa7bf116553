package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodPaths;
import io.setkeeper.manifests.template.SidecarContract;
import io.setkeeper.manifests.text.Edit;
import io.setkeeper.manifests.text.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The rule that gives the sidecar the files that it needs to connect to a mongod with
 * authentication or with TLS. They are in Secrets that mongod's container mounts.
 *
 * <p>The sidecar gets a volume of its own for each Secret. mongod wants a key file that only its
 * owner can read, and the sidecar runs as another user.
 */
final class SidecarFiles implements Rule.OfSet {

  private static final String DIRECTORY = "/etc/setkeeper";

  /**
   * A file that the sidecar needs.
   *
   * @param variable the sidecar's variable with its path
   * @param path its path in mongod's container
   */
  private record Needed(String variable, String path, String why) {}

  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    return set.keeper().stream()
        .flatMap(sidecar ->
            Stream.concat(
                needed(set, sidecar).flatMap(file -> step(set, sidecar, file).stream()),
                tls(set, sidecar).stream()));
  }

  private static Stream<Needed> needed(DeclaredSet set, Container sidecar) {
    List<Needed> files = new ArrayList<>();
    MongodSpec member = set.member();
    if (member.requiresAuth()) {
      member
          .value("--keyFile")
          .ifPresent(path ->
              files.add(
                  new Needed(
                      SidecarContract.KEY_FILE,
                      path,
                      "the members require authentication, and accept the key file even"
                          + " before the first user exists")));
    }
    if (member.demandsTls()) {
      member
          .value("--tlsCAFile", "--sslCAFile")
          .ifPresent(path -> files.add(new Needed("MONGO_TLS_CA", path, "mongod requires TLS")));
      member
          .value("--tlsCertificateKeyFile", "--sslPEMKeyFile")
          .ifPresent(path -> files.add(new Needed("MONGO_TLS_CERT", path, "mongod requires TLS")));
    }
    return files.stream()
        .filter(file -> !sidecar.hasVariable(file.variable()) && !sidecar.mayHaveMoreVariables());
  }

  private static Optional<Step> tls(DeclaredSet set, Container sidecar) {
    return set.member().demandsTls() && !SidecarCredentials.hasTls(sidecar)
        ? Optional.of(
            new VariableSteps(set, sidecar)
                .set(SidecarContract.TLS_ENABLED, "true", "mongod requires TLS"))
        : Optional.empty();
  }

  private static Optional<Step> step(DeclaredSet set, Container sidecar, Needed file) {
    return set.member()
        .mount(set.pod(), file.path())
        .filter(mount -> Json.has(mount.volume(), "secret"))
        .map(mount -> step(set, sidecar, file, mount));
  }

  private static Step step(
      DeclaredSet set, Container sidecar, Needed file, MongodSpec.Mount mount) {
    String secret = Json.text(mount.volume(), "secret", "secretName");
    String volume = "setkeeper-" + Json.text(mount.volume(), "name");
    Optional<String> mounted =
        sidecar.mounts().stream()
            .filter(m -> Json.text(m, "name").equals(volume))
            .map(m -> Json.text(m, "mountPath"))
            .findFirst();
    String directory = mounted.orElseGet(() -> prefix(sidecar) + Json.text(mount.volume(), "name"));
    List<Edit> edits = new ArrayList<>();
    if (set.template().volume(volume).isEmpty()) {
      ObjectNode added = PodEditor.secretVolume(volume, secret, Optional.of(0444));
      for (ObjectNode item : Fields.objects(mount.volume(), "secret", "items")) {
        Json.list(Json.with(added, "secret"), "items")
            .addObject()
            .put("key", Json.text(item, "key"))
            .put("path", Json.text(item, "path"));
      }
      edits.add(new Edit.Append(PodPaths.POD.appendProperty("volumes"), Yaml.block(added)));
    }
    if (mounted.isEmpty()) {
      String entry = "name: %s\nmountPath: %s\nreadOnly: true".formatted(volume, directory);
      edits.add(new VariableSteps(set, sidecar).append(PodPaths.MOUNTS, entry));
    }
    edits.add(
        new VariableSteps(set, sidecar)
            .add(file.variable(), directory + "/" + mount.inVolume(file.path())));
    return new Step(
        set.item(),
        edits,
        "container %s: %s from Secret %s".formatted(sidecar.name(), file.variable(), secret),
        file.why());
  }

  /** The start of a new mount's path. Inside a mount of the user's, it could hide a file. */
  private static String prefix(Container sidecar) {
    return DIRECTORY
        + (sidecar.mountPaths().anyMatch(it -> it.matches(DIRECTORY + "/?")) ? "-" : "/");
  }
}
