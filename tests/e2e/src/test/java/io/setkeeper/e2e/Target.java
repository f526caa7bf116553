package io.setkeeper.e2e;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.VersionInfo;
import io.setkeeper.testkit.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The cluster that the tests run on, as the system properties define it.
 *
 * @param checkout the root folder of the project
 * @param kubeconfig the kubeconfig of the cluster
 * @param node the machine of {@code e2e/cluster}, where tests may stop parts of it; empty for a
 *     cluster that {@code -Dkubeconfig} names
 * @param mongodImage the image of the mongo container
 * @param releaseImages images of consecutive major releases of MongoDB, with the release as their
 *     tag
 * @param keeperImage the image of the sidecar container
 * @param storageClass the storage class of the claims
 */
record Target(
    Path checkout,
    Path kubeconfig,
    Optional<Node> node,
    String mongodImage,
    List<String> releaseImages,
    String keeperImage,
    String storageClass) {

  /** The tag of the images if none are named. deploy/image tags them with the project's version. */
  private static final String VERSION = property("setkeeper.version", "");

  static Target fromProperties() {
    Path checkout = Checkout.ROOT;
    String given = property("kubeconfig", "");
    Optional<Node> node = given.isEmpty() ? Optional.of(new Node(checkout)) : Optional.empty();
    Path kubeconfig = node.map(Node::kubeconfig).orElseGet(() -> Path.of(given));
    return new Target(
        checkout,
        kubeconfig,
        node,
        property(
            "e2e.mongodImage",
            sandboxOf(kubeconfig).isPresent() ? "mongo" : "setkeeper/standin:" + VERSION),
        Stream.of(property("e2e.releaseImages", "").split(",", -1))
            .filter(image -> !image.isEmpty())
            .toList(),
        property("e2e.keeperImage", "setkeeper/keeper:" + VERSION),
        property("e2e.storageClass", "standard"));
  }

  Target withMongod(String image) {
    return new Target(checkout, kubeconfig, node, image, releaseImages, keeperImage, storageClass);
  }

  private static String property(String name, String otherwise) {
    String value = Objects.requireNonNullElse(System.getProperty(name), "");
    return value.isBlank() ? otherwise : value.strip();
  }

  /** Returns the minor version of Kubernetes: 20 for 1.20. */
  int minorVersion() {
    try (KubernetesClient client = client()) {
      VersionInfo info = client.getKubernetesVersion();
      return Integer.parseInt(info.getMinor().replaceAll("[^0-9].*", ""));
    }
  }

  /** Returns the state folder if the cluster is a sandbox, which has no kubelet and no RBAC. */
  Optional<Path> sandbox() {
    return sandboxOf(kubeconfig);
  }

  private static Optional<Path> sandboxOf(Path kubeconfig) {
    return Optional.ofNullable(kubeconfig.toAbsolutePath().getParent())
        .filter(folder -> Files.exists(folder.resolve("server.json")));
  }

  /** Returns whether the members are real mongods. A sandbox runs its own for every image. */
  boolean hasRealMongod() {
    Optional<Path> sandbox = sandbox();
    try {
      return sandbox.isPresent()
          ? !Files.readString(sandbox.get().resolve("mongod")).startsWith("standin")
          : !mongodImage.contains("standin");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  KubernetesClient client() {
    Config config = Config.fromKubeconfig(kubeconfig.toFile());
    try {
      return new KubernetesClientBuilder().withConfig(config).build();
    } catch (KubernetesClientException notRsa) {
      // fabric8 assumes that a client key in PKCS #8 is an RSA key, whatever its algorithm.
      config.setClientKeyAlgo("EC");
      return new KubernetesClientBuilder().withConfig(config).build();
    }
  }
}
