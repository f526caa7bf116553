package io.setkeeper.server.train;

import io.setkeeper.server.StateDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;

/**
 * The commands of a training run. A cache holds the classes that they load.
 *
 * @param directory the directory of the training
 */
public record TrainingRun(Path directory) {
  private static final String IMAGE = "--sidecar-image=example.org/setkeeper/keeper:1";

  /** The command that starts the sandbox. */
  public List<String> up() {
    return List.of(
        "up",
        "--detach",
        "--mongod=standin",
        "--timeout=60",
        "--train=" + directory,
        stateOption(),
        "--filename=" + manifests());
  }

  /** The other commands. With a kubeconfig, a command takes the path through a cluster. */
  public List<List<String>> afterUp() throws IOException {
    String kubeconfig = "--kubeconfig=" + writeKubeconfig();
    String created = directory.resolve("created").toString();
    return List.of(
        List.of("create", "shop", IMAGE, "--backup=s3:https://s3.example.org/shop", "-o", created),
        List.of("check", created),
        List.of("modernize", IMAGE, manifests().toString()),
        List.of("history", kubeconfig),
        List.of("status", stateOption()),
        List.of("status", "--output=json", stateOption()),
        List.of("status", "--direct", kubeconfig),
        List.of("status", kubeconfig),
        List.of("status", "--all-namespaces", kubeconfig),
        List.of("explain", kubeconfig),
        List.of("status", "--help"),
        List.of("uri", stateOption()),
        List.of("down", stateOption()),
        List.of("down", "--volumes", stateOption()));
  }

  /**
   * Copies the sandbox's kubeconfig, and adds a client certificate. The sandbox never asks for one,
   * so any certificate and any key will do.
   */
  private Path writeKubeconfig() throws IOException {
    String text =
        Files.readString(state().kubeconfig())
            .replace("certificate-authority-data:", "certificate-authority-data: &ca")
            .replaceFirst(
                "( +)token:",
                "$1client-certificate-data: *ca\n$1client-key-data: " + newKey() + "\n$0");
    // Only its owner can read a temporary file.
    return Files.writeString(Files.createTempFile(directory, "kubeconfig", ""), text);
  }

  private static String newKey() {
    try {
      Base64.Encoder base64 = Base64.getEncoder();
      byte[] key = KeyPairGenerator.getInstance("EC").generateKeyPair().getPrivate().getEncoded();
      String pem =
          "-----BEGIN PRIVATE KEY-----\n%s\n-----END PRIVATE KEY-----\n"
              .formatted(base64.encodeToString(key));
      return base64.encodeToString(pem.getBytes(StandardCharsets.US_ASCII));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has elliptic curves", e);
    }
  }

  Path manifests() {
    return directory.resolve("manifests");
  }

  StateDirectory state() {
    return new StateDirectory(directory.resolve("state"));
  }

  private String stateOption() {
    return "--state=" + state().path();
  }
}
