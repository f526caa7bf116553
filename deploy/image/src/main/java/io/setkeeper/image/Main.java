package io.setkeeper.image;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;

/** The program that builds the images. The Maven profile {@code image} runs it. */
public final class Main {
  private Main() {}

  /** Takes {@code key=value} arguments: see {@link ImageOptions}. */
  public static void main(String[] arguments) throws IOException {
    try {
      run(arguments);
    } catch (Unbuildable e) {
      System.err.println(e.text());
      System.exit(Unbuildable.EXIT_CODE);
    }
    System.exit(0);
  }

  private static void run(String... arguments) throws IOException {
    Arguments given = Arguments.of("image", arguments);
    ImageOptions common = ImageOptions.of(arguments);
    List<ImageOptions> orders =
        Machines.of(given, System.getProperty("os.name")).stream().map(common::on).toList();
    Optional<Push> push = given.yes("push") ? Optional.of(push(given, orders)) : Optional.empty();
    if (push.isPresent()) {
      push.get().check();
    }
    for (ImageOptions order : orders) {
      Optional<Path> restic = restic(given, order);
      if (restic.isEmpty() && given.yes("complete")) {
        throw new Unbuildable(
            "The backup image needs restic for %s: install it, or let the build download it (docs/deploy/images.md#restic)"
                .formatted(Machines.platform(order.machine())));
      }
      switch (order.machine()) {
        case OwnMachine _ -> build(order, restic);
        case ForeignMachine _ -> buildForeign(order, restic);
      }
    }
    if (push.isPresent()) {
      System.out.println(Usage.of(push.get().run()));
    }
  }

  private static Optional<Path> restic(Arguments given, ImageOptions order) throws IOException {
    Machine machine = order.machine();
    return switch (given.optional("restic").orElse("pinned")) {
      case "pinned" ->
          Optional.of(
              PinnedRestic.fetch(
                  PinnedRestic.sources(
                      machine.architecture(), order.work().toAbsolutePath().resolve("restic"))));
      case "installed" -> machine.restic();
      default ->
          throw new Unbuildable(
              "-Dimage.restic is neither pinned nor installed: " + given.required("restic"));
    };
  }

  private static Push push(Arguments given, List<ImageOptions> orders) {
    Registry registry =
        Registry.of(
            orders.getFirst().prefix(),
            given.yes("insecure"),
            DockerLogin.of(System.getenv()),
            System.out::println);
    return new Push(registry, orders, given.yes("join"));
  }

  /** Builds the images that a cluster needs. A class cache would take a run of their programs. */
  private static void buildForeign(ImageOptions order, Optional<Path> restic) throws IOException {
    packWithParts(order, Root.layOut(order, Program.KEEPER));
    packWithParts(order, GlusterfsImage.layOut(order));

    if (restic.isPresent()) {
      packWithParts(order, BackupImage.layOut(order, restic.get()));
    } else {
      Files.deleteIfExists(order.tarball(Program.BACKUP));
      System.out.printf(
          "%s is skipped: it needs %s%n",
          order.name(Program.BACKUP), order.machine().file("/bin/restic"));
    }
  }

  /** Compressing a mongod keeps one core busy for long, so the other images are built meanwhile. */
  private static void build(ImageOptions order, Optional<Path> restic) throws IOException {
    try (var threads = Executors.newCachedThreadPool()) {
      var releases = CompletableFuture.runAsync(() -> buildReleases(order), threads);
      buildPrograms(order, restic);
      releases.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof Unbuildable unbuildable ? unbuildable : e;
    }
  }

  private static void buildPrograms(ImageOptions order, Optional<Path> restic) throws IOException {
    Root sidecar = Root.layOut(order, Program.KEEPER);
    Root standin = Root.layOut(order, Program.STANDIN);
    if (order.aot()) {
      new Training(sidecar, standin, order.work().resolve("training")).run();
    }
    for (Root root : List.of(sidecar, standin, GlusterfsImage.layOut(order))) {
      packWithParts(order, root);
    }

    if (restic.isPresent()) {
      packWithParts(order, BackupImage.layOut(order, restic.get()));
      String version = Commands.run(List.of(restic.get().toString(), "version"));
      System.out.printf(
          "%s has %s%n", order.name(Program.BACKUP), BackupImage.describe(restic.get(), version));
    } else {
      Files.deleteIfExists(order.tarball(Program.BACKUP));
      System.out.printf(
          "%s is skipped: it needs restic on the PATH (apt-get install restic)%n",
          order.name(Program.BACKUP));
    }
    if (order.mongod().isPresent()) {
      var _ = GivenMongod.release(order.mongod().get(), "image.mongod");
      pack(order, GivenMongod.layOut(order, order.mongod().get()));
    }
  }

  private static void buildReleases(ImageOptions order) {
    try {
      for (Path mongod : order.releases()) {
        ImageOptions release = order.forRelease(GivenMongod.release(mongod, "image.releases"));
        pack(release, GivenMongod.layOut(release, mongod));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void packWithParts(ImageOptions order, Root root) throws IOException {
    Sbom.write(order, root);
    pack(order, root);
  }

  private static void pack(ImageOptions order, Root root) throws IOException {
    Packing.Packed packed = Packing.pack(order, root);
    Path tarball = order.tarball(root.program());
    System.out.printf(
        """
        %s %s
          without its cache %s
          %s, %.1f MB
        """,
        order.name(root.program()),
        packed.digest(),
        packed.withoutCache(),
        tarball,
        Files.size(tarball) / 1e6);
  }

  /** The choice of a machine for each platform that the user asks for. */
  static final class Machines {

    /**
     * Reads the arguments {@code platforms} and {@code foreign}. The default is this machine's
     * architecture.
     *
     * @param os this machine's operating system; only a Linux can supply its own files
     * @throws Unbuildable a platform is unknown, or there are no files for it
     */
    static List<Machine> of(Arguments given, String os) throws IOException {
      Optional<String> platforms = given.optional("platforms");
      List<Machine> known = new ArrayList<>();
      for (Path directory : given.paths("foreign")) {
        known.add(ForeignMachine.in(directory));
      }
      Machine own = new OwnMachine();
      if (os.equals("Linux")) {
        known.add(own);
      }
      return Arrays.stream(platforms.orElse(platform(own)).split(",", -1))
          .distinct()
          .map(platform -> choose(platform, known))
          .toList();
    }

    /** Returns a machine's platform, such as {@code linux/arm64}. */
    static String platform(Machine machine) {
      return "linux/" + machine.architecture();
    }

    private static Machine choose(String platform, List<Machine> known) {
      return known.stream()
          .filter(machine -> platform(machine).equals(platform))
          .findFirst()
          .orElseThrow(() ->
              new Unbuildable(
                  platform.matches("linux/(amd64|arm64)")
                      ? ("There is no JDK or C library for %s: download them with deploy/image/foreign,"
                              + " and name the directory in --foreign or -Dimage.foreign"
                              + " (docs/deploy/images.md#multi-architecture-images)")
                          .formatted(platform)
                      : ("'%s' is not a supported platform: use linux/amd64, linux/arm64 or"
                              + " both")
                          .formatted(platform)));
    }
  }
}
