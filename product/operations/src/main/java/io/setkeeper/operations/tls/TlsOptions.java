package io.setkeeper.operations.tls;

import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.manifests.option.OptionEditor;
import io.setkeeper.manifests.template.Mongod;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** The options that give a mongod a mode of TLS. */
final class TlsOptions {
  static final String ANY_CLIENT = "--tlsAllowConnectionsWithoutCertificates";

  private static final Set<String> MODE =
      Set.of("--tlsMode", "--sslMode", "--tlsOnNormalPorts", "--sslOnNormalPorts");

  private static final Set<String> FILES =
      Set.of("--tlsCertificateKeyFile", "--sslPEMKeyFile", "--tlsCAFile", "--sslCAFile");

  /** The chart writes the options for TLS after the last of these. */
  private static final Set<String> BEFORE =
      Set.of("--bind_ip", "--bind_ip_all", "--keyFile", "--transitionToAuth");

  private TlsOptions() {}

  /**
   * The options, each as its words.
   *
   * @param folder where mongod has the files of the Secret
   */
  static List<List<String>> of(
      TlsMode mode, Optional<TlsSecret> secret, String folder, boolean anyClient) {
    List<List<String>> options = new ArrayList<>();
    options.add(List.of("--tlsMode", mode.toString()));
    secret.ifPresent(
        files -> {
          options.add(List.of("--tlsCertificateKeyFile", folder + "/" + files.certificate()));
          options.add(List.of("--tlsCAFile", folder + "/" + files.ca()));
        });
    if (anyClient) {
      options.add(List.of(ANY_CLIENT));
    }
    return options;
  }

  /**
   * mongod's container with these options. Other options for TLS stay. Without TLS none is left,
   * because mongod refuses them.
   *
   * @param secret empty to keep the files that the template names
   * @return empty if the options can't be changed in the StatefulSet
   */
  static Optional<JsonNode> edited(
      PodTemplate template, TlsMode mode, Optional<TlsSecret> secret, boolean anyClient) {
    Mongod mongod = template.member().orElseThrow();
    OptionEditor editor = new OptionEditor(template, mongod);
    Optional<JsonNode> unchanged = Optional.of(mongod.container().tree());
    if (mode == TlsMode.DISABLED) {
      return mongod.tlsMode() == mode && !mongod.has(FILES.toArray(String[]::new))
          ? unchanged
          : editor.replace(
              flag -> flag.startsWith("--tls") || flag.startsWith("--ssl"), List.of(), BEFORE);
    }
    String folder =
        secret
            .flatMap(files -> TlsPatch.folder(template, mongod.container(), files))
            .orElse(TlsPatch.MONGOD_FOLDER);
    PresentTls now = PresentTls.of(template);
    boolean addsAnyClient = anyClient && !now.anyClient();
    if (mongod.tlsMode() == mode && !addsAnyClient && secret.or(now::secret).equals(now.secret())) {
      return unchanged;
    }
    Predicate<String> replaced =
        flag -> MODE.contains(flag) || (secret.isPresent() && FILES.contains(flag));
    return editor.replace(replaced, of(mode, secret, folder, addsAnyClient), BEFORE);
  }
}
