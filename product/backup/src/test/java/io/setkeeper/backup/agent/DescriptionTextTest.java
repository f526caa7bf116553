package io.setkeeper.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.backup.agent.ManifestArchiver.DescriptionText;
import java.util.Map;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.junit.jupiter.api.Test;

class DescriptionTextTest {
  @Test
  void theUserIsKeptAndNoPassword() {
    Map<String, String> environment =
        Map.of(
            "MONGODB_USERNAME", "keeper",
            "MONGODB_PASSWORD", "sesame",
            "MONGO_TLS_PASS", "sesame",
            "RESTIC_PASSWORD", "sesame",
            "AWS_SECRET_ACCESS_KEY", "sesame");

    assertThat(DescriptionText.of("{}", "[]", environment, new BsonDocument()))
        .contains("keeper")
        .doesNotContain("sesame");
  }

  @Test
  void mongodsOptionsAreKeptOnlyInPlaceOfAConfigFile() {
    BsonDocument options = BsonDocument.parse("{net: {port: 27100}}");
    assertThat(DescriptionText.of("{}", "[]", Map.of(), options)).doesNotContain("27100");

    options.put("config", new BsonString("/etc/mongod.conf"));
    assertThat(DescriptionText.of("{}", "[]", Map.of(), options)).contains("27100");
  }
}
