package io.setkeeper.glusterfs.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.glusterfs.gluster.Brick;
import io.setkeeper.glusterfs.gluster.VolumeInfo;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PoolVolumeTest {
  private static final Path BRICKS = Path.of("/data/bricks");
  private static final String ID = "0123456789abcdef0123456789abcdef";
  private static final VolumeRequest REQUEST =
      new VolumeRequest(Optional.empty(), 5, 2000, 1, List.of());

  @Test
  void aVolumeWithItsLastOptionIsComplete() {
    Instant created = Instant.parse("2026-01-02T03:04:05Z");
    Map<String, String> options =
        new HashMap<>(VolumeLabels.description(ID, "a", REQUEST, created));
    options.putAll(VolumeLabels.complete());
    VolumeInfo info = info("/data/bricks/vol_" + ID, options);

    assertThat(PoolVolume.of(info, BRICKS))
        .isEqualTo(
            new PoolVolume.Complete(new Volume(ID, "a", 5, 2000, created, info.bricks()), info));
  }

  @Test
  void withoutItsLastOptionItIsUnfinished() {
    VolumeInfo fresh = info("/data/bricks/vol_" + ID, Map.of(), VolumeInfo.Status.CREATED);
    VolumeInfo described =
        info("/data/bricks/vol_" + ID, VolumeLabels.description(ID, "a", REQUEST, Instant.EPOCH));

    assertThat(PoolVolume.of(fresh, BRICKS)).isEqualTo(new PoolVolume.Unfinished(ID, fresh));
    assertThat(PoolVolume.of(described, BRICKS))
        .isEqualTo(new PoolVolume.Unfinished(ID, described));
  }

  @Test
  void aVolumeInUseWhoseOptionsSomebodyHasResetIsLeftAlone() {
    VolumeInfo info = info("/data/bricks/vol_" + ID, Map.of());

    assertThat(PoolVolume.of(info, BRICKS)).isEqualTo(new PoolVolume.Foreign("a"));
    assertThat(PoolVolume.hasLostItsOptions(info)).isTrue();
  }

  @Test
  void aCloneWithTheOptionsOfItsOriginalIsLeftAlone() {
    Map<String, String> options =
        new HashMap<>(VolumeLabels.description(ID, "original", REQUEST, Instant.EPOCH));
    options.putAll(VolumeLabels.complete());

    assertThat(PoolVolume.of(info("/snapshots/vol_" + ID, options), BRICKS))
        .isEqualTo(new PoolVolume.Foreign("a"));
  }

  @Test
  void aVolumeThatIsBeingDeletedIsUnfinishedWhereverItsBricksAre() {
    VolumeInfo info = info("/old/disk/vol_" + ID, VolumeLabels.deleting(ID));

    assertThat(PoolVolume.of(info, BRICKS)).isEqualTo(new PoolVolume.Unfinished(ID, info));
  }

  @Test
  void aVolumeOfSomebodyElseIsLeftAlone() {
    for (String path :
        List.of("/data/bricks/mine", "/data/other/vol_" + ID, "/data/bricks/vol_1")) {
      assertThat(PoolVolume.of(info(path, Map.of()), BRICKS))
          .as(path)
          .isEqualTo(new PoolVolume.Foreign("a"));
    }
  }

  @Test
  void aChangedOptionIsNamed() {
    Map<String, String> options =
        new HashMap<>(VolumeLabels.description(ID, "a", REQUEST, Instant.EPOCH));
    options.putAll(VolumeLabels.complete());
    options.put(VolumeLabels.SIZE, "big");

    assertThatThrownBy(() -> PoolVolume.of(info("/data/bricks/vol_" + ID, options), BRICKS))
        .hasMessageContaining("user.setkeeper.*")
        .hasMessageContaining("big");
  }

  private static VolumeInfo info(String path, Map<String, String> options) {
    return info(path, options, VolumeInfo.Status.STARTED);
  }

  private static VolumeInfo info(
      String path, Map<String, String> options, VolumeInfo.Status status) {
    return new VolumeInfo("a", status, List.of(new Brick("id", "10.0.0.1", path)), options);
  }
}
