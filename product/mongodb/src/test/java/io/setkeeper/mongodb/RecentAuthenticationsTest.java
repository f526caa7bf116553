package io.setkeeper.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.mongodb.AuthCommands.RecentAuthentications;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.junit.jupiter.api.Test;

class RecentAuthenticationsTest {

  @Test
  void onlySuccessfulAuthenticationsOfTheLastSecondsCount() {
    BsonArray log =
        new BsonArray(
            Stream.of(
                    line(10, 5286306, "user: 'app', db: 'shop', client: '10.0.0.1:1'"),
                    line(50, 5286306, "user: 'app', db: 'shop', client: '10.0.0.2:1'"),
                    line(
                        50,
                        20250,
                        "principalName: 'app', authenticationDatabase: 'shop', remote:"
                            + " '10.0.0.3:1'"),
                    line(50, 5286307, "user: 'app', db: 'shop', client: '10.0.0.4:1'"),
                    line(50, 5286306, "user: 'cut off"))
                .map(BsonString::new)
                .toList());
    Script mongod =
        new Script()
            .reply("hello", "{ok: 1, localTime: {$date: '2026-01-01T10:00:59Z'}}")
            .reply("getLog", new BsonDocument("log", log).append("ok", new BsonInt32(1)).toJson());

    assertThat(RecentAuthentications.read(mongod, Duration.ofSeconds(15)))
        .isEqualTo(Map.of("app@shop", Set.of("10.0.0.2", "10.0.0.3")));
  }

  private static String line(int second, int id, String attributes) {
    return "{t: {$date: '2026-01-01T11:00:%d.000+01:00'}, \"id\":%d, attr: {%s}}"
        .formatted(second, id, attributes);
  }
}
