package io.setkeeper.keeper.users;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.core.users.UserStatus;
import io.setkeeper.core.users.UsersView;
import io.setkeeper.kubernetes.UserReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UserReporterTest {
  @Test
  void aKeyWithoutEffectGetsOneEventAndItsUserStaysReady() {
    UserAnnotations named = new UserAnnotations(Map.of(Annotations.USERS, "a"));
    Principal user = Principal.user("ann", "shop");
    String warning = "the key mechanisms of Secret a has no effect";
    UsersView view =
        new UsersView.Known(
            named,
            List.of(
                new UsersView.Declared(
                    "a",
                    user,
                    List.of(),
                    List.of(),
                    List.of(),
                    new UsersView.Binding.Current(),
                    Optional.of(warning))),
            List.of(),
            List.of(new UsersView.Stored(user, "1", Optional.of("a"))),
            Map.of());
    List<String> events = new ArrayList<>();
    UserReporter reporter = new UserReporter(_ -> new Outcome.Done(), events::add);

    reporter.accept(new UserReport(named, 1, view));
    reporter.accept(new UserReport(named, 2, view));

    assertThat(events).containsExactly(warning);
    UserStatus status = UserStatus.of(view).getFirst();
    assertThat(status.state()).isEqualTo(UserStatus.State.READY);
    assertThat(status.detail()).endsWith("Warning: " + warning);
  }
}
