package io.setkeeper.repository.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.OpTime;
import java.util.stream.Stream;
import org.bson.RawBsonDocument;
import org.junit.jupiter.api.Test;

class WorkCounterTest {
  @Test
  void theOperationsOfATransactionCountOnceAndOnlyInTheirSegment() {
    RawBsonDocument entry =
        (RawBsonDocument)
            RawBsonDocument.parse(
                    "{op: 'n', inBatch: {op: 'c', o: {applyOps: [{op: 'i'}, {op: 'u'}, {op: 'd'}]}}}")
                .getDocument("inBatch");
    WorkCounter counter = new WorkCounter();
    Stream.of(2, 3, 3, 4).forEach(second -> counter.add(new OpTime(1, second, 1), entry));

    assertThat(counter.ofSegment(new OpTime(1, 1, 1), new OpTime(1, 3, 1)).total()).isEqualTo(26);
    assertThat(counter.ofSegment(new OpTime(1, 3, 1), new OpTime(1, 4, 1)).total()).isEqualTo(13);
  }
}
