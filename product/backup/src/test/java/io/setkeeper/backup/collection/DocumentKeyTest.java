package io.setkeeper.backup.collection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.bson.RawBsonDocument;
import org.junit.jupiter.api.Test;

class DocumentKeyTest {
  private static DocumentKey of(String tenant) {
    return DocumentKey.of(
        RawBsonDocument.parse("{_id: 7, tenant: %s}".formatted(tenant)), List.of("tenant.name"));
  }

  private final DocumentKey a = of("{name: 'a'}");
  private final DocumentKey b = of("{name: 'b'}");

  @Test
  void aDocumentIsMissingAlthoughAnotherShardStillHasItsId() {
    assertThat(a.isMissing(List.of(b), Set.of(a, b))).isTrue();
    assertThat(b.isMissing(List.of(b), Set.of(a, b))).isFalse();
  }

  @Test
  void aDocumentWhoseShardKeyMayHaveBeenUpdatedIsNotMissing() {
    assertThat(a.isMissing(List.of(b), Set.of(a))).isFalse();
    assertThat(a.isMissing(List.of(b, of("{name: 'c'}")), Set.of(a, b))).isFalse();
  }

  @Test
  void aMissingFieldOfTheShardKeyEqualsNull() {
    assertThat(of("1")).isEqualTo(of("{name: null}")).isEqualTo(of("{other: 1}"));
  }
}
