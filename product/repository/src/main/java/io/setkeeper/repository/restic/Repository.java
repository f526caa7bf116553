package io.setkeeper.repository.restic;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.Installation;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.OplogSegment;
import io.setkeeper.repository.history.ReplayWork;
import io.setkeeper.repository.history.Verification;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.bson.BsonDocument;

/**
 * The repository with the backups of one StatefulSet. It may have others, too. Each base backup,
 * each segment of the oplog, and the result of each restore test is a snapshot of restic's.
 */
public final class Repository {
  /** The words in a failure if the repository, or the directory that is restored into, is full. */
  public static final String FULL = "no space left on device";

  /** With {@code true} in this variable, a read takes no lock, and so writes nothing. */
  public static final String READ_ONLY = "SETKEEPER_REPOSITORY_READ_ONLY";

  /** With a second since 1970 in this variable, listings have only what was received before it. */
  public static final String RECEIVED_BEFORE = "SETKEEPER_REPOSITORY_RECEIVED_BEFORE";

  private static final int ID_LENGTH = 64;

  private static final String SUMMARY = "\"message_type\":\"summary\"";

  /** The most snapshots in one command, whose length the system limits. */
  private static final int AT_ONCE = 2000;

  /**
   * How long a base backup waits for a lock. The sets of a cluster are copied at once, and the
   * first that is done prunes the data of all. A base backup that gave up would lock its member
   * again.
   */
  private static final Duration COPY_WAIT = Duration.ofHours(1);

  /** About 40 seconds of downloading and uploading at 50 MB/s. */
  private static final long MOST_REPACKED = 1L << 30;

  private static final Pattern REPACKED =
      Pattern.compile("to repack:.*/ ([0-9]+\\.[0-9]+) ([KMGT])iB");

  private final Restic restic;
  private final String of;
  private final Path directory;

  /**
   * Names a repository.
   *
   * @param environment the environment for restic, with the repository's address and password
   * @param of the StatefulSet, as {@code namespace/name}
   * @param directory a directory for restic's cache and temporary files, which is created
   */
  public Repository(Map<String, String> environment, String of, Path directory) {
    Map<String, String> all = new HashMap<>(environment);
    all.putIfAbsent("RESTIC_CACHE_DIR", directory.resolve("cache").toString());
    // A container may be unable to write to /tmp.
    all.putIfAbsent("TMPDIR", directory.toString());
    this.restic = new Restic(ResticProgram.OF_PROCESS, all, !Installation.isInContainer());
    this.of = of;
    this.directory = directory;
  }

  private Repository(Restic restic, String of, Path directory) {
    this.restic = restic;
    this.of = of;
    this.directory = directory;
  }

  /** The same repository, whose progress and delays go to a listener instead of the log. */
  public Repository telling(Listener listener) {
    return new Repository(restic.telling(listener), of, directory);
  }

  /**
   * The same repository, but a listing fails if restic skips a snapshot. Every listing that can
   * lead to a deletion must come from here. A restore uses whatever is still readable.
   */
  public Repository withStrictListings() {
    return new Repository(restic.withStrictListings(), of, directory);
  }

  /** The StatefulSet, as {@code namespace/name}. */
  public String of() {
    return of;
  }

  /** The address, without a password. */
  public String address() {
    return new RepositoryVariables(restic.environment()).address();
  }

  /** The same repository, whose reads take no lock, and so never delay a deletion. */
  public Repository withoutLocks() {
    Map<String, String> all = new HashMap<>(restic.environment());
    all.put(READ_ONLY, "true");
    return with(all);
  }

  /** The second repository, which is read in the same way; empty if there is none. */
  public Optional<Repository> second() {
    return new RepositoryVariables(restic.environment()).second().map(it -> with(it.all()));
  }

  private Repository with(Map<String, String> all) {
    return new Repository(
        new Restic(
            restic.program(),
            all,
            restic.seesAll(),
            restic.listener(),
            restic.patience(),
            restic.hasStrictListings()),
        of,
        directory);
  }

  Restic restic() {
    return restic;
  }

  /** Creates the repository. */
  public void create() throws InterruptedException {
    var _ = run(List.of("init"));
  }

  /** Everything that it has of the StatefulSet. A repository that does not exist is created. */
  public Backups open() throws InterruptedException {
    try {
      return list();
    } catch (BackupFailure e) {
      if (restic.createIfMissing(directory)) {
        return list();
      }
      throw e;
    }
  }

  /** Everything that it has of the StatefulSet. */
  public Backups list() throws InterruptedException {
    return restic.read(
        home(),
        List.of("snapshots", "--json", "--tag", Snapshots.of(of)),
        json -> Snapshots.parse(json, this::isListed));
  }

  /** Whether a snapshot with these tags is within {@link #RECEIVED_BEFORE}. */
  boolean isListed(List<String> tags) {
    String cutoff = restic.environment().get(RECEIVED_BEFORE);
    if (cutoff == null) {
      return true;
    }
    if (!cutoff.matches("[0-9]{1,18}")) {
      throw new BackupFailure(
          "%s=%s is not a second since 1970".formatted(RECEIVED_BEFORE, cutoff));
    }
    return Snapshots.receipt(tags).filter(it -> it < Long.parseLong(cutoff)).isPresent();
  }

  /** Whether a read has certainly failed because of damaged data, and not of an outage. */
  public static boolean isDamage(BackupFailure failure) {
    return ResticErrors.isDamage(String.valueOf(failure.getMessage()));
  }

  /** Runs a command that only reads. */
  <T> T read(List<String> arguments, Output<T> reader) throws InterruptedException {
    return restic.read(home(), arguments, reader);
  }

  /** Checks that something can be saved: restic writes a lock for this command. */
  public void checkWritable() throws InterruptedException {
    var _ = run(List.of("cat", "config"));
  }

  /** Saves a copy of a member's files. */
  public BaseBackup save(Path files, String set, OpTime at, Optional<MongoVersion> features)
      throws InterruptedException {
    return new BaseBackup(
        save(files, set, Snapshots.copy(at, features), COPY_WAIT),
        set,
        at,
        features,
        Contents.bytes(files));
  }

  /** Saves a segment of the oplog. */
  public OplogSegment save(Path files, String set, OpTime from, OpTime to)
      throws InterruptedException {
    return save(files, set, from, to, ReplayWork.NONE);
  }

  /** Saves a segment of the oplog with the cost of its replay. */
  public OplogSegment save(Path files, String set, OpTime from, OpTime to, ReplayWork work)
      throws InterruptedException {
    String id = save(files, set, Snapshots.oplog(from, to) + "," + Snapshots.work(work, from));
    return new OplogSegment(id, set, from, to, to.seconds() - 1, work);
  }

  /** Saves the last oplog segment of a set that writes nothing more until the end of a second. */
  public OplogSegment saveFinal(
      Path files, String set, OpTime from, OpTime to, long completeThrough)
      throws InterruptedException {
    return new OplogSegment(
        save(files, set, Snapshots.finalOplog(from, to, completeThrough)),
        set,
        from,
        to,
        completeThrough);
  }

  /** Saves the result of a restore test. */
  public Verification save(Verification unsaved) throws InterruptedException {
    RestoreTestResult result = unsaved.result();
    Path files = directory.resolve("proof");
    try {
      Files.createDirectories(files);
      // The tags have everything, but restic saves no empty directory.
      Files.writeString(files.resolve("result"), result.fault());
    } catch (IOException e) {
      throw new BackupFailure("the directory %s can't be used: %s".formatted(files, e), e);
    }
    String tags =
        String.join(
            ",",
            Snapshots.restoreTest(result),
            Snapshots.rates(unsaved.rates()),
            Snapshots.tested(unsaved));
    return new Verification(
        save(files, unsaved.set(), tags),
        unsaved.set(),
        result,
        unsaved.rates(),
        unsaved.tested(),
        unsaved.validates());
  }

  String save(Path files, String set, String what) throws InterruptedException {
    return save(files, set, what, Restic.LOCK_WAIT);
  }

  private String save(Path files, String set, String what, Duration wait)
      throws InterruptedException {
    String tags = tags(files, set, what);
    try {
      return idOf(backUp(files, tags, List.of("."), wait), tags);
    } catch (BackupFailure e) {
      if (!ResticErrors.lacksParent(String.valueOf(e.getMessage()))) {
        throw e;
      }
      return idOf(backUp(files, tags, List.of(".", "--force"), wait), tags);
    }
  }

  String tags(Path files, String set, String what) {
    return Snapshots.tags(of, set, what) + "," + Contents.tag(files);
  }

  /** Runs {@code restic backup} for a base backup, and returns its summary. */
  BsonDocument backUp(Path directory, String tags, List<String> source)
      throws InterruptedException {
    return backUp(directory, tags, source, COPY_WAIT);
  }

  /** The same, but the snapshot may lack files that restic could not read. */
  BsonDocument backUpReadable(Path directory, String tags, List<String> source)
      throws InterruptedException {
    return summary(restic.runIncomplete(directory, backupCommand(tags, source), COPY_WAIT));
  }

  private BsonDocument backUp(Path directory, String tags, List<String> source, Duration wait)
      throws InterruptedException {
    return summary(restic.run(directory, backupCommand(tags, source), wait));
  }

  private List<String> backupCommand(String tags, List<String> source) {
    var _ = home();
    List<String> command =
        new ArrayList<>(List.of("backup", "--json", "--host", of, "--tag", tags));
    command.addAll(source);
    return command;
  }

  private static BsonDocument summary(String output) {
    return output
        .lines()
        .filter(line -> line.contains(SUMMARY))
        .map(BsonDocument::parse)
        .findFirst()
        .orElseThrow(() -> new BackupFailure("restic did not report the ID of the new snapshot"));
  }

  /** restic 0.14 reports only the first eight digits, which another snapshot can have too. */
  String idOf(BsonDocument summary, String tags) throws InterruptedException {
    String prefix = summary.getString("snapshot_id").getValue();
    if (prefix.length() == ID_LENGTH) {
      return prefix;
    }
    return idsWith(tags).stream()
        .filter(id -> id.startsWith(prefix))
        .findFirst()
        .orElseThrow(() -> new BackupFailure("restic does not list the new snapshot " + prefix));
  }

  /** The snapshots that have all of these tags. */
  List<String> idsWith(String tags) throws InterruptedException {
    return read(List.of("snapshots", "--json", "--no-lock", "--tag", tags), Snapshots::ids);
  }

  /** Saves a snapshot that is no backup. Its tags end with the state, in base64. */
  void saveState(String tags, BsonDocument state) throws InterruptedException {
    byte[] json = state.toJson().getBytes(StandardCharsets.UTF_8);
    Path files = directory.resolve("state");
    try {
      // The tags have everything, but restic saves no empty directory.
      Files.write(Files.createDirectories(files).resolve("state.json"), json);
    } catch (IOException e) {
      throw new BackupFailure("the directory %s can't be used: %s".formatted(files, e), e);
    }
    String all = tags + Base64.getUrlEncoder().withoutPadding().encodeToString(json);
    var _ = restic.run(files, List.of("backup", "--host", of, "--tag", all, "."));
  }

  /** The sizes and the single files of its snapshots. */
  public Contents contents() {
    return new Contents(restic, home(), of);
  }

  /** The integrity check of the whole repository. */
  public IntegrityCheck integrity() {
    return new IntegrityCheck(this, restic, home());
  }

  /** Writes the files of a base backup or a segment into a directory, which is created. */
  public void restore(String id, Path to) throws InterruptedException {
    var _ = restic.read(home(), List.of("restore", id, "--json", "--target", to.toString()));
  }

  /** Deletes snapshots. Their data stays until a {@link #prune}. */
  public void delete(List<String> ids) throws InterruptedException {
    // The result of a restore test that could not be saved has no ID.
    List<String> named = ids.stream().filter(id -> !id.isEmpty()).toList();
    for (List<String> arguments : batches(named, "forget")) {
      var _ = restic.delete(home(), arguments);
    }
  }

  /** The arguments of the runs of a command for any number of snapshots. */
  static List<List<String>> batches(List<String> ids, String... command) {
    return ids.stream()
        .gather(Gatherers.windowFixed(AT_ONCE))
        .map(it -> Stream.concat(Stream.of(command), it.stream()).toList())
        .toList();
  }

  /**
   * Checks that restic can delete its own locks. Any that it leaves behind block every deletion.
   */
  public void checkDeletable() throws InterruptedException {
    var _ = restic.delete(home(), List.of("cat", "config"));
  }

  /**
   * Deletes unused data. Nothing can be archived meanwhile, so one call repacks a limited amount.
   *
   * @return whether it may have reached that limit, so that another call is needed
   */
  public boolean prune() throws InterruptedException {
    return prune(MOST_REPACKED);
  }

  boolean prune(long mostRepacked) throws InterruptedException {
    Matcher repacked =
        REPACKED.matcher(
            restic.delete(
                home(), List.of("prune", "--max-repack-size", Long.toString(mostRepacked))));
    // restic takes whole packs, so it stops a little below the limit.
    return repacked.find()
        && Double.parseDouble(repacked.group(1))
                * Math.pow(1024, "KMGT".indexOf(repacked.group(2)) + 1)
            >= mostRepacked / 2.0;
  }

  String run(List<String> arguments) throws InterruptedException {
    return restic.run(home(), arguments);
  }

  Path home() {
    try {
      return Files.createDirectories(directory);
    } catch (IOException e) {
      throw new BackupFailure("the directory %s can't be created: %s".formatted(directory, e), e);
    }
  }

  /**
   * The command of restic. The image {@code setkeeper/backup} has it beside its Java runtime, and
   * runs in containers whose own image is another one. If restic needs a C library, it comes with
   * its own, because that of the container may be older.
   */
  static final class ResticProgram {
    /**
     * The command of this process's restic: the one beside its Java runtime, or that on the PATH.
     */
    static final List<String> OF_PROCESS =
        beside(Path.of(System.getProperty("java.home")).resolveSibling("restic"));

    /** The command of the restic in a directory, or that on the PATH if there is none. */
    static List<String> beside(Path directory) {
      Path program = directory.resolve("restic");
      Path libraries = directory.resolve("lib");
      Path loader = libraries.resolve("loader");
      if (!Files.isExecutable(program)) {
        return List.of("restic");
      }
      return Files.exists(loader)
          ? List.of(loader.toString(), "--library-path", libraries.toString(), program.toString())
          : List.of(program.toString());
    }
  }
}
