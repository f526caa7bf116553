package io.setkeeper.authoring.join;

import io.setkeeper.authoring.create.NewSet;
import io.setkeeper.core.join.SourceTags;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.SizeText;
import io.setkeeper.core.vitals.OplogSpec;
import io.setkeeper.core.vitals.OplogWindow;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.mongodb.survey.ServerSurvey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/** The volume size, oplog settings and tags that new members take from their source. Pure. */
record InheritedSettings(JoinRequest request, JoinSource source, NewSet asked, JoinSetup setup) {
  private static final long GIBIBYTE = 1L << 30;
  private static final long LARGEST_DEFAULT_OPLOG = 50 * GIBIBYTE;

  /** Tags that say where a member runs. A copy could make a write concern promise too much. */
  private static final Pattern LOCATION =
      Pattern.compile("(?i)zone|az|region|dc|datacenter|site|rack");

  private ServerSurvey survey() {
    return source.server().orElseThrow().survey();
  }

  private Optional<OplogWindow> sourceOplog() {
    return survey().replication().orElseThrow().oplog();
  }

  private List<Member> sourceMembers() {
    return survey().replication().orElseThrow().config().members().stream()
        .filter(it -> !it.arbiterOnly())
        .toList();
  }

  /**
   * Twice the data and the oplog. If the source has a PVC, only the used part of the oplog counts:
   * on a shared disk, its limit can be far above the PVC's size.
   */
  Quantity storage() {
    if (request.hasStorage()) {
      return asked.members().storage();
    }
    Optional<Quantity> present = source.workload().flatMap(SourceWorkload::volumeSize);
    long oplog =
        sourceOplog()
            .map(it -> Math.max(it.usedBytes(), present.isPresent() ? 0 : it.maxBytes()))
            .orElse(0L);
    long needed =
        survey().dataBytes()
            + Math.max(oplog, asked.options().oplog().spec().mebibytes().orElse(0L) << 20);
    Quantity twice =
        Quantity.parse(Math.max(1, Math.ceilDiv(2 * needed, GIBIBYTE)) + "Gi").orElseThrow();
    return Collections.max(List.of(present.orElse(asked.members().storage()), twice));
  }

  /** What the user has asked for, or else what the source has. */
  OplogSpec oplog() {
    OplogSpec given = asked.options().oplog().spec();
    OplogSpec declared = setup.declaredOplog();
    return new OplogSpec(
        given.mebibytes().or(declared::mebibytes).or(this::oplogSize),
        given
            .minRetention()
            .or(declared::minRetention)
            .or(() ->
                sourceOplog()
                    .map(OplogWindow::minRetention)
                    .filter(Duration::isPositive)
                    .map(it -> Duration.ofHours(Math.ceilDiv(it.toSeconds(), 3600)))));
  }

  /** On volumes that the user has chosen, mongod's default of 5% stays if it is larger. */
  private Optional<Long> oplogSize() {
    long byDefault =
        request.hasStorage() ? Math.min(storage().bytes() / 20, LARGEST_DEFAULT_OPLOG) : 0;
    return sourceOplog()
        .map(it -> Math.min(it.maxBytes(), oplogRoom()))
        .filter(it -> it >= byDefault)
        .map(it -> it >> 20)
        .filter(it -> it >= OplogSpec.MIN_MEBIBYTES);
  }

  private long oplogRoom() {
    return (storage().bytes() - survey().dataBytes()) / 2;
  }

  /**
   * The tags by ordinal, from the members that clients see. With fewer new members, each
   * combination is used once.
   */
  private List<Map<String, String>> tags() {
    List<Map<String, String>> all =
        sourceMembers().stream()
            .filter(it -> !it.hidden() && it.delaySecs() == 0)
            .map(SourceTags::of)
            .toList();
    all.forEach(it -> it.keySet().removeIf(LOCATION.asMatchPredicate()));
    int replicas = asked.members().replicas();
    return all.size() <= replicas
        ? all
        : all.stream().filter(it -> !it.isEmpty()).distinct().limit(replicas).toList();
  }

  /** The annotations that declare the tags. */
  Map<String, String> memberAnnotations() {
    Map<String, String> annotations = new TreeMap<>();
    List<Map<String, String>> tags = tags();
    for (int ordinal = 0; ordinal < tags.size(); ordinal++) {
      if (!tags.get(ordinal).isEmpty()) {
        ObjectNode settings = Json.object();
        tags.get(ordinal).forEach(settings.putObject("tags")::put);
        annotations.put(Annotations.MEMBER + ordinal, settings.toString());
      }
    }
    return annotations;
  }

  /** What was copied, and what was not. */
  List<String> notes() {
    List<String> notes = new ArrayList<>(oplogNotes());
    notes.addAll(memberNotes());
    if (!survey().options().tuning().isEmpty()) {
      notes.add(
          "These settings of the source's mongod were not copied: %s."
              .formatted(String.join(", ", survey().options().tuning())));
    }
    return notes;
  }

  private List<String> oplogNotes() {
    List<String> notes = new ArrayList<>();
    if (!oplog().isEmpty()) {
      notes.add("The new members' oplogs get %s.".formatted(oplog().text()));
    }
    if (sourceOplog().isEmpty()) {
      notes.add("The source's oplog settings can't be read, so they were not copied.");
    }
    long size =
        oplog()
            .mebibytes()
            .map(it -> it << 20)
            .orElse(Math.max(oplogRoom(), OplogSpec.MIN_MEBIBYTES << 20));
    sourceOplog()
        .filter(it -> it.maxBytes() >> 20 > size >> 20)
        .ifPresent(it ->
            notes.add(
                "The source has a larger oplog, of %s: see --storage and --oplog-size."
                    .formatted(SizeText.of(it.maxBytes()))));
    setup.oplogNote().ifPresent(notes::add);

    return notes;
  }

  private List<String> memberNotes() {
    List<String> notes = new ArrayList<>();
    memberAnnotations()
        .forEach((key, value) ->
            notes.add("A source member's tags were copied to %s: %s".formatted(key, value)));
    List<String> lost = new ArrayList<>();
    SourceTags.missing(sourceMembers(), tags()).forEach(it -> lost.add("the tags " + it));
    if (sourceMembers().stream().anyMatch(it -> it.hidden() || it.delaySecs() > 0)) {
      lost.add("hidden and delayed members");
    }
    if (sourceMembers().stream()
            .map(it -> List.of(it.priority(), (double) it.votes()))
            .distinct()
            .count()
        > 1) {
      lost.add("priorities and votes");
    }
    if (!lost.isEmpty()) {
      notes.add(
          "These member settings were not copied, or only in part: %s. If you rely on them, set setkeeper.io/member-N: docs/reference/sidecar.md#member-settings"
              .formatted(String.join("; ", lost)));
    }
    return notes;
  }
}
