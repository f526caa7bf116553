package io.setkeeper.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The kustomizations of a replica set in deploy/, as {@code kubectl apply -k} reads them. */
public final class Kustomize {
  private static final Path DEPLOY = Checkout.ROOT.resolve("deploy");

  private Kustomize() {}

  /** The directories of the overlays, relative to deploy/. */
  public static List<String> overlays() throws IOException {
    try (Stream<Path> directories = Files.list(DEPLOY.resolve("overlays"))) {
      return directories.map(directory -> "overlays/" + directory.getFileName()).sorted().toList();
    }
  }

  /** The directory of the manifests, and those of the overlays. */
  public static List<String> all() throws IOException {
    return Stream.concat(Stream.of("manifests"), overlays().stream()).toList();
  }

  /** Returns the objects of a directory as YAML. The test must declare {@link Need#KUBECTL}. */
  public static String render(String directory) {
    String kubectl = Need.KUBECTL.program().toString();
    return Run.ok(List.of(kubectl, "kustomize", DEPLOY.resolve(directory).toString()));
  }
}
