package io.setkeeper.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.users.Declaration;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UsersView;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StoredUsersTest {
  private static final Declaration.User NEXT =
      new Declaration.User(
          "a", Principal.user("app-alt", "shop"), List.of(), "sesame", Optional.empty());

  private final Script mongod =
      new Script()
          .reply("system.roles", "{cursor: {firstBatch: []}}")
          .reply(
              "system.users",
              """
              {cursor: {firstBatch: [{user: "app", db: "shop", roles: [{role: "clerk", db: "shop"}],
                customData: {team: "cart", setkeeper: {secret: "a"}},
                authenticationRestrictions: [{clientSource: ["10.0.0.0/8"]}]}]}}\
              """);

  private StoredUsers read() throws IOException {
    return StoredUsers.read(mongod, List.of(NEXT), new PasswordCheck());
  }

  @Test
  void theNextUserOfASecretKeepsTheRestrictionsOfTheFormer() throws IOException {
    mongod.reply("createUser", "{ok: 1}");
    assertThat(read().put(NEXT)).isEqualTo(new Outcome.Done());
    assertThat(mongod.told).singleElement().asString().contains("10.0.0.0/8", "cart");
  }

  @Test
  void aRoleThatAnybodyHasIsNotDropped() throws IOException {
    assertThat(read().drop(Principal.role("clerk", "shop"))).asString().contains("user app@shop");
    assertThat(mongod.told).isEmpty();
  }

  @Test
  void aNewPrimaryReclaimsAnUnmarkedUserOnlyIfItsConnectionSecretIsWritten() throws IOException {
    StoredUsers users = unmarked();
    var _ = users.reclaim(List.of(NEXT), List.of(), _ -> false);
    assertThat(users.differences(NEXT)).isEmpty();

    var _ = users.reclaim(List.of(NEXT), List.of(), _ -> true);
    assertThat(users.differences(NEXT)).contains(UsersView.Declared.OWNER);
  }

  @Test
  void aUserWhoseMarkAPersonHasRemovedIsNotReclaimed() throws IOException {
    String id = unmarked().all().getFirst().id();
    List<UsersView.Stored> memory =
        List.of(new UsersView.Stored(NEXT.principal(), id, Optional.of("a")));

    for (int reading = 0; reading < 2; reading++) {
      StoredUsers users = unmarked();
      memory = users.reclaim(List.of(NEXT), memory, _ -> true);
      assertThat(users.differences(NEXT)).isEmpty();
    }
  }

  private StoredUsers unmarked() throws IOException {
    mongod.reply(
        "system.users", "{cursor: {firstBatch: [{user: 'app-alt', db: 'shop', roles: []}]}}");
    return read();
  }

  @Test
  void onlyARefusalOfTheContentIsFinal() throws IOException {
    mongod.error("createUser", 2, "bad");
    assertThat(StoredUsers.isAboutContent(read().put(NEXT))).isTrue();
    mongod.error("createUser", 14031, "no space");
    assertThat(StoredUsers.isAboutContent(read().put(NEXT))).isFalse();
  }
}
