package io.setkeeper.glusterfs.service;

import static java.util.stream.Collectors.joining;

import io.setkeeper.glusterfs.gluster.Brick;
import io.setkeeper.glusterfs.gluster.DirectoryTree;
import io.setkeeper.glusterfs.gluster.Gluster;
import io.setkeeper.glusterfs.gluster.GlusterFailure;
import io.setkeeper.glusterfs.gluster.MountedVolume;
import io.setkeeper.glusterfs.gluster.Peer;
import io.setkeeper.glusterfs.volume.BrickPlacement;
import io.setkeeper.glusterfs.volume.Pool;
import io.setkeeper.glusterfs.volume.PoolVolume;
import io.setkeeper.glusterfs.volume.VolumeLabels;
import io.setkeeper.glusterfs.volume.VolumeOption;
import io.setkeeper.glusterfs.volume.VolumeRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The creation of a volume. The option that says that it is complete is set last, and nobody gets
 * the volume's name before. So a volume without it can be removed.
 */
record VolumeCreation(
    Gluster gluster, PoolReader reader, Removal removal, ServiceSettings settings, Clock clock) {
  private static final Logger LOG = LoggerFactory.getLogger(VolumeCreation.class);

  /** Gluster's own options for databases. They switch off caches in the client. */
  private static final Map<String, String> FOR_DATABASES = Map.of("group", "db-workload");

  /**
   * How long clients wait for a machine that is gone, in seconds. With Gluster's 42, a primary
   * hangs for more than a minute, while its heartbeats continue and nobody else is elected.
   */
  private static final Map<String, String> PING_TIMEOUT = Map.of("network.ping-timeout", "10");

  /** The owner and the group may write, and new files get the directory's group. */
  private static final int ROOT_MODE = 02775;

  /** Gluster's reason if the directory above a brick does not exist. */
  private static final String MISSING = "No such file or directory";

  private static final long GIB = 1L << 30;

  /** Creates the volume. If that fails, nothing of it is left on this machine. */
  void create(String id, VolumeRequest request)
      throws GlusterFailure, IOException, InterruptedException {
    removal.sweep();
    String name = request.name().orElse("vol_" + id);
    Path directory = PoolVolume.brick(settings.bricks(), id);
    List<Brick> bricks =
        place(request).stream()
            .map(peer -> new Brick(peer.id(), peer.host(), directory.toString()))
            .toList();
    try {
      build(name, id, request, bricks);
    } catch (GlusterFailure | IOException | RuntimeException e) {
      undo(id, directory);
      throw e;
    }
    LOG.info(
        "Created the volume {} for {} GiB with {} on {}",
        name,
        request.size(),
        bricks.size() == 1 ? "1 copy" : bricks.size() + " copies",
        hosts(bricks));
  }

  private static String hosts(List<Brick> bricks) {
    return bricks.stream().map(Brick::host).collect(joining(", "));
  }

  private List<Peer> place(VolumeRequest request) throws GlusterFailure, InterruptedException {
    Pool pool = reader.read();
    Set<String> unknown = new TreeSet<>(settings.excluded());
    pool.peers().forEach(peer -> unknown.remove(peer.host()));
    if (!unknown.isEmpty()) {
      LOG.warn("The pool has no machine {} to leave out: gluster pool list", unknown);
    }
    List<Peer> peers =
        pool.peers().stream().filter(peer -> !settings.excluded().contains(peer.host())).toList();
    return switch (BrickPlacement.of(request, peers, pool.volumes())) {
      case BrickPlacement.Chosen(List<Peer> chosen) -> chosen;
      case BrickPlacement.Refused(String reason) ->
          throw new GlusterFailure("There is no machine for the volume: " + reason);
    };
  }

  private void build(String name, String id, VolumeRequest request, List<Brick> bricks)
      throws GlusterFailure, IOException, InterruptedException {
    createWithBricks(name, bricks);
    gluster.set(name, FOR_DATABASES);
    Map<String, String> own =
        new TreeMap<>(VolumeLabels.description(id, name, request, clock.instant()));
    own.putAll(PING_TIMEOUT);
    gluster.set(name, own);
    for (VolumeOption option : request.options()) {
      gluster.set(name, Map.of(option.key(), option.value()));
    }
    gluster.start(name);
    prepareRoot(name, request, hosts(bricks));
    gluster.set(name, VolumeLabels.complete());
  }

  private void createWithBricks(String name, List<Brick> bricks)
      throws GlusterFailure, InterruptedException {
    try {
      gluster.create(name, bricks);
    } catch (GlusterFailure e) {
      if (e.reason().contains(MISSING)) {
        throw new GlusterFailure(
            "The directory %s does not exist on %s: create it on every machine of the pool"
                .formatted(settings.bricks(), hosts(bricks)),
            e);
      }
      throw e;
    }
  }

  /** Pods get the gid as a supplemental group. */
  private void prepareRoot(String name, VolumeRequest request, String hosts)
      throws GlusterFailure, IOException, InterruptedException {
    try (MountedVolume mounted =
        MountedVolume.mount(settings.address().getHostAddress(), name, Removal.mounts(settings))) {
      long free = Files.getFileStore(mounted.root()).getUsableSpace();
      if (free < GIB) {
        throw new GlusterFailure(
            "The disk with %s is full on %s (%d MiB left): free some space, or leave the machine out"
                    .formatted(settings.bricks(), hosts, free >> 20)
                + " (--exclude)");
      }
      if (free / GIB < request.size()) {
        LOG.warn(
            "The volume {} is for {} GiB, and the disk of {} has {} GiB left",
            name,
            request.size(),
            hosts,
            free / GIB);
      }
      Files.setAttribute(mounted.root(), "unix:gid", request.gid());
      Files.setAttribute(mounted.root(), "unix:mode", ROOT_MODE);
    }
  }

  private void undo(String id, Path directory) throws InterruptedException {
    try {
      removal.delete(id);
      DirectoryTree.delete(
          directory); // Gluster makes the directory before it asks the other machines
    } catch (GlusterFailure | IOException e) {
      LOG.warn("The unfinished volume {} stays until the next creation: {}", id, e.getMessage());
    }
  }
}
