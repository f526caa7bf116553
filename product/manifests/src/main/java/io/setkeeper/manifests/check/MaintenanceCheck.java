package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.desired.CronJobs;
import io.setkeeper.manifests.desired.MaintenanceCronJob;
import io.setkeeper.manifests.desired.MaintenancePermissions;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.Pvcs;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.model.ModernizeOptions;
import java.util.Optional;
import java.util.stream.Stream;

/** The check that the maintenance policy is valid, and that the CronJob can carry it out. */
final class MaintenanceCheck implements Check {

  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    return Stream.concat(policy(set, scope), placement(set, scope));
  }

  private static Stream<Diagnostic> placement(DeclaredSet set, Scope scope) {
    Bundle files = scope.objects();
    MaintenanceCronJob maintenance =
        new MaintenanceCronJob(set, files, ModernizeOptions.unchanged(files.namespace(set.item())));
    return maintenance.existing().stream()
        .flatMap(cronJob ->
            maintenance.missingPlacement(cronJob).stream()
                .map(missing ->
                    CheckCode.MAINTENANCE.warning(
                        cronJob,
                        "its pods may not start, because they don't have " + missing,
                        "Update it: setkeeper modernize. To keep the difference, annotate it with %s: \"true\""
                            .formatted(CronJobs.OWN_PLACEMENT))));
  }

  private static Stream<Diagnostic> policy(DeclaredSet set, Scope scope) {
    MaintenancePermissions permissions = new MaintenancePermissions(set, scope.objects());
    return Stream.concat(
        Stream.concat(
                MaintenanceAnnotations.errors(set.item().tree()).stream(), tooSmallMaximum(set))
            .map(error ->
                CheckCode.MAINTENANCE.warning(
                    set.item(), "the annotation " + error, "Correct or remove it")),
        permissions.existingRole().stream()
            .flatMap(role ->
                permissions.firstMissing(role).stream()
                    .map(missing ->
                        CheckCode.MAINTENANCE.warning(
                            role,
                            "the maintenance CronJob lacks the permission to " + missing,
                            "Update the Role: setkeeper modernize"))));
  }

  private static Stream<String> tooSmallMaximum(DeclaredSet set) {
    Optional<Quantity> largest = Pvcs.largestRequest(set.pvcs());
    return Quantity.parse(Meta.annotation(set.item().tree(), MaintenanceAnnotations.MAX_STORAGE))
        .stream()
        .flatMap(maximum ->
            largest.filter(it -> it.compareTo(maximum) > 0).stream()
                .map(size ->
                    "%s=%s is less than the volumes' %s"
                        .formatted(MaintenanceAnnotations.MAX_STORAGE, maximum, size)));
  }
}
