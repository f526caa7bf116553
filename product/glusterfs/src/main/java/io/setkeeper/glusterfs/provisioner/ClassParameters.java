package io.setkeeper.glusterfs.provisioner;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The parameters of a StorageClass. They are those of Kubernetes' former GlusterFS plugin, and mean
 * the same.
 *
 * @param service the address of the volume service ({@code resturl})
 * @param clusters the clusters that may hold the volume; empty for any
 * @param options the options that are set on the volume, such as {@code network.ping-timeout 10}
 * @param prefix the beginning of the volumes' names
 * @param snapFactor the space for snapshots, as a multiple of the volume's size
 */
record ClassParameters(
    URI service,
    ServiceAuth credentials,
    List<String> clusters,
    Durability durability,
    GidRange gids,
    List<String> options,
    String prefix,
    double snapFactor) {
  private static final List<String> KNOWN =
      List.of(
          "resturl",
          "restuser",
          "restuserkey",
          "restauthenabled",
          "secretname",
          "secretnamespace",
          "clusterid",
          "volumetype",
          "gidmin",
          "gidmax",
          "volumeoptions",
          "volumenameprefix",
          "snapfactor",
          // The prefix of the Endpoints that the former plugin created. CSI volumes have none.
          "customepnameprefix");

  /**
   * Reads the parameters. Their names have any case.
   *
   * @throws VolumeFailure if one is unknown, missing or malformed
   */
  static ClassParameters parse(Map<String, String> parameters) throws VolumeFailure {
    Map<String, String> given = new TreeMap<>();
    parameters.forEach((name, value) -> given.put(name.toLowerCase(Locale.ROOT), value));
    for (String name : given.keySet()) {
      if (!KNOWN.contains(name)) {
        throw new VolumeFailure("the parameter %s is unknown: remove it".formatted(name));
      }
    }
    return new ClassParameters(
        service(value(given, "resturl")),
        credentials(given),
        list(value(given, "clusterid")),
        Durability.parse(value(given, "volumetype")),
        GidRange.parse(value(given, "gidmin"), value(given, "gidmax")),
        list(value(given, "volumeoptions")),
        prefix(value(given, "volumenameprefix")),
        snapFactor(value(given, "snapfactor")));
  }

  private static String value(Map<String, String> given, String name) {
    return given.getOrDefault(name, "").strip();
  }

  private static List<String> list(String text) {
    return text.isEmpty() ? List.of() : List.of(text.split("\\s*,\\s*", -1));
  }

  private static URI service(String text) throws VolumeFailure {
    try {
      URI address = new URI(text.replaceFirst("/+$", ""));
      if (("http".equals(address.getScheme()) || "https".equals(address.getScheme()))
          && address.getHost() != null) {
        return address;
      }
    } catch (URISyntaxException _) {
      // The message below fits.
    }
    throw new VolumeFailure(
        "resturl is not a URL: '%s'. Write the address of the volume service there, such as"
                .formatted(text)
            + " http://10.0.0.5:8080");
  }

  private static ServiceAuth credentials(Map<String, String> given) throws VolumeFailure {
    String user = value(given, "restuser");
    String key = value(given, "restuserkey");
    String namespace = value(given, "secretnamespace");
    String name = value(given, "secretname");
    if (!"true".equalsIgnoreCase(given.getOrDefault("restauthenabled", "true").strip())) {
      return new ServiceAuth.None();
    }
    if (namespace.isEmpty() != name.isEmpty()) {
      throw new VolumeFailure("secretNamespace and secretName go together: set both or none");
    }
    if (!name.isEmpty()) {
      return new ServiceAuth.InSecret(user, namespace, name);
    }
    return user.isEmpty() && key.isEmpty()
        ? new ServiceAuth.None()
        : new ServiceAuth.Key(user, key);
  }

  private static String prefix(String text) throws VolumeFailure {
    if (text.isEmpty()) {
      return VolumeName.PREFIX;
    }
    if (!text.matches("[A-Za-z0-9][A-Za-z0-9-]{0,29}")) {
      throw new VolumeFailure(
          "volumenameprefix may have up to 30 letters, digits and hyphens, and is '%s'"
              .formatted(text));
    }
    return text;
  }

  private static double snapFactor(String text) throws VolumeFailure {
    try {
      double factor = text.isEmpty() ? 1 : Double.parseDouble(text);
      if (factor >= 1 && factor <= 100) {
        return factor;
      }
    } catch (NumberFormatException _) {
      // The message below fits.
    }
    throw new VolumeFailure(
        "snapfactor must be a number from 1 to 100, and is '%s'".formatted(text));
  }

  /**
   * The groups from which each volume of a StorageClass gets its own. Pods that use the volume are
   * in its group, and others are not.
   */
  record GidRange(int min, int max) {
    /** Lower groups are the system's. */
    static final int LOWEST = 2000;

    /** The volume service accepts no higher one. */
    static final int HIGHEST = Integer.MAX_VALUE - 1;

    /**
     * Reads the parameters {@code gidMin} and {@code gidMax}, which may be empty.
     *
     * @throws VolumeFailure if one is out of range, or no group is left between them
     */
    static GidRange parse(String min, String max) throws VolumeFailure {
      GidRange range =
          new GidRange(
              min.isEmpty() ? LOWEST : gid("gidMin", min),
              max.isEmpty() ? HIGHEST : gid("gidMax", max));
      if (range.min > range.max) {
        throw new VolumeFailure("gidMin %s is greater than gidMax %s".formatted(min, max));
      }
      return range;
    }

    private static int gid(String name, String text) throws VolumeFailure {
      try {
        long gid = Long.parseLong(text);
        if (gid >= LOWEST && gid <= Integer.MAX_VALUE) {
          return (int) Math.min(gid, HIGHEST);
        }
      } catch (NumberFormatException _) {
        // The message below fits.
      }
      throw new VolumeFailure(
          "%s must be a number from %d to %d, and is '%s'"
              .formatted(name, LOWEST, Integer.MAX_VALUE, text));
    }

    /**
     * Chooses the group for a PVC. The search begins at a place that the PVC's UID determines. So a
     * provisioner that was restarted asks for the same group again, without having noted it.
     *
     * @throws VolumeFailure if all are taken
     */
    int choose(String uid, Set<String> taken) throws VolumeFailure {
      long size = (long) max - min + 1;
      long start = Math.floorMod((long) uid.hashCode(), size);
      for (long step = 0; step < Math.min(size, taken.size() + 1L); step++) {
        int gid = (int) (min + (start + step) % size);
        if (!taken.contains(Integer.toString(gid))) {
          return gid;
        }
      }
      throw new VolumeFailure(
          "All groups from gidMin %d to gidMax %d of the StorageClass are taken: widen the range"
              .formatted(min, max));
    }
  }
}
