package io.setkeeper.restore.inplace;

import static io.setkeeper.restore.inplace.InPlaceState.Side.PREVIOUS;
import static io.setkeeper.restore.inplace.InPlaceState.Side.RESTORED;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.StoredJson;
import io.setkeeper.mongodb.UserSnapshot;
import io.setkeeper.restore.inplace.SwitchUsers.Progress;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SwitchUsersTest {
  private static final String SET = "shop";

  @Test
  void goingBackLocksOnlyWhomTheRestoredSetHasRevoked() {
    SwitchUsers switched =
        SwitchUsers.NONE
            .recording(PREVIOUS, SET, users("kept:1 newer:1 rotated:1:m app:2:m early:2 keeper:1"))
            .recording(
                RESTORED,
                SET,
                users("kept:1 dropped:1 changed:1 app:locked:m early:locked keeper:1"));

    SwitchUsers back = goBack(switched, "kept:1 changed:2 app:3:m early:locked");

    assertThat(back.locking(PREVIOUS))
        .singleElement()
        .satisfies(it -> assertThat(it.revoked()).containsExactly("changed", "dropped", "rotated"));
  }

  @Test
  void aPasswordThatChangedBeforeTheRestoredSetWasRecordedIsLocked() {
    SwitchUsers switched =
        SwitchUsers.NONE
            .recording(PREVIOUS, SET, users("leaked:1 app:1:m"))
            .recording(RESTORED, SET, users("leaked:2 app:2:m"));

    assertThat(goBack(switched, "leaked:2 app:2:m").locking(PREVIOUS).getFirst().revoked())
        .containsExactly("leaked");
  }

  @Test
  void aRevokedRoleOrPrivilegeLocksItsHoldersOnTheOtherSide() {
    String same = "clerk:1 heir:1 demoted:1 promoted:1 app:1 clerk=desk heir=boss boss=desk ";
    String then = same + "demoted=read desk+=find,drop ";
    SwitchUsers switched =
        SwitchUsers.NONE
            .recording(PREVIOUS, SET, users(then + "promoted=read,root app=read"))
            .recording(RESTORED, SET, users(then + "promoted= app=read,write"));

    SwitchUsers back = goBack(switched, same + "demoted= desk+=find promoted=read app=read");

    assertThat(back.locking(PREVIOUS).getFirst().revoked())
        .containsExactly("clerk", "demoted", "heir");
  }

  @Test
  void theVolumesAreLockedAgainOnlyForAFurtherRevocation() {
    SwitchUsers locked =
        goBack(SwitchUsers.NONE.recording(RESTORED, SET, users("a:1 b:1")), "b:1")
            .lockedAhead(PREVIOUS, Progress.ON_VOLUMES);

    assertThat(goBack(locked, "b:1").locking(PREVIOUS)).isEmpty();
    assertThat(goBack(locked, "b:1").due(PREVIOUS)).hasSize(1);
    assertThat(goBack(locked, "b:2").locking(PREVIOUS).getFirst().revoked())
        .containsExactly("a", "b");
  }

  @Test
  void theArchiveIsSearchedOnceIfASetThatWasHealthyDoesNotAnswer() {
    SwitchUsers searching =
        SwitchUsers.NONE
            .recording(RESTORED, SET, users("a:1"))
            .leavingUnasked(RESTORED, PREVIOUS, SET);
    SwitchUsers searched = searching.lockedAhead(PREVIOUS, Progress.FAILED);

    assertThat(searching.locking(PREVIOUS).getFirst().since()).isEqualTo("before:20,4");
    assertThat(searched.leavingUnasked(RESTORED, PREVIOUS, SET)).isEqualTo(searched);
    assertThat(SwitchUsers.NONE.leavingUnasked(RESTORED, PREVIOUS, SET).due(PREVIOUS)).isEmpty();
  }

  @Test
  void format1Opens() {
    String stored =
        """
        {"parts":[{"side":"PREVIOUS","set":"shop","users":"1 id 1 20 3 a:1:m","revoked":["a"],
        "since":"","progress":"ON_VOLUMES"}]}\
        """;

    SwitchUsers users = StoredJson.read(stored, SwitchUsers.class).orElseThrow();

    assertThat(users.due(PREVIOUS)).hasSize(1);
    assertThat(users.users(PREVIOUS, SET)).contains(users("a:1:m"));
    assertThat(StoredJson.read(Json.MAPPER.writeValueAsString(users), SwitchUsers.class))
        .contains(users);
  }

  private static SwitchUsers goBack(SwitchUsers users, String now) {
    return users.leaving(RESTORED, PREVIOUS, SET, users(now), Set.of("keeper"));
  }

  private static UserSnapshot users(String words) {
    return UserSnapshot.parse("2 id 1 20 3 " + words).orElseThrow();
  }
}
