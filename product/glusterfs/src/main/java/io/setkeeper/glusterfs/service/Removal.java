package io.setkeeper.glusterfs.service;

import static java.util.stream.Collectors.joining;

import io.setkeeper.glusterfs.gluster.Brick;
import io.setkeeper.glusterfs.gluster.DirectoryTree;
import io.setkeeper.glusterfs.gluster.Gluster;
import io.setkeeper.glusterfs.gluster.GlusterFailure;
import io.setkeeper.glusterfs.gluster.MountedVolume;
import io.setkeeper.glusterfs.gluster.Peer;
import io.setkeeper.glusterfs.gluster.VolumeInfo;
import io.setkeeper.glusterfs.volume.Pool;
import io.setkeeper.glusterfs.volume.PoolVolume;
import io.setkeeper.glusterfs.volume.Volume;
import io.setkeeper.glusterfs.volume.VolumeLabels;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The deletion of volumes with their files.
 *
 * <p>Gluster leaves the files on the machines. So the volume is emptied through a mount first,
 * which reaches every machine. Then only Gluster's own empty directories are left. They are removed
 * on this machine here, and on the others by the {@link DeleteHook}.
 *
 * <p>Each step may be repeated. A deletion that was cut short is finished at the next start,
 * because the volume is marked first.
 */
record Removal(Gluster gluster, PoolReader reader, ServiceSettings settings) {
  private static final Logger LOG = LoggerFactory.getLogger(Removal.class);

  /** Deletes a volume because somebody asked for it. Does nothing if there is none. */
  void delete(String id) throws GlusterFailure, IOException, InterruptedException {
    Pool pool = reader.read();
    for (PoolVolume any : pool.all()) {
      switch (any) {
        case PoolVolume.Complete(Volume volume, VolumeInfo info) when volume.id().equals(id) ->
            remove(id, info, pool);
        case PoolVolume.Unfinished(String unfinished, VolumeInfo info) when unfinished.equals(id) ->
            remove(id, info, pool);
        case PoolVolume.Complete _, PoolVolume.Unfinished _, PoolVolume.Foreign _ -> {}
      }
    }
  }

  /**
   * Deletes the volumes that a killed service has left unfinished. Operations run one after
   * another, so nobody works on them. A failure is logged, and the next call tries again.
   */
  void sweep() throws GlusterFailure, InterruptedException {
    Pool pool = reader.read();
    for (PoolVolume.Unfinished unfinished : pool.unfinished()) {
      String name = unfinished.info().name();
      try {
        LOG.info("Removing the volume {}, which an earlier run has left unfinished", name);
        remove(unfinished.id(), unfinished.info(), pool);
      } catch (GlusterFailure | IOException e) {
        LOG.warn("The unfinished volume {} can't be removed yet: {}", name, e.getMessage());
      }
    }
  }

  private void remove(String id, VolumeInfo info, Pool pool)
      throws GlusterFailure, IOException, InterruptedException {
    if (!pool.unavailable().isEmpty()) {
      throw new GlusterFailure(
          "Gluster can't delete a volume while a machine of the pool is unavailable: start glusterd on %s, or"
                  .formatted(pool.unavailable().stream().map(Peer::host).collect(joining(", ")))
              + " remove a machine that is permanently lost (gluster peer detach MACHINE force)");
    }
    gluster.set(info.name(), VolumeLabels.deleting(id));
    if (info.status() != VolumeInfo.Status.CREATED) {
      if (info.status() == VolumeInfo.Status.STOPPED) {
        gluster.start(info.name());
      }
      empty(info.name());
      gluster.stop(info.name());
    }
    gluster.delete(info.name());
    List<Path> local =
        info.bricks().stream()
            .filter(brick -> isLocal(brick, pool))
            .map(brick -> Path.of(brick.path()))
            .toList();
    for (Path directory : local) {
      DirectoryTree.delete(directory);
    }
    LOG.info("Deleted the volume {} with its files", info.name());
  }

  private void empty(String volume) throws GlusterFailure, IOException, InterruptedException {
    try (MountedVolume mounted =
        MountedVolume.mount(settings.address().getHostAddress(), volume, mounts(settings))) {
      DirectoryTree.empty(mounted.root());
    }
  }

  private static boolean isLocal(Brick brick, Pool pool) {
    return pool.peers().stream().anyMatch(peer -> peer.local() && peer.id().equals(brick.peer()));
  }

  /** The directory for the service's mount points. */
  static Path mounts(ServiceSettings settings) {
    return settings.bricks().resolve(".mounts");
  }
}
