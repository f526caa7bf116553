package io.setkeeper.manifests.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.ObjectText;
import io.setkeeper.manifests.text.ParsedFile;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PodEditorTest {
  private final ParsedFile file =
      ParsedFile.of(
          "",
          """
          spec:
            template:
              spec:
                imagePullSecrets: [{name: registry}]
                containers:
                - name: a
                  envFrom: [{configMapRef: {name: tuning, optional: true}}]
                - name: b
                  env:
                  # Keep this.
                  - {name: OLD, value: x}
          """);
  private final ObjectText object = file.objects().getFirst();
  private final PodEditor editor = PodEditor.ofCopy(object.tree());

  @Test
  void oneEditGivesTheSamePodAsTextAndAsPatch() {
    PodEditor.env(editor.containers().items().getLast())
        .addBefore("OLD"::equals, PodEditor.variable("NEW", "z"));

    ObjectText edited = file.edit(object, editor.edits());

    assertThat(edited.text()).containsSubsequence("NEW", "# Keep this.", "{name: OLD, value: x}");
    assertThat(PodTemplate.of(edited.tree())).isEqualTo(editor.pod());
    assertThat(editor.patch())
        .isEqualTo(
            Json.parse(
                """
                {"spec": {"containers": [{"name": "b", "env": [
                  {"$patch": "replace"}, {"name": "NEW", "value": "z"}, {"name": "OLD", "value": "x"}]}]}}
                """));
  }

  @Test
  void aPatchRemovesAContainerByReplacingItsList() {
    editor.containers().remove("a"::equals);

    assertThat(editor.patch().at("/spec/containers"))
        .containsExactly(
            Json.object().put("$patch", "replace"), editor.containers().items().getFirst());
  }

  @Test
  void aPodStartsWithoutItsOptionalReferencesAndPullSecrets() {
    editor.volumes().add(PodEditor.secretVolume("v", "access", Optional.empty(), "key"));
    PodReferences references = new PodReferences(editor.spec());

    assertThat(references.all().map(PodReferences.Reference::name))
        .containsExactly("access", "registry", "tuning");
    assertThat(references.required())
        .containsExactly(new PodReferences.Reference(Kind.SECRET, "access", "key", false));
  }
}
