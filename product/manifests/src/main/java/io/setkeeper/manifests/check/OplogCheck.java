package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.model.OplogAnnotations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The check that the oplog settings are valid, fit the volumes, and survive a restart. */
final class OplogCheck implements Check {
  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    OplogAnnotations oplog = OplogAnnotations.of(set.item().tree());
    long bytes = oplog.spec().mebibytes().orElse(0L) << 20;
    List<Diagnostic> found = new ArrayList<>();
    oplog
        .errors()
        .forEach(it ->
            found.add(CheckCode.OPLOG_SETTINGS.warning(set.item(), it, "Correct or remove it")));
    largestVolume(set)
        .filter(it -> bytes > it.bytes() / 2)
        .ifPresent(it ->
            found.add(
                CheckCode.OPLOG_SETTINGS.warning(
                    set.item(),
                    "an oplog of %s would take more than half of a volume of %s"
                        .formatted(Quantity.of(bytes), it),
                    "Use a smaller oplog, or larger volumes")));
    oplog
        .missingOption(set.member())
        .ifPresent(it ->
            found.add(
                CheckCode.OPLOG_SETTINGS.warning(
                    set.item(),
                    "mongod lacks %s, so it does not start with the declared retention"
                        .formatted(it),
                    "Add the option: setkeeper modernize")));
    return found.stream();
  }

  /** Maintenance may have expanded the volumes beyond their template. */
  private static Optional<Quantity> largestVolume(DeclaredSet set) {
    return Stream.concat(
            set.pvcs().stream()
                .map(it -> Json.text(it, "spec", "resources", "requests", "storage")),
            Stream.of(Meta.annotation(set.item().tree(), MaintenanceAnnotations.MAX_STORAGE)))
        .flatMap(it -> Quantity.parse(it).stream())
        .max(Comparator.naturalOrder());
  }
}
