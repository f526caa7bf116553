package io.setkeeper.restore.repository;

import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.SidecarContract;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A file by which a container logs in or uses TLS. Pure.
 *
 * @param name the option or variable that names it
 * @param path its path in the container
 */
record AccessFile(Container container, String name, String path, Use use) {
  /** What a file has. */
  enum Use {
    KEY_FILE,
    AUTHORITY,
    MEMBER,
    CLIENT,
    CLIENT_KEY,
    REVOKED
  }

  private static final Map<String, Use> OPTIONS =
      Map.ofEntries(
          Map.entry("--keyFile", Use.KEY_FILE),
          Map.entry("--tlsCAFile", Use.AUTHORITY),
          Map.entry("--sslCAFile", Use.AUTHORITY),
          Map.entry("--tlsClusterCAFile", Use.AUTHORITY),
          Map.entry("net.tls.clusterCAFile", Use.AUTHORITY),
          Map.entry("--tlsCertificateKeyFile", Use.MEMBER),
          Map.entry("--sslPEMKeyFile", Use.MEMBER),
          Map.entry("--tlsClusterFile", Use.MEMBER),
          Map.entry("--sslClusterFile", Use.MEMBER),
          Map.entry("net.tls.clusterFile", Use.MEMBER),
          Map.entry("--tlsCRLFile", Use.REVOKED),
          Map.entry("net.tls.CRLFile", Use.REVOKED));

  private static final Map<String, Use> VARIABLES =
      new TreeMap<>(
          Map.of(
              SidecarContract.KEY_FILE,
              Use.KEY_FILE,
              "MONGO_TLS_CA",
              Use.AUTHORITY,
              "MONGO_TLS_CERT",
              Use.CLIENT,
              "MONGO_TLS_KEY",
              Use.CLIENT_KEY,
              "MONGO_TLS_CRL",
              Use.REVOKED));

  /** The files of a mongod. */
  static Stream<AccessFile> of(MongodSpec member) {
    return member.options().stream()
        .flatMap(option ->
            Stream.ofNullable(OPTIONS.get(option.flag()))
                .map(
                    use -> new AccessFile(member.container(), option.flag(), option.value(), use)));
  }

  /** The files of a sidecar that has these variables. */
  static Stream<AccessFile> of(Container sidecar, Map<String, String> variables) {
    return VARIABLES.entrySet().stream()
        .flatMap(it ->
            Stream.ofNullable(variables.get(it.getKey()))
                .map(path -> new AccessFile(sidecar, it.getKey(), path, it.getValue())));
  }

  boolean isForTls() {
    return use != Use.KEY_FILE;
  }
}
