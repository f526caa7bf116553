package io.setkeeper.keeper.users;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.core.users.UserChange;
import io.setkeeper.core.users.UserStatus;
import io.setkeeper.core.users.UsersView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StandbyUsersTest {
  private static final Principal APP = Principal.user("app", "shop");
  private static final List<UsersView.Stored> EXISTING =
      List.of(new UsersView.Stored(APP, "1", Optional.of("original")));

  private static UserStatus status(List<UsersView.Stored> stored, String... differences) {
    UsersView.Declared copy =
        new UsersView.Declared(
            "copy",
            APP,
            List.of(),
            List.of(),
            List.of(differences),
            new UsersView.Binding.Outdated(true));
    return UserStatus.of(
            StandbyUsers.of(
                new UsersView.Known(
                    new UserAnnotations(Map.of()), List.of(copy), List.of(), stored, Map.of())))
        .getFirst();
  }

  @Test
  void aDroppedUserAndAnOutdatedPasswordAreOnlyReported() {
    assertThat(List.of(status(List.of()), status(EXISTING, "password")))
        .allMatch(it -> it.change().isEmpty() && it.state() == UserStatus.State.PROBLEM);
  }

  @Test
  void theConnectionSecretIsWrittenWhateverTheActiveSiteCallsTheDeclaration() {
    assertThat(status(EXISTING).change())
        .contains(new UserChange(UserChange.Type.PUBLISH, APP, "copy"));
  }
}
