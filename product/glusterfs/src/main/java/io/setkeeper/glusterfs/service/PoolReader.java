package io.setkeeper.glusterfs.service;

import io.setkeeper.glusterfs.gluster.Gluster;
import io.setkeeper.glusterfs.gluster.GlusterFailure;
import io.setkeeper.glusterfs.gluster.Peer;
import io.setkeeper.glusterfs.gluster.VolumeInfo;
import io.setkeeper.glusterfs.volume.Pool;
import io.setkeeper.glusterfs.volume.PoolVolume;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the pool from Gluster. */
record PoolReader(Gluster gluster, InetAddress address, Path bricks) {
  private static final Logger LOG = LoggerFactory.getLogger(PoolReader.class);

  Pool read() throws GlusterFailure, InterruptedException {
    List<VolumeInfo> volumes = gluster.volumes();
    volumes.stream().filter(PoolVolume::hasLostItsOptions).forEach(PoolReader::warn);
    return new Pool(
        peers(), volumes.stream().map(volume -> PoolVolume.of(volume, bricks)).toList());
  }

  private static void warn(VolumeInfo volume) {
    LOG.warn(
        "The volume {} has lost the options user.setkeeper.*, as after gluster volume reset. The service no longer manages it, and will not delete it with its PVC",
        volume.name());
  }

  /** Gluster calls this machine localhost, which means another one to everybody else. */
  List<Peer> peers() throws GlusterFailure, InterruptedException {
    return gluster.peers().stream()
        .map(peer ->
            peer.local()
                ? new Peer(peer.id(), address.getHostAddress(), peer.connected(), true)
                : peer)
        .toList();
  }
}
