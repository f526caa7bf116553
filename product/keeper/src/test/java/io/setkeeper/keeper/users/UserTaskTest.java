package io.setkeeper.keeper.users;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.core.users.ConnectionOptions;
import io.setkeeper.core.users.Declaration;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.keeper.Sets;
import io.setkeeper.kubernetes.SetScope;
import io.setkeeper.mongodb.connection.SetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UserTaskTest {

  static Optional<UserTask> task(int replicas, MemberState own) {
    var set =
        new StatefulSetView.Known(
            "copy",
            "db",
            replicas,
            0,
            false,
            true,
            AnnotationSpec.NONE,
            Set.of(),
            new UserAnnotations(Map.of(Annotations.USERS, "a")));
    return UserTask.of(
        Sets.snapshot(Sets.pods(), Sets.inSet(0, own)).withStatefulSet(set),
        new SetScope("copy", "db", Map.of(), "db", "local", 1),
        true);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 7})
  void theConnectionStringHasTheSetsOwnNamesAtAnySize(int replicas) {
    var user =
        new Declaration.User(
            "a", Principal.user("a@b", "shop"), List.of(), "+ %/ä", Optional.of("/my ca"));

    assertThat(
            task(replicas, MemberState.PRIMARY)
                .orElseThrow()
                .address()
                .connection(user, Optional.of("PEM")))
        .containsEntry("ca.crt", "PEM")
        .containsEntry(
            "uri",
            "mongodb://a%40b:%2B%20%25%2F%C3%A4@db-0.db.copy.svc.local:1,db-1.db.copy.svc.local:1,db-2.db.copy.svc.local:1/shop?replicaSet=rs0&authSource=shop&tls=true&tlsCAFile=/my%20ca");
  }

  @Test
  void aUserCanDeclineTlsExceptForTheExternalAddress() {
    var options = new ConnectionOptions(List.of(new ConnectionOptions.Option("tls", "false")));
    var user =
        new Declaration.User(
            "a", Principal.user("a", "shop"), List.of(), "p", Optional.of("/ca"), options);
    var address = new SetAddress("rs0", List.of("in"), "primary", 1, List.of("out"), true);

    assertThat(address.connection(user, Optional.of("PEM")))
        .containsEntry("uri", "mongodb://a:p@in/shop?replicaSet=rs0&authSource=shop&tls=false")
        .containsEntry(
            "uri-external", "mongodb://a:p@out/shop?replicaSet=rs0&authSource=shop&tls=true");
  }

  @Test
  void theUsersOptionsAreInTheConnectionStringsOfMembersAndRouters() {
    var user =
        new Declaration.User(
            "a",
            Principal.user("a", "shop"),
            List.of(),
            "p",
            Optional.empty(),
            ConnectionOptions.FAILOVER);
    UserTask members = task(3, MemberState.PRIMARY).orElseThrow();

    for (UserTask task :
        List.of(members, members.through(List.of(HostPort.parse("r-0")), List.of()))) {
      assertThat(task.address().connection(user, Optional.empty()).get("uri"))
          .endsWith("authSource=shop&connectTimeoutMS=3000&heartbeatFrequencyMS=2000&tls=true");
    }
  }

  @Test
  void whileTheRoutersAreUnknownOnlyAnAddressInThisNamespaceStays() {
    var user =
        new Declaration.User("a", Principal.user("a", "shop"), List.of(), "p", Optional.empty());
    UserTask task = task(3, MemberState.PRIMARY).orElseThrow();
    Function<String, Map<String, String>> published =
        router ->
            task.through(
                    List.of(HostPort.parse(router)),
                    List.of(HostPort.parse("db.example.org:30000")))
                .address()
                .connection(user, Optional.empty());
    SetAddress unknown = task.through(List.of(), List.of()).address();

    assertThat(published.apply("r-0"))
        .containsEntry("uri", "mongodb://a:p@r-0:27017/shop?authSource=shop&tls=true")
        .containsEntry(
            "uri-external", "mongodb://a:p@db.example.org:30000/shop?authSource=shop&tls=true");
    assertThat(unknown.isIn(published.apply("r-0.r.copy.svc.local"), user, Optional.empty()))
        .isTrue();
    assertThat(unknown.isIn(published.apply("r-0.r.original.svc.local"), user, Optional.empty()))
        .isFalse();
  }

  @Test
  void aSecondaryReadsNoSecret() {
    assertThat(task(3, MemberState.SECONDARY)).isEmpty();
  }
}
