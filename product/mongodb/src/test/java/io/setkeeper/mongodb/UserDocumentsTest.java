package io.setkeeper.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.users.Declaration;
import io.setkeeper.core.users.Principal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.junit.jupiter.api.Test;

class UserDocumentsTest {

  @Test
  void aRoleWithCopiedPrivilegesHasNoMark() {
    BsonDocument role =
        UserDocuments.put(
                new Declaration.Role("a", Principal.role("clerk", "shop"), List.of(), Set.of()),
                Optional.empty(),
                false)
            .append("db", new BsonString("shop"));

    assertThat(UserDocuments.stored(role.append("role", new BsonString("clerk"))).secret())
        .contains("a");
    assertThat(UserDocuments.stored(role.append("role", new BsonString("copy"))).secret())
        .isEmpty();
  }

  @Test
  void anUpdateOfRolesKeepsThePasswordAndOtherCustomData() {
    var user =
        new Declaration.User(
            "a", Principal.user("app", "shop"), List.of(), "sesame", Optional.empty());

    assertThat(
            UserDocuments.put(
                user, Optional.of(BsonDocument.parse("{customData: {team: 1}}")), false))
        .isEqualTo(
            BsonDocument.parse(
                "{updateUser: 'app', roles: [], customData: {team: 1, setkeeper: {secret: 'a'}}}"));
  }
}
