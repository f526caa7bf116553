package io.setkeeper.authoring.checklist;

import io.setkeeper.manifests.model.DeclaredSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** The items of docs/deploy/checklist.md that a program can decide, in their order. */
public enum ChecklistItem {
  MEMBERS("Members"),
  SPREADING("Spreading"),
  DISRUPTION_BUDGET("Disruption budget"),
  RESOURCES("Resources"),
  ROOM("Room on the nodes"),
  VERSION("MongoDB version"),
  KERNEL("Linux kernel"),
  STORAGE_CLASS("StorageClass"),
  VOLUME_GROWTH("Volume growth"),
  AUTHENTICATION("Authentication"),
  TLS("TLS"),
  CERTIFICATE_RENEWAL("Certificate renewal"),
  APPLICATION_USER("Application user"),
  NETWORK_POLICY("NetworkPolicy"),
  ADMISSION_POLICY("Admission policy"),
  BACKUPS("Backups"),
  BACKUP_SPACE("Backup disk space"),
  RESTORE_TEST("Restore test"),
  MONITORING("Monitoring"),
  ZONES("Three zones"),
  SECOND_REPOSITORY("Second repository"),
  REHEARSAL("Rehearsal");

  private final String title;

  ChecklistItem(String title) {
    this.title = title;
  }

  public String title() {
    return title;
  }

  /** The name in JSON output. Scripts rely on it. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Whether a set needs it before it holds data that matters. The others can follow later. */
  public boolean isRequired() {
    return this != ZONES && this != SECOND_REPOSITORY && this != REHEARSAL;
  }

  Verdict verdict(DeclaredDeployment of) {
    return switch (this) {
      case MEMBERS -> worst(of.parts(), it -> new AvailabilityItems(of, it).members());
      case SPREADING -> worst(of.parts(), it -> new AvailabilityItems(of, it).spreading());
      case DISRUPTION_BUDGET -> worst(of.parts(), it -> new AvailabilityItems(of, it).budget());
      case RESOURCES -> worst(of.parts(), it -> new AvailabilityItems(of, it).resources());
      case ROOM -> TrialPlacement.verdict(of);
      case VERSION -> worst(of.parts(), it -> new AvailabilityItems(of, it).version());
      case KERNEL -> worst(of.parts(), it -> new AvailabilityItems(of, it).kernel());
      case STORAGE_CLASS -> worst(of.sets(), it -> new StorageItems(of, it).storageClass());
      case VOLUME_GROWTH -> worst(of.sets(), it -> new StorageItems(of, it).growth());
      case AUTHENTICATION -> worst(of.parts(), it -> new SecurityItems(of, it).authentication());
      case TLS -> worst(of.parts(), it -> new SecurityItems(of, it).tls());
      case CERTIFICATE_RENEWAL -> worst(of.sets(), it -> new SecurityItems(of, it).renewal());
      case APPLICATION_USER -> SecurityItems.user(of);
      case NETWORK_POLICY -> worst(of.parts(), it -> new SecurityItems(of, it).networkPolicy());
      case ADMISSION_POLICY -> SecurityItems.admissionPolicy(of);
      case BACKUPS -> worst(of.sets(), it -> new StorageItems(of, it).backups());
      case BACKUP_SPACE ->
          worst(of.sets().reversed(), it -> new StorageItems(of, it).backupSpace());
      case RESTORE_TEST -> worst(of.sets(), it -> new StorageItems(of, it).restoreTest());
      case MONITORING -> worst(of.sets(), it -> new MonitoringItem(of, it).verdict());
      case ZONES -> worst(of.sets(), it -> new AvailabilityItems(of, it).zones());
      case SECOND_REPOSITORY -> worst(of.sets(), it -> new StorageItems(of, it).secondRepository());
      case REHEARSAL -> new StorageItems(of, of.sets().getFirst()).rehearsal();
    };
  }

  /** The worst part of a sharded cluster counts. It is named if others are in a better state. */
  private static Verdict worst(List<DeclaredSet> parts, Function<DeclaredSet, Verdict> rule) {
    List<Verdict> all = parts.stream().map(rule).toList();
    Verdict worst = Collections.min(all, Comparator.comparing(Verdict::state));
    return all.stream().allMatch(it -> it.state() == worst.state())
        ? worst
        : new Verdict(
            worst.state(),
            worst
                .finding()
                .withCause(parts.get(all.indexOf(worst)).name() + ": " + worst.finding().cause()));
  }
}
