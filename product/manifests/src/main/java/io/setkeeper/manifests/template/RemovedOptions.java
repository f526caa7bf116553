package io.setkeeper.manifests.template;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.manifests.template.OptionTable.OptionRow;
import java.util.Optional;

/** The options with which newer releases of mongod refuse to start. */
public final class RemovedOptions {
  /** What an unknown release counts as: the newest major one that the table has. */
  private static final MongoVersion CURRENT = new MongoVersion(8, 0);

  /**
   * A removed option.
   *
   * @param since the first release that refuses it
   * @param isValue whether only this value is refused, which means something to older releases
   * @param why why nobody needs it any more
   */
  public record Removed(MongoVersion since, boolean isValue, String why) {
    /** The release and the reason, in one sentence. */
    public String reason() {
      return "MongoDB %s refuses it: %s".formatted(since, why);
    }
  }

  private RemovedOptions() {}

  /**
   * The entry for an option that some release refuses.
   *
   * @param flag its name on the command line
   */
  public static Optional<Removed> of(String flag, String value) {
    Optional<OptionRow> ofValue = OptionTable.find(flag + "=" + value.split("=", 2)[0]);
    boolean isValue = ofValue.isPresent() && !flag.equals("--setParameter");
    return ofValue
        .or(() -> OptionTable.find(flag))
        .flatMap(row -> row.removed().map(since -> new Removed(since, isValue, row.why())));
  }

  /** Whether a release refuses the option. */
  public static boolean isRefused(MongodOption option, Optional<MongoVersion> by) {
    return of(option.flag(), option.value())
        .filter(it -> by.orElse(CURRENT).compareTo(it.since()) >= 0)
        .isPresent();
  }
}
