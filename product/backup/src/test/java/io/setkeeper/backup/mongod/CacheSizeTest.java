package io.setkeeper.backup.mongod;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CacheSizeTest {
  @Test
  void theCacheGrowsAsFarAsTheMemoryAllows() {
    assertThat(CacheSize.SMALLEST.larger(4096)).contains(new CacheSize(1024));
    assertThat(new CacheSize(1024).larger(4096)).contains(new CacheSize(1792));
    assertThat(new CacheSize(1792).larger(4096)).isEmpty();
  }

  @Test
  void theLimitThatTheMessageNamesAllowsTheNextSize() {
    assertThat(CacheSize.SMALLEST.larger(1024)).isEmpty();
    assertThat(CacheSize.SMALLEST.tooSmall(1024)).contains("of the container backup to 2560 MB");
    assertThat(CacheSize.SMALLEST.larger(2560)).contains(new CacheSize(1024));
  }

  @Test
  void aRestoreUsesItsLimitOrAQuarterOfTheAvailableMemory() {
    assertThat(CacheSize.within(new HostMemory(4096, 32_000, 20_000).spare()).megabytes())
        .isEqualTo(1792);
    assertThat(CacheSize.within(new HostMemory(32_000, 32_000, 20_000).spare()).megabytes())
        .isEqualTo(2244);
    assertThat(CacheSize.within(new HostMemory(256_000, 256_000, 200_000).spare()).megabytes())
        .isEqualTo(3840);
  }

  @Test
  void aRestoreOnAFullNodeGetsTheSmallestCacheWhateverItsLimit() {
    assertThat(CacheSize.within(new HostMemory(4096, 32_000, 700).spare()))
        .isEqualTo(CacheSize.SMALLEST);
  }
}
