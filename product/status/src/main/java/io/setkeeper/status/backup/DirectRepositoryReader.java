package io.setkeeper.status.backup;

import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.history.Description;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.repository.log.LogQuery;
import io.setkeeper.repository.log.LogReceiver;
import io.setkeeper.repository.log.OplogScan;
import io.setkeeper.repository.restic.Inventory;
import io.setkeeper.repository.restic.Repository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The reader of a repository that the user names, with this machine's restic. It takes no lock, so
 * it writes nothing, and credentials that may only read are enough.
 */
public final class DirectRepositoryReader {
  private static final String PASSWORD = "RESTIC_PASSWORD";
  private static final String PASSWORD_FILE = "RESTIC_PASSWORD_FILE";
  private static final String PASSWORD_COMMAND = "RESTIC_PASSWORD_COMMAND";

  private final RepositoryAddress address;
  private final Environment environment;
  private final String password;
  private final Optional<Instant> receivedBefore;

  /** A reader of all that the repository has. */
  public DirectRepositoryReader(String address, Environment environment)
      throws InterruptedException {
    this(address, environment, Optional.empty());
  }

  /**
   * Finds restic and the password.
   *
   * @param receivedBefore hides what an isolated repository has received since
   * @throws CommandException if one of them is missing
   */
  public DirectRepositoryReader(
      String address, Environment environment, Optional<Instant> receivedBefore)
      throws InterruptedException {
    this.receivedBefore = receivedBefore;
    this.address = RepositoryAddress.of(address);
    this.environment = environment;
    if (environment.onPath("restic").isEmpty()) {
      throw new CommandException(
          "Reading a repository needs restic, which is not on the PATH",
          "Install it: apt-get install restic, or brew install restic");
    }
    if (this.address.directory().filter(it -> !Files.exists(it.resolve("config"))).isPresent()) {
      throw missing("");
    }
    this.password = findPassword();
  }

  public RepositoryAddress address() {
    return address;
  }

  /** The cutoff as an option of a command, with a space before it; empty without one. */
  public String cutoffOption() {
    return receivedBefore.map(it -> " --received-before @" + it.getEpochSecond()).orElse("");
  }

  /** The password that the repository is opened with. */
  public String password() {
    return password;
  }

  /**
   * In the order in which restic looks for it, and then in the directory of a sandbox's backups.
   */
  private String findPassword() throws InterruptedException {
    Optional<String> command = environment.get(PASSWORD_COMMAND);
    if (command.isPresent()) {
      return printedBy(command.get());
    }
    return environment
        .get(PASSWORD_FILE)
        .map(file -> read(PASSWORD_FILE, Path.of(file)).strip())
        .or(() -> environment.get(PASSWORD))
        .or(() ->
            address
                .directory()
                .map(directory -> directory.resolve("password"))
                .filter(Files::exists)
                .map(file -> read("the password", file).strip()))
        .orElseThrow(() ->
            new CommandException(
                "There is no password for the repository " + address,
                "Set %s, %s or %s".formatted(PASSWORD, PASSWORD_FILE, PASSWORD_COMMAND)));
  }

  private String printedBy(String command) throws InterruptedException {
    try {
      Process process =
          new ProcessBuilder("sh", "-c", command)
              .redirectInput(ProcessBuilder.Redirect.INHERIT)
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
      String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (process.waitFor() == 0 && !text.isBlank()) {
        return text.strip();
      }
      throw new CommandException(
          PASSWORD_COMMAND + " did not print a password", "Correct that command");
    } catch (IOException e) {
      throw new CommandException(
          PASSWORD_COMMAND + " can't be run: " + e.getMessage(), "Correct that command");
    }
  }

  private static String read(String what, Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new CommandException(
          "The file %s for %s can't be read".formatted(file, what),
          "Check its path and its permissions");
    }
  }

  /**
   * Lists the StatefulSets.
   *
   * @throws CommandException if the repository can't be read
   */
  public List<StoredSet> sets() throws InterruptedException {
    try {
      return inventory().list();
    } catch (BackupFailure e) {
      throw refusal(e);
    }
  }

  /** Lists them with the sharded clusters that they form. */
  public StoredSets list() throws InterruptedException {
    return listing().sets(Optional.empty());
  }

  /**
   * Lists the snapshots.
   *
   * @throws CommandException if the repository can't be read
   */
  public StoredListing listing() throws InterruptedException {
    try {
      return new StoredListing(
          address.toString(), inventory().received(), receivedBefore, inventory()::topology);
    } catch (BackupFailure e) {
      throw refusal(e);
    }
  }

  /** Reads the content of a description. */
  public String read(Description description) throws InterruptedException {
    try {
      return inventory().read(description);
    } catch (BackupFailure e) {
      throw new CommandException(
          "The description %s in %s can't be read: %s"
              .formatted(description.id(), address, e.getMessage()),
          "Restore without it, from the manifests: restic forget %s, and then -f FILE|DIR"
              .formatted(description.id()));
    }
  }

  /**
   * Searches the archived oplog of a StatefulSet.
   *
   * @throws CommandException if the repository can't be read
   */
  public void search(StoredSet set, LogQuery query, LogReceiver out) throws InterruptedException {
    try {
      OplogScan.run(repository(set.of()), set.backups(), OplogScan.Recent.NONE, query, out);
    } catch (BackupFailure e) {
      throw refusal(e);
    }
  }

  private Inventory inventory() {
    return new Inventory(repository(""));
  }

  private Repository repository(String of) {
    Map<String, String> all = new HashMap<>(environment.variables());
    all.keySet().removeAll(List.of(PASSWORD_FILE, PASSWORD_COMMAND, "RESTIC_REPOSITORY_FILE"));
    all.putAll(own(address.text()));
    receivedBefore.ifPresent(
        it -> all.put(Repository.RECEIVED_BEFORE, Long.toString(Math.max(0, it.getEpochSecond()))));
    return new Repository(all, of, environment.cacheHome().resolve("restic"));
  }

  private Map<String, String> own(String at) {
    return Map.of(BackupDirectory.ADDRESS, at, PASSWORD, password, Repository.READ_ONLY, "true");
  }

  /**
   * The variables with which a pod reads the repository as this command does.
   *
   * @param at its address for the pod
   * @param isLocal whether the pod runs on this machine, with its proxies, agents and files
   */
  public Map<String, String> variablesFor(RepositoryAddress at, boolean isLocal) {
    Map<String, String> all = new HashMap<>(environment.variables());
    all.keySet().removeIf(name -> !at.uses(name, isLocal) || RepositoryAddress.namesFile(name));
    all.putAll(own(at.text()));
    return all;
  }

  /** The variables for such a pod that name a file, with its content. */
  public Map<String, String> filesFor(RepositoryAddress at, boolean isLocal) {
    Map<String, String> files = new HashMap<>();
    for (String name : environment.variables().keySet()) {
      if (at.uses(name, isLocal) && RepositoryAddress.namesFile(name)) {
        environment.get(name).ifPresent(file -> files.put(name, read(name, Path.of(file))));
      }
    }
    return files;
  }

  private CommandException refusal(BackupFailure failure) {
    String why =
        String.valueOf(failure.getMessage()).replaceFirst("^the repository can't be used: ", "");
    if (failure.remedy().isPresent()) {
      String remedy = failure.remedy().get();
      String what = why.replace(": " + remedy, "");
      return what.contains("does not exist")
          ? missing(": " + what)
          : new CommandException(
              "The repository %s can't be read: %s".formatted(address, what),
              Character.toUpperCase(remedy.charAt(0)) + remedy.substring(1));
    }
    if (why.contains("wrong password")) {
      return new CommandException(
          "The password for the repository %s is wrong".formatted(address),
          "Set %s to the password that the backups were encrypted with".formatted(PASSWORD));
    }
    return why.matches("(?is).*(does not exist|NoSuch(Key|Bucket)|no such file).*")
        ? missing(": " + why)
        : new CommandException(
            "The repository %s can't be read: %s".formatted(address, why),
            "Check its address, and the credentials of its storage in this command's environment");
  }

  private CommandException missing(String why) {
    return new CommandException(
        "There is no repository at " + address + why,
        "Specify the directory of --backup, or what RESTIC_REPOSITORY was, such as"
            + " s3:https://s3.example.org/shop");
  }
}
