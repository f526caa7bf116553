package shop;

import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.data.mongodb.core.MongoTemplate;

class ProfileTest extends WithMongo {
  @Test
  void nobodyChangesToTheAddressOfAnother(@Autowired MongoTemplate mongo) {
    mongo.insert(new Customer("ann", "ann@example.com"));
    mongo.insert(new Customer("bob", "bob@example.com"));

    assertThrows(
        DuplicateKeyException.class, () -> mongo.save(new Customer("bob", "ann@example.com")));
  }
}
