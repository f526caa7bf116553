package io.setkeeper.operations.security.auth;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.manifests.pod.PodAuthentication;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.ClientConnection;
import io.setkeeper.mongodb.connection.Credentials;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The users and clients of a {@link FakeSet} of three members with MongoDB 8.0. */
final class FakeMembers implements AuthMembers {
  final FakeSet set;
  final Map<String, List<String>> users = new HashMap<>();
  Optional<List<ClientConnection>> connections = Optional.of(List.of());
  boolean acceptsPassword = true;
  Optional<Credentials> sidecarUser = Optional.empty();
  int unansweredRoleRequests;

  private final Consumer<String> changes;

  /** Reports each new user and each new mode of the pod template to {@code changes}. */
  FakeMembers(ProcedureFixture fixture, String name, Consumer<String> changes) {
    this.changes = changes;
    set = new FakeSet(fixture, name, 3);
    set.mongod().put("image", "mongo").withObject("/lifecycle/preStop/httpGet").put("port", 8427);
    set.afterPatch(
        _ -> changes.accept(PodAuthentication.modeOf(PodTemplate.of(set.statefulSet)).name()));
    run(new MongoVersion(8, 0));
  }

  void run(MongoVersion release) {
    set.versions = new Compatibility(release, release, false);
  }

  /** Gives the set one member for each priority. */
  void prioritize(int... priorities) {
    set.members =
        FakeSet.voters(priorities.length).stream()
            .map(it -> it.with(1, priorities[it.id()]))
            .toList();
  }

  void addHorizons() {
    Map<String, HostPort> horizons = Map.of("external", new HostPort("db.example.org", 27017));
    set.members = set.members.stream().map(it -> it.withHorizons(horizons)).toList();
  }

  @Override
  public ObservedSet read() {
    return set.read();
  }

  @Override
  public PodTemplate template(ObservedSet seen) {
    return seen.view().template(ConfigMaps.NONE);
  }

  @Override
  public List<StepReason> warnings(ObservedSet seen) {
    return List.of();
  }

  @Override
  public Optional<Map<String, List<String>>> roles(ObservedSet seen) {
    return unansweredRoleRequests-- > 0 ? Optional.empty() : Optional.of(users);
  }

  @Override
  public Optional<Credentials> sidecarUser(PodTemplate template) {
    return sidecarUser;
  }

  @Override
  public Optional<Boolean> accepts(ObservedSet seen, Credentials credentials) {
    return Optional.of(acceptsPassword);
  }

  @Override
  public Optional<List<ClientConnection>> connections(ObservedSet seen) {
    return connections;
  }

  @Override
  public Optional<Outcome> createUser(ObservedSet seen, Credentials user) {
    users.put(user.toString(), List.of("root@admin"));
    changes.accept(user.toString());
    return Optional.of(new Outcome.Done());
  }

  @Override
  public void shortenQuiescing(ObservedSet routers) {
    changes.accept("quiesce");
  }

  @Override
  public void close() {}
}
