package io.setkeeper.cli.create;

import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.model.MaintenanceOptions;
import io.setkeeper.remote.CommandException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options for the maintenance CronJob and its policy. */
final class MaintenancePolicyOptions {
  @Option(
      names = "--maintenance",
      description =
          "Adds a CronJob that runs setkeeper maintain. This is the default for a new set, and with any of the following policy options.")
  private boolean isOn;

  @Option(names = "--no-maintenance", description = "Omits or removes that CronJob.")
  private boolean isOff;

  @Option(
      names = "--maintenance-schedule",
      paramLabel = "CRON",
      description = "The CronJob's schedule. The default is every ten minutes.")
  private Optional<String> schedule = Optional.empty();

  @Option(
      names = "--max-storage",
      paramLabel = "SIZE",
      description =
          "Lets maintenance grow each volume up to this size. By default, volumes don't grow.")
  private Optional<String> maxStorage = Optional.empty();

  @Option(
      names = "--expansion-interval",
      paramLabel = "DURATION",
      description = "The minimum time between two expansions of a volume. The default is 6h.")
  private Optional<String> expansionInterval = Optional.empty();

  @Option(
      names = "--auto-rebuild",
      description =
          "Lets maintenance delete the volume of a member that is too stale or damaged, and resync it. --auto-rebuild=false revokes that.")
  private Optional<Boolean> rebuild = Optional.empty();

  @Option(
      names = "--auto-spread",
      description =
          "Lets maintenance move a member off a node or zone that has a majority, if necessary by deleting its volume. --auto-spread=false revokes that.")
  private Optional<Boolean> spread = Optional.empty();

  @Option(
      names = "--certificate-lifetime",
      paramLabel = "DURATION",
      description =
          "The lifetime of the certificates that the set's own CA issues. The default is 730d.")
  private Optional<String> lifetime = Optional.empty();

  /** What the options ask for. A new set gets the CronJob by default. */
  MaintenanceOptions options(boolean isNewSet) {
    if (isOff && (isOn || schedule.isPresent())) {
      throw new CommandException(
          "--no-maintenance can't be combined with --maintenance or --maintenance-schedule",
          "Use only one of them");
    }
    Map<String, String> policy = new HashMap<>();
    put(policy, "--maintenance-schedule", MaintenanceAnnotations.SCHEDULE, schedule);
    put(policy, "--max-storage", MaintenanceAnnotations.MAX_STORAGE, maxStorage);
    put(
        policy,
        "--expansion-interval",
        MaintenanceAnnotations.EXPANSION_INTERVAL,
        expansionInterval);
    put(policy, "--auto-rebuild", MaintenanceAnnotations.REBUILD, rebuild.map(String::valueOf));
    put(policy, "--auto-spread", MaintenanceAnnotations.SPREAD, spread.map(String::valueOf));
    put(policy, "--certificate-lifetime", MaintenanceAnnotations.CERTIFICATE_LIFETIME, lifetime);
    boolean isDecided = isNewSet || isOn || isOff || !policy.isEmpty();
    return new MaintenanceOptions(isDecided ? Optional.of(!isOff) : Optional.empty(), policy);
  }

  private static void put(
      Map<String, String> policy, String option, String key, Optional<String> value) {
    Optional<String> error = value.flatMap(it -> MaintenanceAnnotations.error(key, it));
    if (error.isPresent()) {
      throw new CommandException(
          "%s: '%s' %s".formatted(option, value.orElseThrow(), error.get()),
          "Correct the value, or omit the option");
    }
    value.ifPresent(it -> policy.put(key, it));
  }
}
