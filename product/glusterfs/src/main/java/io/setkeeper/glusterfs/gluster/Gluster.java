package io.setkeeper.glusterfs.gluster;

import io.setkeeper.system.Subprocess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A glusterd on this machine, reached through the program {@code gluster}. A change goes to every
 * machine of its pool.
 */
public final class Gluster {
  private final List<String> command;

  /**
   * Names the program. It is not run yet.
   *
   * @param program {@code gluster}, or the path of another program that behaves the same
   * @param socket the socket of a glusterd that has its own one; by default that of the system's
   */
  public Gluster(String program, Optional<Path> socket) {
    List<String> words = new ArrayList<>(List.of(program, "--mode=script", "--xml"));
    socket.ifPresent(file -> words.add("--glusterd-sock=" + file));
    command = List.copyOf(words);
  }

  /** The machines of the pool, with this one. */
  public List<Peer> peers() throws GlusterFailure, InterruptedException {
    return run(List.of("pool", "list")).peers();
  }

  /** Every volume of the pool. */
  public List<VolumeInfo> volumes() throws GlusterFailure, InterruptedException {
    return run(List.of("volume", "info", "all")).volumes();
  }

  /**
   * Creates a volume without starting it. {@code force} is needed for directories on a machine's
   * root partition.
   *
   * @param bricks one for each copy; Gluster creates the directory, but not the one above it
   */
  public void create(String volume, List<Brick> bricks)
      throws GlusterFailure, InterruptedException {
    List<String> words = new ArrayList<>(List.of("volume", "create", volume));
    if (bricks.size() > 1) {
      words.addAll(List.of("replica", Integer.toString(bricks.size())));
    }
    bricks.forEach(brick -> words.add(brick.toString()));
    words.add("force");
    run(words);
  }

  /** Sets options, all of them or none. */
  public void set(String volume, Map<String, String> options)
      throws GlusterFailure, InterruptedException {
    List<String> words = new ArrayList<>(List.of("volume", "set", volume));
    options.forEach((key, value) -> words.addAll(List.of(key, value)));
    run(words);
  }

  /** Starts a volume. Its bricks are processes on their machines. */
  public void start(String volume) throws GlusterFailure, InterruptedException {
    run(List.of("volume", "start", volume));
  }

  /** Stops a volume, even if it is mounted somewhere. */
  public void stop(String volume) throws GlusterFailure, InterruptedException {
    run(List.of("volume", "stop", volume, "force"));
  }

  /** Deletes a stopped volume. Gluster leaves its files on the machines. */
  public void delete(String volume) throws GlusterFailure, InterruptedException {
    run(List.of("volume", "delete", volume));
  }

  private GlusterXml run(List<String> request) throws GlusterFailure, InterruptedException {
    List<String> words = new ArrayList<>(command);
    words.addAll(request);
    Subprocess.Result result = Program.run(words);
    Optional<GlusterXml> answer = GlusterXml.parse(result.output());
    if (answer.isEmpty()) {
      throw new GlusterFailure(
          "glusterd on this machine does not answer (%s): systemctl start glusterd"
              .formatted(Program.reason(result)));
    }
    Optional<String> refusal = answer.get().refusal();
    if (refusal.isPresent()) {
      throw new GlusterFailure(
          "gluster %s: %s".formatted(String.join(" ", request), refusal.get()));
    }
    return answer.get();
  }
}
