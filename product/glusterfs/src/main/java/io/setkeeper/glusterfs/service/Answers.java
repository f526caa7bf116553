package io.setkeeper.glusterfs.service;

import io.setkeeper.glusterfs.gluster.Brick;
import io.setkeeper.glusterfs.gluster.Peer;
import io.setkeeper.glusterfs.volume.Pool;
import io.setkeeper.glusterfs.volume.Volume;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The JSON of answers, in the form that heketi's client parses. Pure. */
final class Answers {
  /** The id of the only cluster: the pool of this machine. */
  static final String CLUSTER = "pool";

  private static final JsonMapper JSON = JsonMapper.shared();

  private Answers() {}

  static String volumes(Pool pool) {
    ObjectNode answer = JSON.createObjectNode();
    ids(answer.putArray("volumes"), pool.volumes().stream().map(Volume::id).toList());
    return answer.toString();
  }

  /** heketi's fields, and two of our own: {@code created}, and the {@code host} of a brick. */
  static String volume(Volume volume, Pool pool) {
    ObjectNode answer = JSON.createObjectNode();
    answer.put("id", volume.id());
    answer.put("name", volume.name());
    answer.put("size", volume.size());
    answer.put("gid", volume.gid());
    answer.put("created", volume.created().toString());
    answer.put("cluster", CLUSTER);
    ObjectNode durability = answer.putObject("durability");
    if (volume.bricks().size() == 1) {
      durability.put("type", "none");
    } else {
      durability.put("type", "replicate");
      durability.putObject("replicate").put("replica", volume.bricks().size());
    }
    mount(answer.putObject("mount").putObject("glusterfs"), volume, pool);
    ArrayNode bricks = answer.putArray("bricks");
    volume.bricks().forEach(brick -> brick(bricks.addObject(), brick, volume));
    return answer.toString();
  }

  private static void mount(ObjectNode mount, Volume volume, Pool pool) {
    List<String> hosts = pool.peers().stream().map(Peer::host).toList();
    ids(mount.putArray("hosts"), hosts);
    mount.put("device", hosts.getFirst() + ":" + volume.name());
    mount
        .putObject("options")
        .put("backup-volfile-servers", String.join(",", hosts.subList(1, hosts.size())));
  }

  private static void brick(ObjectNode answer, Brick brick, Volume volume) {
    answer.put("path", brick.path());
    answer.put("node", brick.peer());
    answer.put("host", brick.host());
    answer.put("volume", volume.id());
  }

  static String clusters() {
    ObjectNode answer = JSON.createObjectNode();
    answer.putArray("clusters").add(CLUSTER);
    return answer.toString();
  }

  static String cluster(Pool pool) {
    ObjectNode answer = JSON.createObjectNode();
    answer.put("id", CLUSTER);
    ids(answer.putArray("nodes"), pool.peers().stream().map(Peer::id).toList());
    ids(answer.putArray("volumes"), pool.volumes().stream().map(Volume::id).toList());
    answer.put("file", true);
    answer.put("block", false);
    answer.putArray("blockvolumes");
    return answer.toString();
  }

  /**
   * A machine.
   *
   * @param ip its address. Kubernetes puts it into an Endpoints object, which takes no names
   */
  static String node(Peer peer, String ip) {
    ObjectNode answer = JSON.createObjectNode();
    answer.put("id", peer.id());
    answer.put("zone", 1);
    answer.put("cluster", CLUSTER);
    answer.put("state", peer.connected() ? "online" : "offline");
    ObjectNode hostnames = answer.putObject("hostnames");
    hostnames.putArray("manage").add(peer.host());
    hostnames.putArray("storage").add(ip);
    answer.putArray("devices");
    return answer.toString();
  }

  private static void ids(ArrayNode array, List<String> ids) {
    ids.forEach(array::add);
  }
}
