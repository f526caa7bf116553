package io.setkeeper.remote.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.mongodb.connection.Credentials;
import org.junit.jupiter.api.Test;

class ClientUriTest {
  @Test
  void aStringWithoutOptionsGetsItsFirstDatabaseAndCredentials() {
    String shop = ClientUri.withDatabase("mongodb://a:1,b:2/", "shop");
    assertThat(
            ClientUri.withCredentials(
                ClientUri.withDatabase(shop, "other"), Credentials.of("me", "a?b")))
        .isEqualTo("mongodb://me:a%3Fb@a:1,b:2/shop?authSource=admin");
  }
}
