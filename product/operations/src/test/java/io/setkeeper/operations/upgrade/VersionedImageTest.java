package io.setkeeper.operations.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VersionedImageTest {
  @ParameterizedTest
  @CsvSource({
    "mongo, '', :8.0",
    "registry:5000/mongo, '', :8.0",
    "mongo, :noble, :8.0",
    "mongo, :8-noble, :8.0",
    "registry:5000/mongo, :7.0.14-jammy@sha256:0a1, :8.0",
    "registry/mongo, :v7.0-hardened, :v8.0-hardened",
    "registry/mongo, :7.0.14-3fa9c1e, :8.0",
    "registry/mongo, :0.1.0-SNAPSHOT, :8.0",
    "registry/database, :7.0-jammy, :8.0",
    "mongodb/mongodb-community-server, :7.0-ubi8-slim, :8.0-ubi8-slim",
    "mongodb/mongodb-community-server, :7.0.14-ubi9-20241003T080000Z, :8.0-ubi9",
    "mongodb/mongodb-enterprise-server, :7.0.14-ubuntu2204, :8.0-ubuntu2204",
    "mongodb/mongodb-community-server, :latest, :8.0-ubi9",
    "percona/percona-server-mongodb, :7.0.14-8, :8.0",
    "percona/percona-server-mongodb, :7.0.14-8-multi, :8.0-multi",
    "bitnami/mongodb, :7.0.14-debian-12-r3, :8.0-debian-12"
  })
  void theNextTagKeepsTheVariantButNotTheBuild(String repository, String present, String next) {
    assertThat(VersionedImage.like(repository + present, "8.0")).isEqualTo(repository + next);
    assertThat(VersionedImage.like(repository + next, "8.0")).isEqualTo(repository + next);
  }
}
