package io.setkeeper.restore.newset;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.users.Declaration;
import io.setkeeper.core.users.Principal;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.users.UserObjects;
import io.setkeeper.mongodb.connection.SetAddress;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.restore.common.Original;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class ConnectionCopyTest {
  private final ObjectCopies copies =
      new ObjectCopies(
          Json.parse(
              """
              {"metadata": {"name": "db", "annotations": {"setkeeper.io/users": "app"}}}\
              """),
          "copy",
          Optional.empty());

  private static ObjectNode labelled() {
    return Json.parse(
        """
        {"metadata": {"name": "any", "labels": {"setkeeper.io/users-of": "db"}}}\
        """);
  }

  @Test
  void aReadOnlySetDeclaresNoUsersAndGetsNoPermissionsForSecrets() {
    assertThat(copies.statefulSet().toString()).doesNotContain(Annotations.USERS);
    assertThat(
            copies.of(
                List.of(
                    Original.manifest(Kind.ROLE, labelled()),
                    Original.manifest(Kind.ROLE_BINDING, labelled()))))
        .isEmpty();
  }

  @Test
  void aConnectionSecretOfThePodsLeadsToTheRestoredSet() {
    ObjectNode secret = labelled().put("type", UserObjects.CONNECTION_TYPE);
    secret.set("data", data("live", List.of("db.example.org:1")));

    Manifest copy = copies.of(List.of(Original.manifest(Kind.SECRET, secret))).getFirst();

    assertThat(copy.object().path("data")).isEqualTo(data("copy", List.of()));
  }

  private static ObjectNode data(String namespace, List<String> outside) {
    String domain = "." + namespace + ".svc.cluster.local";
    var user =
        new Declaration.User(
            "app", Principal.user("app", "shop"), List.of(), "a.live.svc.b", Optional.empty());
    ObjectNode data = Json.object();
    new SetAddress(
            "rs0",
            List.of("db-0.db" + domain, "db-1.db" + domain),
            "db-primary" + domain,
            27017,
            outside,
            false)
        .connection(user, Optional.empty())
        .forEach(
            (key, text) -> data.put(key, Base64.getEncoder().encodeToString(text.getBytes(UTF_8))));
    return data;
  }
}
