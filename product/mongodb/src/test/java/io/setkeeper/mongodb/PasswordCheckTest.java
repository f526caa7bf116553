package io.setkeeper.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.users.Declaration;
import io.setkeeper.core.users.Principal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PasswordCheckTest {
  /** The keys of the user app with the password "IX ä", derived with Python's hashlib. */
  private static final Map<String, String> KEYS =
      Map.of(
          "SCRAM-SHA-256",
          "1wExweTlKYlP2ijwKh/ky3ZDD8J5lalGsom/u92r2sc=",
          "SCRAM-SHA-1",
          "NuHq7lx2/Wcjdr/yMIzYf/FqPzg=");

  private final PasswordCheck check = new PasswordCheck();

  private boolean matches(String password, String mechanism, int rounds) {
    return check.matches(
        new Declaration.User(
            "a", Principal.user("app", "shop"), List.of(), password, Optional.empty()),
        BsonDocument.parse(
            "{'%s': {salt: 'c2FsdA==', iterationCount: %d, storedKey: '%s'}}"
                .formatted(mechanism, rounds, KEYS.get(mechanism))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"SCRAM-SHA-256", "SCRAM-SHA-1"})
  void aChangeOnEitherSideIsNoticed(String mechanism) {
    assertThat(matches("IX a", mechanism, 10)).isFalse();
    assertThat(matches("IX ä", mechanism, 10)).isTrue();
    assertThat(matches("IX ä", mechanism, 11)).isFalse();
  }

  @Test
  void aPasswordIsNormalizedAsMongodDoes() {
    assertThat(matches("\u2168\u00a0a\u0308\u00ad", "SCRAM-SHA-256", 10)).isTrue();
  }

  @Test
  void prohibitedCharactersAreNotAllowed() {
    assertThat(List.of("a\ue000", "a\u0627", "\u00ad")).noneMatch(PasswordCheck::isAllowed);
  }
}
