package io.setkeeper.operations.sharding.convert;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.sharding.ConversionStep;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Plural;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.manifests.drift.ChartValues;
import io.setkeeper.manifests.sharding.ClusterParts;
import io.setkeeper.operations.sharding.ConversionReason;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** What a person reads before and after a conversion. Pure. */
record ConversionMessages(ObservedConversion now, Path directory) {
  StepReason describe(ConversionStep step) {
    ObservedSet set = now.set();
    return switch (step) {
      case BEGIN -> ConversionReason.BEGIN.with();
      case EXTEND_CERTIFICATE ->
          ConversionReason.EXTEND_CERTIFICATE.with(
              now.certificate().orElseThrow().extension().secret());
      case CREATE_PARTS ->
          ConversionReason.CREATE_PARTS.with(
              Plural.of(Math.min(set.pods(), ClusterParts.CONFIG_SERVERS), "config server"),
              Plural.of(now.wanted().routers(), "router"));
      case GIVE_ROLE ->
          ConversionReason.GIVE_ROLE.with(
              now.wanted().options().stream()
                  .flatMap(List::stream)
                  .collect(Collectors.joining(" ")),
              set.rollOutTime());
      case ADMIT -> ConversionReason.ADMIT.with();
      case MOVE_USERS ->
          (now.wanted().users().isAbsent()
                  ? ConversionReason.WRITE_MANIFESTS
                  : ConversionReason.MOVE_USERS)
              .with(directory);
    };
  }

  List<StepReason> notes() {
    List<StepReason> notes = new ArrayList<>(List.of(ConversionReason.NO_WAY_BACK.with()));
    if (now.set().versions().filter(it -> it.release().isSince(8, 1)).isPresent()) {
      notes.add(ConversionReason.NO_DIRECT_DDL.with());
    }
    return notes;
  }

  List<StepReason> summary() {
    ObservedSet set = now.set();
    List<String> connections = now.movedUsers().connections();
    List<StepReason> lines = new ArrayList<>(List.of(ConversionReason.CONVERTED.with()));
    if (ChartValues.isOfChart(set.statefulSet())) {
      lines.add(ConversionReason.KEEP_PARTS.with(directory));
    } else {
      lines.add(ConversionReason.KEEP_MANIFESTS.with(directory));
      if (!connections.isEmpty()) {
        lines.add(ConversionReason.REMOVE_USER_OBJECTS.with(connections));
      }
    }
    now.certificate()
        .map(ClusterCertificate::extension)
        .filter(it -> it.managedAs().isEmpty())
        .ifPresent(it -> lines.add(ConversionReason.KEEP_CERTIFICATE.with(it.secret())));
    set.status().backup().ifPresent(_ -> lines.add(ConversionReason.BACK_UP.with()));
    String hosts =
        now.cluster().orElseThrow().snapshot().layout().routers().stream()
            .map(HostPort::toString)
            .collect(Collectors.joining(","));
    lines.add(
        ConversionReason.MOVE_CLIENTS.with(
            "mongodb://" + hosts + (now.certificate().isPresent() ? "/?tls=true" : "/")));
    if (!connections.isEmpty()) {
      lines.add(ConversionReason.RESTART_CLIENTS.with(connections));
    }
    lines.add(ConversionReason.THEN_FINISH.with());
    return lines;
  }
}
