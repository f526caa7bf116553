package io.setkeeper.core.vitals;

import io.setkeeper.core.state.MarkText;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rollbacks of a member since it got its volume.
 *
 * @param directory where mongod saves the documents, as a path in its container
 * @param all the latest few, oldest first. The latest one with files is always among them
 */
public record VolumeRollbacks(String directory, List<RolledBackWrites> all) {
  public static final VolumeRollbacks NONE = new VolumeRollbacks("", List.of());

  private static final int MOST = 10;

  public VolumeRollbacks {
    directory = MarkText.line(directory);
    List<RolledBackWrites> sorted =
        all.stream().distinct().sorted(Comparator.comparing(RolledBackWrites::at)).toList();
    all =
        Stream.concat(
                lastWithFiles(sorted).stream(),
                sorted.stream().skip(Math.max(0, sorted.size() - MOST)))
            .distinct()
            .sorted(Comparator.comparing(RolledBackWrites::at))
            .toList();
  }

  /** These rollbacks, and those of the others that they lack. */
  public VolumeRollbacks with(List<RolledBackWrites> others) {
    return new VolumeRollbacks(directory, Stream.concat(all.stream(), others.stream()).toList());
  }

  public List<RolledBackWrites> since(Instant time) {
    return all.stream().filter(it -> it.at().isAfter(time)).toList();
  }

  /** The latest rollback that has left files; empty if the volume has none. */
  public Optional<RolledBackWrites> lastWithFiles() {
    return lastWithFiles(all);
  }

  private static Optional<RolledBackWrites> lastWithFiles(List<RolledBackWrites> sorted) {
    return sorted.reversed().stream().filter(RolledBackWrites::hasFiles).findFirst();
  }
}
