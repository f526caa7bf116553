package io.setkeeper.image;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The choice of a machine for each platform that the user asks for. */
final class Machines {
  private Machines() {}

  /**
   * Reads the arguments {@code platforms} and {@code foreign}. The default is this machine.
   *
   * @throws Unbuildable a platform is unknown, or there are no files for it
   */
  static List<Machine> of(Arguments given) throws IOException {
    Optional<String> platforms = given.optional("platforms");
    List<Machine> known = new ArrayList<>(List.of(new OwnMachine()));
    Optional<String> foreign = given.optional("foreign");
    if (foreign.isPresent()) {
      known.add(ForeignMachine.in(Order.absolute("foreign", foreign.get())));
    }
    return Arrays.stream(platforms.orElse(platform(known.getFirst())).split(",", -1))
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
        .orElseThrow(
            () ->
                new Unbuildable(
                    platform.matches("linux/(amd64|arm64)")
                        ? ("There is no JDK or C library for %s: name a directory that has them"
                                + " (docs/deploy/images.md#multi-architecture-images)")
                            .formatted(platform)
                        : ("'%s' is not a supported platform: use linux/amd64, linux/arm64 or"
                                + " both")
                            .formatted(platform)));
  }
}
