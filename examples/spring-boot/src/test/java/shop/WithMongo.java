package shop;

import io.setkeeper.junit.MongoReplicaSet;
import io.setkeeper.junit.ReplicaSet;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Its subclasses share one application context and one replica set. */
@SpringBootTest
@MongoReplicaSet(members = 1, database = "shop")
abstract class WithMongo {
  @DynamicPropertySource
  static void mongo(DynamicPropertyRegistry registry) {
    // Before Spring Boot 4, the property is spring.data.mongodb.uri.
    registry.add("spring.mongodb.uri", ReplicaSet.of(WithMongo.class)::uri);
  }
}
