package io.setkeeper.repository.restic;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The mistakes in the setup of a storage, from restic's errors, each with its remedy. Pure.
 *
 * <p>The texts were measured with MinIO, SeaweedFS and Azurite. Those of AWS, Azure and Google are
 * from their clients' sources and from published errors.
 */
final class StorageErrors {
  /** restic drops the error of an AWS identity, so {@link ResticVariables} names its cause. */
  static final String NO_AWS_CREDENTIALS =
      "there are no credentials for S3: set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or use an IAM role";

  /** An answer of Azure: a status, a code and a body, between lines of dashes. */
  private static final Pattern AZURE_ANSWER =
      Pattern.compile(
          "\\n-{20,}\\nRESPONSE (\\d+): (?:\\d+ )?(.*)\\nERROR CODE:? (\\w+)\\n-{20,}\\n(?s:(.*?))\\n-{20,}");

  private static final Pattern AZURE_HEADER = Pattern.compile("<HeaderName>([\\w-]+)<");

  private static final String DENIED =
      ".*(?:Access ?Denied|AuthorizationPermissionMismatch|Error 403)";
  private static final String S3_DENIED = ".*Access ?Denied";
  private static final String AZURE_DENIED = ".*AuthorizationPermissionMismatch";
  private static final String AZURE_ROLE =
      ": give the identity the role Storage Blob Data Contributor, or the SAS token the permissions rwdlc";
  private static final String AWS_REMEDY = ": allow it in the IAM policy";

  /** A cause, and its message, in which {@code $1} stands for the first group. */
  private record Mistake(Pattern cause, String message) {
    Mistake(String cause, String message) {
      this(Pattern.compile(cause), message);
    }

    Optional<String> in(String errors) {
      Matcher found = cause.matcher(errors);
      return found.find()
          ? Optional.of(found.groupCount() == 0 ? message : message.replace("$1", found.group(1)))
          : Optional.empty();
    }
  }

  /** The first that matches counts. */
  private static final List<Mistake> ALL =
      List.of(
          new Mistake(
              "x509: certificate signed by unknown authority",
              "its server has a certificate signed by unknown authority: set RESTIC_CACERT to a file with the CA's certificate"),
          // Credentials and identities
          new Mistake("s3.getCredentials: no credentials found", NO_AWS_CREDENTIALS),
          new Mistake(
              "(?i)access key id you provided does not exist",
              "the storage does not know the access key: correct AWS_ACCESS_KEY_ID"),
          new Mistake(
              "signature we calculated does not match",
              "the storage rejects the secret key: correct AWS_SECRET_ACCESS_KEY"),
          new Mistake(
              "provided token (?:has expired|is malformed)|security token included in the request is",
              "the storage rejects the session token: renew or remove AWS_SESSION_TOKEN"),
          new Mistake(
              "(AADSTS\\d+: [^\"\\n]*?)(?:\\. |\\): |\\.?[\"\\n]|\\.?$)",
              "Microsoft Entra ID refuses the identity ($1): check AZURE_CLIENT_ID, AZURE_TENANT_ID, and the issuer and subject of its federated credential"),
          new Mistake(
              "(?s)failed to acquire a token.*ManagedIdentityCredential",
              "there are no credentials for Azure: set AZURE_ACCOUNT_KEY or AZURE_ACCOUNT_SAS, or use a workload identity"),
          new Mistake(
              "InvalidAuthenticationInfo",
              "the storage account rejects the identity's token: set AZURE_TENANT_ID to the account's tenant"),
          new Mistake(
              "KeyBasedAuthenticationNotPermitted",
              "the storage account does not allow keys: remove AZURE_ACCOUNT_KEY and AZURE_ACCOUNT_SAS, and use a workload identity"),
          new Mistake(
              "Server failed to authenticate|AuthenticationFailed|decode account key",
              "the storage account rejects the key: correct AZURE_ACCOUNT_NAME, and AZURE_ACCOUNT_KEY or AZURE_ACCOUNT_SAS, which may have expired"),
          new Mistake(
              "could not find default credentials",
              "there are no credentials for Google Cloud: set GOOGLE_APPLICATION_CREDENTIALS, or enable Workload Identity Federation for the node pool"),
          new Mistake(
              "compute: Received 40[0-3]|GCE metadata \"instance/service-accounts/\\S+ not defined",
              "Google refuses the pod's identity: check the ServiceAccount's annotation iam.gke.io/gcp-service-account, and its role roles/iam.workloadIdentityUser on that account"),
          new Mistake(
              "googleapi: Error 401|invalid_grant",
              "Google rejects the key: replace the file of GOOGLE_APPLICATION_CREDENTIALS, or GOOGLE_ACCESS_TOKEN"),
          // Regions. AWS answers a HEAD request without a body, so only its status is known.
          new Mistake(
              "(?:is wrong; expecting|expecting region) .([\\w-]+)",
              "the bucket is in another region: set AWS_DEFAULT_REGION to $1"),
          new Mistake(
              "Stat: 301 Moved|301 response missing Location|must be addressed using the specified endpoint",
              "the bucket is in another region: correct or remove AWS_DEFAULT_REGION, and the region in RESTIC_REPOSITORY"),
          new Mistake(
              "Stat: 400 Bad Request",
              "the storage rejects the request's region or session token: correct or remove AWS_DEFAULT_REGION and AWS_SESSION_TOKEN"),
          // Buckets
          new Mistake(
              "(?:MakeBucket|container\\.Create)" + DENIED + "|storage\\.buckets\\.create",
              "the bucket does not exist, and the credentials may not create it: create it, or correct RESTIC_REPOSITORY"),
          new Mistake(
              "requested bucket name is not available",
              "the bucket's name belongs to another account: choose another in RESTIC_REPOSITORY"),
          new Mistake(
              "(?:specified|storage:) (?:bucket|container) does(?:n't| not) exist|ContainerNotFound",
              "the bucket does not exist: create it, or correct RESTIC_REPOSITORY"),
          // Permissions
          new Mistake(
              "not authorized to perform: (\\w+:\\w+)",
              "the credentials lack the permission $1" + AWS_REMEDY),
          new Mistake(
              "(?:Save\\(|PutObject)" + S3_DENIED,
              "the credentials lack the permission s3:PutObject" + AWS_REMEDY),
          new Mistake(
              "List\\(" + S3_DENIED,
              "the credentials lack the permission s3:ListBucket" + AWS_REMEDY),
          new Mistake(
              "Load\\(" + S3_DENIED,
              "the credentials lack the permission s3:GetObject" + AWS_REMEDY),
          // AWS says the same for wrong keys, and for a missing file that may not be listed.
          new Mistake(
              "Stat: Access ?Denied",
              "the credentials are wrong, or lack the permission s3:GetObject or s3:ListBucket: check them, the IAM policy, and the bucket in RESTIC_REPOSITORY"),
          new Mistake(
              "(?:Save\\(|: PUT )" + AZURE_DENIED,
              "the credentials lack the permission to write blobs" + AZURE_ROLE),
          new Mistake(
              "List\\(" + AZURE_DENIED,
              "the credentials lack the permission to list blobs" + AZURE_ROLE),
          new Mistake(
              "AuthorizationPermissionMismatch",
              "the credentials lack the permission to read blobs" + AZURE_ROLE),
          new Mistake(
              "\\bAuthorizationFailure",
              "the storage account refuses the request: allow the cluster's network in its firewall, and check the scope of a SAS token"),
          new Mistake(
              "does not have (storage\\.\\w+\\.\\w+) access",
              "the credentials lack the permission $1: grant roles/storage.objectUser on the bucket"),
          new Mistake(
              "Provided scope\\(s\\) are not authorized",
              "the node's access scopes don't allow the request: enable Workload Identity Federation for the node pool"),
          new Mistake(
              "InvalidHeaderValue for x-ms-access-tier",
              "the storage rejects the access tier: set RESTIC_OPTIONS to azure.access-tier=Hot"));

  private StorageErrors() {}

  /**
   * The mistake that these errors show, and its remedy. Each answer must be in {@link #oneLine}.
   */
  static Optional<String> mistake(String errors) {
    return ALL.stream().flatMap(it -> it.in(errors).stream()).findFirst();
  }

  /** The errors with each answer of Azure in the line of its request, which has no cause itself. */
  static String oneLine(String errors) {
    return AZURE_ANSWER
        .matcher(errors)
        .replaceAll(answer -> {
          Matcher header = AZURE_HEADER.matcher(answer.group(4));
          return ": $1 $2 ($3%s)".formatted(header.find() ? " for " + header.group(1) : "");
        });
  }
}
