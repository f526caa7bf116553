package io.setkeeper.standin.member;

import de.bwaldvogel.mongo.bson.Document;
import de.bwaldvogel.mongo.bson.ObjectId;
import io.setkeeper.standin.replset.ReplicaSetConfig;
import io.setkeeper.standin.store.Bson;
import io.setkeeper.standin.store.Fields;
import io.setkeeper.system.AtomicFile;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The data directory of one member. It holds a lock file, the id of its data, the last config and
 * the Raft log. A file is written to disk under another name first and then renamed.
 */
public final class Dbpath implements AutoCloseable {
  /** Thrown if another process uses the directory. */
  public static final class InUse extends Exception {
    InUse(Path directory) {
      super("DBPathInUse: Unable to lock the lock file: " + directory.resolve("mongod.lock"));
    }
  }

  /**
   * The state that a member needs to rejoin its set after a restart.
   *
   * @param config the last config that it received
   * @param group the Raft group that it belongs to
   * @param synced whether its initial sync is complete
   */
  record Saved(ReplicaSetConfig config, Group group, boolean synced) {
    Saved withConfig(ReplicaSetConfig next) {
      return new Saved(next, group, synced);
    }

    Saved withGroup(Group other) {
      return group.id().equals(other.id()) ? this : new Saved(config, other, synced);
    }

    Saved synchronised() {
      return new Saved(config, group, true);
    }
  }

  private final Path directory;
  private final FileChannel channel;
  private final FileLock lock;
  private final String node;
  private final CompletableFuture<Throwable> failure = new CompletableFuture<>();

  private Dbpath(Path directory, FileChannel channel, FileLock lock) throws IOException {
    this.directory = directory;
    this.channel = channel;
    this.lock = lock;
    this.node = readOrMakeNode();
  }

  /**
   * Opens and locks the directory.
   *
   * @throws InUse if another process uses it
   * @throws IOException if it does not exist or is not writable
   */
  public static Dbpath open(Path directory) throws IOException, InUse {
    var channel =
        FileChannel.open(
            directory.resolve("mongod.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    FileLock lock = null;
    try {
      lock = channel.tryLock();
    } catch (OverlappingFileLockException _) {
      // another stand-in in this process has the lock
    }
    if (lock == null) {
      channel.close();
      throw new InUse(directory);
    }
    return new Dbpath(directory, channel, lock);
  }

  private String readOrMakeNode() throws IOException {
    var file = directory.resolve("node");
    if (!Files.exists(file)) {
      write(file, new ObjectId().getHexData().getBytes(java.nio.charset.StandardCharsets.US_ASCII));
    }
    return Files.readString(file);
  }

  /** The reason why something could not be written. It is complete when that happens. */
  public CompletableFuture<Throwable> failure() {
    return failure;
  }

  /**
   * Notes that something could not be written. A file that is closed meanwhile, because a thread
   * was interrupted or the member leaves its group, fails too, but not because of the disk.
   */
  void hasFailed(Throwable why) {
    if (why instanceof IOException && !(why instanceof ClosedChannelException)) {
      failure.complete(why);
    }
  }

  /** The id of this copy of the data. A directory that was emptied gets a new id. */
  String node() {
    return node;
  }

  /**
   * The directory of the group's log. The log of a former group stays beside it, like mongod keeps
   * rolled-back data.
   */
  Path log(Saved saved) {
    return directory.resolve(saved.group().directory(saved.config()));
  }

  Optional<Saved> load() throws IOException {
    var file = directory.resolve("replset.bson");
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    var document = Bson.decode(Files.readAllBytes(file));
    var config = ReplicaSetConfig.fromStored(Fields.document(document, "config"));
    return Optional.of(
        new Saved(config, Group.in(document, config), Fields.isTrue(document, "synced")));
  }

  void save(Saved saved) throws IOException {
    var document =
        new Document("config", saved.config().toStoredDocument()).append("synced", saved.synced());
    saved.group().addTo(document);
    try {
      write(directory.resolve("replset.bson"), Bson.encode(document));
    } catch (IOException e) {
      hasFailed(e);
      throw e;
    }
  }

  /** Replaces a file. Its content is on the disk before it gets the name. */
  private static void write(Path file, byte[] bytes) throws IOException {
    AtomicFile.replace(
        file,
        fresh -> {
          try (var out = FileChannel.open(Files.write(fresh, bytes), StandardOpenOption.WRITE)) {
            out.force(true);
          }
        });
  }

  @Override
  public void close() throws IOException {
    try (channel) {
      lock.release();
    }
  }
}
