package io.setkeeper.image;

import com.google.cloud.tools.jib.api.CacheDirectoryCreationException;
import com.google.cloud.tools.jib.api.Containerizer;
import com.google.cloud.tools.jib.api.InvalidImageReferenceException;
import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.JibContainerBuilder;
import com.google.cloud.tools.jib.api.RegistryException;
import com.google.cloud.tools.jib.api.TarImage;
import com.google.cloud.tools.jib.api.buildplan.FileEntriesLayer;
import com.google.cloud.tools.jib.api.buildplan.ImageFormat;
import com.google.cloud.tools.jib.api.buildplan.Platform;
import io.setkeeper.system.FileTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;

/** The packing of a root file system into an image, with Jib. */
final class Packing {
  private Packing() {}

  /**
   * The packed image.
   *
   * @param digest the digest of the image
   * @param withoutCache the digest of the same image without its cache; it is the same in every
   *     build
   */
  record Packed(String digest, String withoutCache) {}

  /**
   * Writes the image's tarball.
   *
   * @throws Unbuildable the base image is not available, or a name is invalid
   */
  static Packed pack(Order order, Root root) throws IOException {
    // Jib's cache identifies files by their modification time, which is the same for all of ours.
    // So its cache is useless for later builds.
    Path scratch = order.work().resolve("jib");
    FileTree.delete(scratch);
    Path tarball = order.tarball(root.program());
    List<FileEntriesLayer> layers = Layers.of(root.folder(), order.time());
    String digest = write(order, root, layers, tarball);
    Tarball.complete(tarball, order.names(root.program()));
    List<FileEntriesLayer> others =
        layers.stream().filter(layer -> !layer.getName().equals(Layers.CACHE.label())).toList();
    String withoutCache =
        others.equals(layers)
            ? digest
            : write(order, root, others, scratch.resolve("without-cache.tar"));
    FileTree.delete(scratch);
    return new Packed(digest, withoutCache);
  }

  private static String write(Order order, Root root, List<FileEntriesLayer> layers, Path tarball)
      throws IOException {
    try {
      JibContainerBuilder image =
          order.base().isPresent() ? Jib.from(order.base().get()) : Jib.fromScratch();
      image
          .setFormat(ImageFormat.OCI)
          .setPlatforms(Set.of(new Platform(order.machine().architecture(), "linux")))
          .setCreationTime(order.time())
          .setUser(root.program().user())
          .setEntrypoint(root.entryPoint())
          .setEnvironment(environment(root))
          .setLabels(labels(order, root.program()))
          .setFileEntriesLayers(layers);
      Path scratch = order.work().resolve("jib");
      return image
          .containerize(
              Containerizer.to(TarImage.at(tarball).named(order.name(root.program())))
                  .setToolName("setkeeper")
                  .setToolVersion(order.version())
                  .setOfflineMode(order.base().isEmpty())
                  .setBaseImageLayersCache(scratch.resolve("base"))
                  .setApplicationLayersCache(scratch.resolve("layers")))
          .getDigest()
          .toString();
    } catch (InvalidImageReferenceException e) {
      throw new Unbuildable(
          "%s is not a valid image name: see -Dimage.prefix, -Dimage.tag and -Dimage.base"
              .formatted(e.getInvalidReference()),
          e);
    } catch (RegistryException | ExecutionException | CacheDirectoryCreationException e) {
      throw new Unbuildable(
          "The image %s can't be built%s: %s"
              .formatted(
                  order.name(root.program()),
                  order.base().map(base -> " on " + base).orElse(""),
                  rootCause(e).getMessage()),
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Unbuildable("interrupted", e);
    }
  }

  private static Throwable rootCause(Throwable e) {
    Throwable cause = e;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }

  private static Map<String, String> environment(Root root) {
    Map<String, String> environment = new LinkedHashMap<>();
    environment.put("PATH", (root.program().isMongod() ? Layout.MONGOD : Layout.JAVA) + "/bin");
    if (root.program() == Program.MONGOD && !root.libraries().isEmpty()) {
      environment.put("LD_LIBRARY_PATH", GivenMongod.folders(root.libraries()));
    }
    // This locale comes with the C library. Without it, every character outside ASCII is printed as
    // "?".
    environment.put("LANG", "C.UTF-8");
    return environment;
  }

  private static Map<String, String> labels(Order order, Program program) {
    Map<String, String> labels = new LinkedHashMap<>();
    String prefix = "org.opencontainers.image.";
    labels.put(prefix + "title", program.title());
    labels.put(prefix + "description", program.description());
    if (program != Program.MONGOD) {
      labels.put(prefix + "version", order.version());
    }
    labels.put(prefix + "licenses", program.licence());
    labels.put(prefix + "created", order.time().toString());
    order.revision().ifPresent(revision -> labels.put(prefix + "revision", revision));
    order.base().ifPresent(base -> labels.put(prefix + "base.name", base));
    return labels;
  }
}
