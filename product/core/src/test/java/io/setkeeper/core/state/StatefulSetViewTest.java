package io.setkeeper.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StatefulSetViewTest {
  private static StatefulSetView.Known mongo(AnnotationSpec annotations) {
    return new StatefulSetView.Known("default", "mongo", 3, 0, false, true, annotations);
  }

  @Test
  void findsTheOrdinalInAMembersHost() {
    assertThat(
            mongo(AnnotationSpec.NONE)
                .ordinalOf(HostPort.parse("mongo-12.mongo.default.svc:27017")))
        .hasValue(12);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"mongo.x", "mongo-x.mongo", "mongo-01.mongo", "other-0.mongo", "10.0.0.1"})
  void aHostOfSomebodyElseHasNoOrdinal(String host) {
    assertThat(mongo(AnnotationSpec.NONE).ordinalOf(HostPort.parse(host))).isEmpty();
  }

  @Test
  void theSizeIsTheAnnotationsWhereItSays() {
    assertThat(mongo(asking(OptionalInt.of(5), List.of())).size()).isEqualTo(5);
  }

  @Test
  void aSizeThatCantBeUnderstoodRemovesNobody() {
    AnnotationSpec.Fault fault = new AnnotationSpec.Fault(Annotations.SIZE, "'many' is no number");

    assertThat(mongo(asking(OptionalInt.empty(), List.of(fault))).definesMembers()).isFalse();
  }

  private static AnnotationSpec asking(OptionalInt size, List<AnnotationSpec.Fault> faults) {
    return AnnotationSpec.NONE.withSize(size).withFaults(faults);
  }
}
