package io.setkeeper.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeNamesTest {
  @ParameterizedTest
  @CsvSource({
    "default/mongo-persistent-storage-mongo-0, default_mongo-persistent-storage-mongo-0",
    "shop/data.v1-db-0, shop_data__v1-db-0",
  })
  void aDirectoryAndItsVolumeNameEachOther(String directory, String volume) {
    assertThat(GlusterStorage.volumeOf(Path.of(directory))).isEqualTo(volume);
    assertThat(GlusterStorage.directoryOf(volume)).isEqualTo(Path.of(directory));
  }
}
