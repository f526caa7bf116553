package io.setkeeper.repository.restic;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The environment in which restic opens a repository. The same names with the prefix {@link
 * #SECOND} describe the second repository. Pure.
 */
public record RepositoryVariables(Map<String, String> all) {
  public static final String SECOND = "SECOND_";
  public static final String ADDRESS = "RESTIC_REPOSITORY";
  public static final String PASSWORD = "RESTIC_PASSWORD";

  /** The variable with the storage's options. restic itself takes them only as arguments. */
  public static final String OPTIONS = "RESTIC_OPTIONS";

  /**
   * With {@code true} in this variable, restic does not wait for a storage that it can't reach,
   * because the caller has another source.
   */
  public static final String HAS_FALLBACK = "SETKEEPER_REPOSITORY_HAS_FALLBACK";

  /** The S3 client would try to connect ten times before restic reports the first failure. */
  private static final String FEW_RETRIES = "s3.retries=2,";

  /** The variables that restic takes separately for the source of a copy. */
  private static final String OF_REPOSITORY = "RESTIC_(REPOSITORY|PASSWORD|KEY_HINT).*";

  private static final String OF_TLS = "RESTIC_(CACERT|TLS_CLIENT_CERT)";
  private static final String OF_PROXY = "(?i)(https?|no)_proxy";
  private static final String OF_STORAGE =
      "(AWS|MINIO|AZURE|GOOGLE|B2|OS|ST|RCLONE|RESTIC_AWS|RESTIC_REST)_.*";

  /** restic asks a bucket for its region if it is not given. */
  private static final String REGION = "AWS_DEFAULT_REGION";

  /** It selects the STS endpoint of a web identity, and says nothing of a bucket. */
  private static final String STS_REGION = "AWS_REGION";

  /** What a cloud's webhook adds to a pod. restic prefers keys to it. */
  private static final String OF_IDENTITY =
      "AWS_(REGION|ROLE_ARN|WEB_IDENTITY_TOKEN_FILE|CONTAINER_.*|STS_.*)|AZURE_(FEDERATED_TOKEN_FILE|AUTHORITY_HOST|CLIENT_ID|TENANT_ID)";

  /** The end of the address of a set that was restored while its original still runs. */
  private static final Pattern SEPARATE = Pattern.compile("/restored-\\d{8}-\\d{6}$");

  public RepositoryVariables {
    all = Map.copyOf(all);
  }

  /** Whether a variable helps to open a repository on any machine. The path of a file does not. */
  public static boolean isCredential(String name) {
    return name.equals(PASSWORD)
        || name.equals(OPTIONS)
        || (name.matches(OF_STORAGE) && name.matches("\\w+(?<!_FILE|_CREDENTIALS)"));
  }

  /** The variables without those of the second repository. */
  public RepositoryVariables first() {
    return new RepositoryVariables(matching("(?!" + SECOND + ").*"));
  }

  /**
   * The variables of the second repository; empty if it has no address. It inherits the settings
   * and the pod's identity, but no credentials, which would go to another storage. A set that keeps
   * out of its original's first repository keeps out of the second one, too.
   */
  public Optional<RepositoryVariables> second() {
    Map<String, String> second = new HashMap<>(prefixed(SECOND).all);
    SEPARATE
        .matcher(address())
        .results()
        .forEach(suffix -> second.computeIfPresent(ADDRESS, (_, it) -> it + suffix.group()));
    return Optional.of(new RepositoryVariables(second)).filter(it -> !it.address().isBlank());
  }

  /** The variables of another repository, which have a prefix. It inherits as the second does. */
  public RepositoryVariables prefixed(String prefix) {
    Map<String, String> other = matching("(?!" + prefix + ").*");
    other
        .keySet()
        .removeIf(it ->
            it.matches(String.join("|", OF_REPOSITORY, OF_TLS, OF_STORAGE, OPTIONS))
                && !it.matches(OF_IDENTITY));
    matching(prefix + ".+")
        .forEach((name, value) -> other.put(name.substring(prefix.length()), value));
    return new RepositoryVariables(other);
  }

  /** The address without a password. */
  public String address() {
    return all.getOrDefault(ADDRESS, "").replaceFirst("(://[^:/@]*):.*@", "$1:***@");
  }

  /** The password; empty if it comes from a file or a command. */
  public Optional<String> password() {
    return Optional.ofNullable(all.get(PASSWORD))
        .filter(it -> !it.isBlank() && matching(PASSWORD + "_(FILE|COMMAND)").isEmpty());
  }

  /** Throws a {@code BackupFailure} with the remedy if an option of the storage is not allowed. */
  public void checkOptions() {
    var _ = options();
  }

  ResticOptions options() {
    return ResticOptions.parse((hasFallback() ? FEW_RETRIES : "") + all.getOrDefault(OPTIONS, ""));
  }

  boolean hasFallback() {
    return Boolean.parseBoolean(all.get(HAS_FALLBACK));
  }

  public RepositoryVariables withPassword(String password) {
    Map<String, String> other = matching("(?!RESTIC_(PASSWORD|KEY_HINT)).*");
    other.put(PASSWORD, password);
    return new RepositoryVariables(other);
  }

  /** The names of the variables that differ, in order. */
  public List<String> differences(RepositoryVariables other) {
    return Stream.concat(all.keySet().stream(), other.all.keySet().stream())
        .filter(it -> !Objects.equals(all.get(it), other.all.get(it)))
        .distinct()
        .sorted()
        .toList();
  }

  /**
   * Whether one process can open both. restic has only one set of credentials for each kind of
   * storage, and one of CAs and proxies.
   */
  boolean canBeOpenedWith(RepositoryVariables other) {
    if (mayBeS3() && other.mayBeS3() && !options().addressesAs(other.options())) {
      return false;
    }
    boolean isSameKind =
        kind().equals(other.kind()) || address().isEmpty() || other.address().isEmpty();
    return differences(other).stream()
        .filter(it -> !it.equals(REGION) && !it.equals(STS_REGION))
        .noneMatch(it ->
            it.matches(OF_TLS)
                || it.matches(OF_PROXY)
                || (it.matches(OF_STORAGE)
                    && (isSameKind || (all.containsKey(it) && other.all.containsKey(it)))));
  }

  /** The environment of a command that writes to this repository, and reads another. */
  Map<String, String> copyingFrom(RepositoryVariables source) {
    Map<String, String> both = source.matching("(?!" + OF_REPOSITORY + ").*");
    both.putAll(all);
    String storage = address().isEmpty() ? "" : kind().isEmpty() ? "local:" : kind();
    both.computeIfPresent(
        OPTIONS, (_, _) -> options().copyingFrom(source.options(), storage.replace(':', '.')));
    // One region would apply to both buckets. Other kinds of storage have no use for it.
    if (mayBeS3() && source.mayBeS3()) {
      differences(source).stream().filter(REGION::equals).forEach(both::remove);
    } else if (source.mayBeS3()) {
      both.remove(REGION);
      both.putAll(source.matching(REGION));
    }
    source
        .matching(OF_REPOSITORY)
        .forEach((name, value) -> both.put(name.replace("RESTIC_", "RESTIC_FROM_"), value));
    return both;
  }

  /** Whether the repository's files may be on this machine. */
  boolean mayBeDirectory() {
    return !kind().matches("(s3|b2|azure|gs|swift):");
  }

  /** An empty address may be in a file. */
  private boolean mayBeS3() {
    return address().isEmpty() || kind().equals("s3:");
  }

  private String kind() {
    return address().substring(0, address().indexOf(':') + 1);
  }

  private Map<String, String> matching(String names) {
    Map<String, String> found = new HashMap<>(all);
    found.keySet().removeIf(Pattern.compile(names).asMatchPredicate().negate());
    return found;
  }

  /** Only the names, because the values are secrets. */
  @Override
  public String toString() {
    return "RepositoryVariables" + all.keySet();
  }
}
