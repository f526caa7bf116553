package io.setkeeper.manifests.template;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ImageVersionTest {
  @ParameterizedTest
  @CsvSource({
    "mongo:7,7.0",
    "mongo:4,4.4",
    "mongo:4.2.24-bionic,4.2",
    "docker.io/library/mongo:v8.0,8.0",
    "localhost:5000/percona-server-mongodb:6.0.5-4@sha256:abc,6.0"
  })
  void aTagTellsTheVersion(String image, String version) {
    assertThat(ImageVersion.of(image)).hasToString("Optional[%s]".formatted(version));
  }

  @ParameterizedTest
  @ValueSource(strings = {"mongo", "mongo:latest", "localhost:5000/mongo", "our-database:1.3"})
  void otherwiseItIsUnknown(String image) {
    assertThat(ImageVersion.of(image)).isEmpty();
  }
}
