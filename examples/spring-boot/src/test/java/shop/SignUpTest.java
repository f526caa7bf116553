package shop;

import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.data.mongodb.core.MongoTemplate;

class SignUpTest extends WithMongo {
  @Test
  void anAddressSignsUpOnlyOnce(@Autowired MongoTemplate mongo) {
    mongo.insert(new Customer("ann", "ann@example.com"));

    assertThrows(
        DuplicateKeyException.class, () -> mongo.insert(new Customer("bob", "ann@example.com")));
  }
}
