package io.setkeeper.manifests.modernize;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.testkit.Any;
import io.setkeeper.testkit.Property;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The properties that hold for every manifest, in every style of writing. */
class ModernizerPropertiesTest {
  private static Manifest manifest(Any any) {
    List<String> unused =
        new ArrayList<>(List.of("--smallfiles", "--rest", "--journal", "--bind_ip_all", "--auth"));
    return new Manifest(
        any.oneOf(List.of("apps/v1beta1", "apps/v1beta2", "apps/v1")),
        any.list(0, 3, each -> unused.remove(each.number(0, unused.size() - 1))),
        any.oneOf(List.of("", "cvallance/mongo-k8s-sidecar", "morphy/k8s-mongo-sidecar:1")),
        any.oneOf(List.of(0, 10, 90)),
        any.flag(),
        any.flag(),
        any.flag());
  }

  private static ModernizeOptions options(Any any) {
    String version = any.oneOf(List.of("", "1.20", "1.25", "1.29", "1.34"));
    return new ModernizeOptions(
        "setkeeper/keeper:1.0",
        false,
        version.isEmpty() ? Optional.empty() : Runs.target(version).kubernetes(),
        any.flag() ? Optional.of("standard") : Optional.empty(),
        "default");
  }

  @Test
  void aSecondRunChangesNothing() {
    Property.sample(
        60,
        any -> {
          Manifest manifest = any.value(ModernizerPropertiesTest::manifest);
          ModernizeOptions options = any.value(ModernizerPropertiesTest::options);
          Writing writing = any.oneOf(Writing.class);
          Result first = Runs.of(writing.write(manifest.tree()), options);
          Result second = Modernizer.modernize(first.files(), options);

          assertThat(second.changes()).isEmpty();
          assertThat(second.files()).isEqualTo(first.files());
        });
  }

  @Test
  void everyCommentSurvives() {
    Property.sample(
        60,
        any -> {
          Manifest manifest = any.value(ModernizerPropertiesTest::manifest);
          ModernizeOptions options = any.value(ModernizerPropertiesTest::options);
          String text = Writing.COMMENTED.write(manifest.tree());
          List<String> comments = Writing.comments(text);
          String after = Runs.of(text, options).files().getFirst().text();

          assertThat(comments).isNotEmpty();
          assertThat(Writing.comments(after)).containsAll(comments);
        });
  }

  @Test
  void theStyleOfWritingMakesNoDifference() {
    Property.sample(
        40,
        any -> {
          Manifest manifest = any.value(ModernizerPropertiesTest::manifest);
          ModernizeOptions options = any.value(ModernizerPropertiesTest::options);
          Writing writing = any.oneOf(Writing.class);
          Result plain = Runs.of(Writing.BLOCK.write(manifest.tree()), options);
          Result other = Runs.of(writing.write(manifest.tree()), options);

          assertThat(Runs.what(other)).isEqualTo(Runs.what(plain));
          assertThat(Manifest.objects(other))
              .containsExactlyInAnyOrderElementsOf(Manifest.objects(plain));
        });
  }

  @Test
  void anotherParserReadsTheSameResult() {
    Property.sample(
        20,
        any -> {
          Manifest manifest = any.value(ModernizerPropertiesTest::manifest);
          Writing writing = any.oneOf(Writing.class);
          Result result = Runs.of(writing.write(manifest.tree()));
          try (var documents =
              YAMLMapper.shared()
                  .readerFor(tools.jackson.databind.JsonNode.class)
                  .<tools.jackson.databind.JsonNode>readValues(result.files().getFirst().text())) {
            assertThat(documents.readAll()).isNotEmpty().allMatch(tree -> tree.isObject());
          }
        });
  }
}
