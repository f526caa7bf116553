package io.setkeeper.operations.upgrade;

import io.setkeeper.core.state.MongoVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * What a user wants from an upgrade.
 *
 * @param target where it leads; empty to finish an upgrade to the release that runs
 * @param finish whether to set the FCV of the last release, too
 * @param provide provides the program of a release, where no image is pulled
 */
public record UpgradeRequest(
    Optional<TargetVersion> target,
    boolean finish,
    BiConsumer<MongoVersion, TargetVersion> provide) {
  /** The request as the words of a command, without the set. */
  String command() {
    List<String> words = new ArrayList<>(List.of("upgrade"));
    target.ifPresent(it -> {
      words.add("--to " + it.tag());
      it.image().ifPresent(image -> words.add("--mongodb-image " + image));
      new TreeMap<>(it.via())
          .forEach((release, image) -> words.add("--via " + release + "=" + image));
    });
    if (finish) {
      words.add("--finish");
    }
    return String.join(" ", words);
  }
}
