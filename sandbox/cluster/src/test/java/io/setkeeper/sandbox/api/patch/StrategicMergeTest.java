package io.setkeeper.sandbox.api.patch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.sandbox.Yaml;
import io.setkeeper.sandbox.store.StatusException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** The directives that {@code kubectl apply} sends when a manifest loses or moves something. */
class StrategicMergeTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          an element is deleted by its key | env: [{name: a}, {name: b}] | env: [{name: a, $patch: delete}] | env: [{name: b}]
          a missing element stays deleted  | env: [{name: b}] | env: [{name: a, $patch: delete}] | env: [{name: b}]
          a keyed list is replaced         | env: [{name: a}] | env: [{name: b}, {$patch: replace}] | env: [{name: b}]
          a list without a key is replaced | args: [a, b] | args: [c] | args: [c]
          an object is replaced            | limits: {cpu: 1} | limits: {$patch: replace, memory: 2} | limits: {memory: 2}
          an object is emptied             | limits: {cpu: 1} | limits: {$patch: delete} | limits: {}
          finalizers are a set             | finalizers: [a, b] | finalizers: [b, c] | finalizers: [a, b, c]
          a finalizer is deleted           | finalizers: [a, b] | $deleteFromPrimitiveList/finalizers: [a] | finalizers: [b]
          a volume gets another source     | volumes: [{name: v, emptyDir: {}}] | volumes: [{name: v, secret: {}, $retainKeys: [name, secret]}] | volumes: [{name: v, secret: {}}]
          a list is sorted                 | env: [{name: a}, {name: b}] | $setElementOrder/env: [{name: b}, {name: a}] | env: [{name: b}, {name: a}]
          a container's port has a key     | ports: [{containerPort: 1}, {containerPort: 2}] | ports: [{containerPort: 2, name: b}] | ports: [{containerPort: 1}, {containerPort: 2, name: b}]
          a Service's port has a key       | ports: [{port: 1}] | ports: [{port: 1, name: a}] | ports: [{port: 1, name: a}]
          """)
  void aPatchIsMergedAsInKubernetes(String what, String before, String patch, String after) {
    assertThat(merge(before, patch)).as(what).isEqualTo(Yaml.parse(after));
  }

  @Test
  void anElementWithoutItsKeyIsRefused() {
    assertThatThrownBy(() -> merge("containers: [{name: a}]", "containers: [{image: x}]"))
        .isInstanceOf(StatusException.class)
        .hasMessageContaining("does not contain declared merge key: name");
  }

  @Test
  void anUnknownDirectiveIsRefused() {
    assertThatThrownBy(() -> merge("spec: {}", "spec: {$patch: remove}"))
        .isInstanceOf(StatusException.class)
        .hasMessageContaining("unknown directive remove");
  }

  private static ObjectNode merge(String object, String patch) {
    return new Patch.Strategic(Yaml.parse(patch)).applyTo(Yaml.parse(object));
  }
}
