package io.setkeeper.web;

import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.state.AccessFailure;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.status.explain.SetExplanation;
import io.setkeeper.status.problem.DisplayedState;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The members of a set, and its pods that are no members, with their places. Pure. */
record MemberJson(SetDetail.Members read) {
  /**
   * What a member is doing.
   *
   * @param kind as in the history, or {@code outside} for a pod that is no member
   * @param state the same for a person, and more exact
   */
  record Role(String kind, String state) {
    static final Role DOWN = new Role("away", "down");
    static final Role SILENT = new Role("unknown", "no answer");
    static final Role SEEDING = new Role("syncing", "seeding");
    static final Role OUTSIDE = new Role("outside", "not a member");

    static Role of(MemberState state) {
      String name = state.name().toLowerCase(Locale.ROOT);
      return switch (state) {
        case PRIMARY, SECONDARY, ARBITER -> new Role(name, name);
        case STARTUP2 -> new Role("syncing", "syncing");
        case STARTUP, RECOVERING, ROLLBACK -> new Role("syncing", name);
        case DOWN, REMOVED -> new Role("away", name);
        case UNKNOWN -> SILENT;
      };
    }

    boolean replicates() {
      return kind.equals("secondary") || kind.equals("syncing");
    }
  }

  /** All of them, by ordinal. */
  List<ObjectNode> all() {
    SetExplanation seen = read.explanation();
    List<Pod> inConfig = members().flatMap(member -> seen.pod(member).stream()).toList();
    return Stream.concat(
            members().map(this::member),
            seen.snapshot().pods().stream()
                .filter(pod -> !inConfig.contains(pod))
                .map(this::outsider))
        .sorted(
            Comparator.comparing(
                json -> Json.text(json, "name"),
                Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder())))
        .toList();
  }

  private Stream<Member> members() {
    return read.explanation().config().stream().flatMap(config -> config.members().stream());
  }

  private ObjectNode member(Member member) {
    Role role = role(member);
    ObjectNode json = json(name(member), read.explanation().pod(member), role);
    json.put("votes", member.voting() ? member.votes() : 0);
    if (role.replicates()) {
      read.state().status().members().stream()
          .filter(it -> it.id() == member.id())
          .forEach(it -> it.lagSeconds().ifPresent(lag -> json.put("lagSeconds", lag)));
      members()
          .filter(it -> it.id() == read.syncSources().getOrDefault(member.id(), -1))
          .filter(it -> !role(it).equals(Role.DOWN))
          .forEach(source -> json.put("syncSource", name(source)));
    }
    if (member.hidden()) {
      Json.list(json, "notes").add("hidden");
    }
    if (member.delaySecs() > 0) {
      Json.list(json, "notes").add("delayed by %d s".formatted(member.delaySecs()));
    }
    return json;
  }

  private ObjectNode outsider(Pod pod) {
    boolean isKnown =
        read.explanation().config().isPresent() || !(answer(pod) instanceof Mongod.Unknown);
    ObjectNode json = json(pod.name(), Optional.of(pod), isKnown ? Role.OUTSIDE : Role.SILENT);
    return isKnown ? json.put("votes", 0) : json;
  }

  /** The others learn of a change only with a heartbeat, so the member's own answer counts too. */
  private Role role(Member member) {
    Optional<Pod> pod = read.explanation().pod(member);
    MemberState byOthers = DisplayedState.of(read.explanation().snapshot(), member);
    if (pod.isEmpty()) {
      return Role.of(byOthers);
    }
    return switch (answer(pod.get())) {
      case Mongod.Unknown silent when silent.refused() || !pod.get().running() -> Role.DOWN;
      case Mongod.InSet own when byOthers != MemberState.DOWN -> Role.of(own.state());
      default -> Role.of(byOthers);
    };
  }

  private Mongod answer(Pod pod) {
    return read.explanation().snapshot().mongod(pod.name());
  }

  /** A member keeps the name of its pod while that is gone. */
  private String name(Member member) {
    SetExplanation seen = read.explanation();
    OptionalInt ordinal =
        seen.snapshot().statefulSet() instanceof StatefulSetView.Known set
            ? MemberNames.presumedOrdinal(seen.snapshot(), set, member.host())
            : OptionalInt.empty();
    return seen.pod(member)
        .map(Pod::name)
        .orElseGet(() ->
            ordinal.isPresent()
                ? seen.statefulSet() + "-" + ordinal.getAsInt()
                : member.host().toString());
  }

  private ObjectNode json(String name, Optional<Pod> pod, Role ofMongod) {
    boolean isSeeding = read.state().status().isSeeding(name);
    Role role = isSeeding ? Role.SEEDING : ofMongod;
    ObjectNode json = Json.object().put("name", name).put("hasPod", pod.isPresent());
    json.put("role", role.kind()).put("state", role.state());
    json.put("zone", read.zones().get(name));
    json.put("node", pod.flatMap(it -> it.placement().node()).orElse(null));
    ArrayNode notes = json.putArray("notes");
    if (pod.isEmpty()) {
      notes.add(read.state().status().origin(name));
    }
    pod.map(this::answer).flatMap(AccessFailure::kindOf).ifPresent(it -> notes.add(it.text()));
    read.state().status().syncs().stream()
        .filter(it -> it.pod().equals(name) && !it.report().detail().isEmpty())
        .forEach(it -> notes.add(isSeeding ? it.report().detail() : it.report().line()));
    read.state().pods().stream()
        .filter(it -> it.name().equals(name) && !it.isReady() && !isSeeding)
        .forEach(it -> notes.add(it.status().equals("Running") ? "not ready" : it.status()));
    return json;
  }
}
