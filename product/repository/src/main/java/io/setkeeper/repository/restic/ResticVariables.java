package io.setkeeper.repository.restic;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The variables in restic's manual that older releases ignore (source: restic's changelog), or
 * whose failure restic does not report.
 *
 * @param all the environment of restic
 */
record ResticVariables(Map<String, String> all) {
  private static final Pattern VERSION = Pattern.compile("restic ((\\d+)\\.(\\d+)\\.(\\d+))");

  /** The variables that name files, and the options that do the same in every release. */
  static final Map<String, String> OPTIONS =
      Map.of("RESTIC_CACERT", "--cacert", "RESTIC_TLS_CLIENT_CERT", "--tls-client-cert");

  private static final String WEB_IDENTITY = "AWS_WEB_IDENTITY_TOKEN_FILE";
  private static final List<String> AWS_KEYS = List.of("AWS_ACCESS_KEY_ID");
  private static final List<String> AZURE_KEYS = List.of("AZURE_ACCOUNT_KEY", "AZURE_ACCOUNT_SAS");

  private static final List<Feature> FEATURES =
      List.of(
          new Feature(
              "EKS Pod Identity", "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE", "s3:", 18, 0, AWS_KEYS),
          new Feature("assuming a role", "RESTIC_AWS_ASSUME_ROLE_ARN", "s3:", 17, 0, List.of()),
          new Feature(
              "Azure workload identity", "AZURE_FEDERATED_TOKEN_FILE", "azure:", 16, 0, AZURE_KEYS),
          new Feature("an Azure identity", "AZURE_CLIENT_ID", "azure:", 16, 0, AZURE_KEYS),
          new Feature(
              "a non-default Azure cloud", "AZURE_ENDPOINT_SUFFIX", "azure:", 16, 0, List.of()),
          new Feature(
              "authentication with environment variables",
              "RESTIC_REST_USERNAME",
              "rest:",
              16,
              1,
              List.of()));

  /**
   * Something that restic can do from release 0.minor.patch on.
   *
   * @param storage the beginning of the repository's address
   * @param instead the variables that restic prefers to it
   */
  private record Feature(
      String name, String variable, String storage, int minor, int patch, List<String> instead) {
    boolean isMissingIn(Matcher version) {
      int[] has = Stream.of(2, 3, 4).map(version::group).mapToInt(Integer::parseInt).toArray();
      return Arrays.compare(has, new int[] {0, minor, patch}) < 0;
    }

    String remedy(String version) {
      return ("%s (%s) needs restic 0.%d.%d or later, and this is restic %s. Install a newer one,"
              + " or build the image setkeeper/backup with it (docs/deploy/images.md)%s")
          .formatted(
              name,
              variable,
              minor,
              patch,
              version,
              instead.isEmpty() ? "" : ", or use keys (%s)".formatted(instead.getFirst()));
    }
  }

  /**
   * The options that stand for variables. Paths are absolute, as restic runs in another directory.
   */
  List<String> options() {
    return OPTIONS.keySet().stream()
        .filter(this::isSet)
        .sorted()
        .flatMap(name ->
            Stream.of(all.getOrDefault(name, "").split(",", -1))
                .filter(file -> !file.isEmpty())
                .map(file -> OPTIONS.get(name) + "=" + Path.of(file).toAbsolutePath()))
        .toList();
  }

  /** Whether some release of restic is too old for these variables. */
  boolean dependOnRelease() {
    return used().findAny().isPresent();
  }

  /**
   * What this restic is too old for, and the remedy; empty if it knows all variables.
   *
   * @param version the output of {@code restic version}
   */
  Optional<String> tooOld(String version) {
    Matcher said = VERSION.matcher(version);
    return said.find()
        ? used().filter(it -> it.isMissingIn(said)).findFirst().map(it -> it.remedy(said.group(1)))
        : Optional.empty();
  }

  /** Why restic has no credentials for S3 in spite of the pod's identity; empty without one. */
  Optional<String> refusedIdentity() {
    if (isSet(WEB_IDENTITY)) {
      Path file = Path.of(all.getOrDefault(WEB_IDENTITY, ""));
      return Optional.of(
          Files.isReadable(file)
              ? "AWS STS refuses the role %s, or can't be reached: check that the role's trust policy names this ServiceAccount, and that IAM has the cluster's OIDC provider"
                  .formatted(all.getOrDefault("AWS_ROLE_ARN", "(AWS_ROLE_ARN is not set)"))
              : "the token %s of %s can't be read: mount it, and set the pod's fsGroup"
                  .formatted(file, WEB_IDENTITY));
    }
    return Optional.of(
            "the EKS Pod Identity Agent gives no credentials: check that it runs, and that the role's trust policy names pods.eks.amazonaws.com")
        .filter(_ -> isSet("AWS_CONTAINER_CREDENTIALS_FULL_URI"));
  }

  private Stream<Feature> used() {
    String address = all.getOrDefault("RESTIC_REPOSITORY", "");
    return FEATURES.stream()
        .filter(it -> address.startsWith(it.storage()) && isSet(it.variable()))
        .filter(it -> it.instead().stream().noneMatch(this::isSet));
  }

  private boolean isSet(String name) {
    return !all.getOrDefault(name, "").isEmpty();
  }

  /** Only the names, because a value may be a password. */
  @Override
  public String toString() {
    return "ResticVariables" + all.keySet();
  }
}
