package io.setkeeper.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.core.users.UsersView;
import io.setkeeper.core.users.UsersView.Binding;
import io.setkeeper.manifests.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class UserReportTest {
  private static final UserAnnotations NAMED = new UserAnnotations(Map.of(Annotations.USERS, "a"));

  @Test
  void aCommandReadsWhatTheSidecarHasWritten() {
    Principal user = Principal.user("ann@example.org", "shop");
    Principal role = Principal.role("clerk", "admin");
    UsersView known =
        new UsersView.Known(
            NAMED,
            Stream.of(
                    new Binding.Current(),
                    new Binding.Current(Optional.of("w=1")),
                    new Binding.Outdated(false),
                    new Binding.Outdated(true),
                    new Binding.Unwritable("why"))
                .map(it ->
                    new UsersView.Declared(
                        "a",
                        user,
                        List.of(role),
                        List.of(role),
                        List.of("roles"),
                        it,
                        Optional.of("why")))
                .toList(),
            List.of(new UsersView.Unusable(Principal.Kind.ROLE, "b", "why")),
            List.of(
                new UsersView.Stored(user, "1", Optional.of("a")),
                new UsersView.Stored(role, "0", Optional.empty())),
            Map.of(role, "why"));

    assertThat(
            Stream.of(known, new UsersView.Pending("why"), new UsersView.Unavailable("why"))
                .map(it -> new UserReport(NAMED, 3, it)))
        .allSatisfy(it -> assertThat(UserReport.parse(it.text())).contains(it));
    assertThat(UserReport.parse("{")).isEmpty();
  }

  @Test
  void aCallerWithoutCredentialsGetsTheLatestReportUnlessTheAnnotationsHaveChanged() {
    UsersView latest = new UsersView.Unavailable("new");
    Map<String, UserReport> reports =
        Map.of(
            "db-0",
            new UserReport(NAMED, 1, new UsersView.Unavailable("old")),
            "db-1",
            new UserReport(NAMED, 2, latest),
            "db-2",
            new UserReport(NAMED, 2, new UsersView.Unavailable("old")));

    assertThat(UserReport.view(withUsers("a"), reports)).isEqualTo(latest);
    assertThat(UserReport.view(withUsers("a,b"), reports)).isInstanceOf(UsersView.Pending.class);
  }

  private static Snapshot withUsers(String names) {
    ObjectNode set = Json.object();
    Json.with(set, "metadata", "annotations").put(Annotations.USERS, names);
    return new Snapshot(
        "db-0",
        StateMapper.statefulSet(set, true),
        List.of(),
        List.of(),
        new PersistedState.None(),
        new LeaseView.Free(),
        Map.of());
  }
}
