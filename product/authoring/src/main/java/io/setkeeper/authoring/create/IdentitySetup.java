package io.setkeeper.authoring.create;

import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.CloudIdentity;
import io.setkeeper.manifests.pod.BackupIdentity;
import io.setkeeper.remote.CommandException;
import io.setkeeper.status.backup.RepositoryAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The commands that give a {@link CloudIdentity} the least permissions for a repository, and let it
 * trust the pods of a set and of its restores. Pure.
 *
 * <p>The namespace for restores is created here, and in no manifest, so that neither a prune nor
 * the deletion of the set frees its name for a stranger. Its pods may only read. On Azure, an
 * identity has the same role for all of its subjects, so they get nothing.
 *
 * <p>A command that needs the result of an earlier one does not run without it.
 *
 * @param repository its address; empty if the files don't have it
 * @param writers the members' ServiceAccounts
 * @param cluster the options of kubectl that name the cluster, with a space before each
 */
public record IdentitySetup(
    CloudIdentity identity, Optional<String> repository, List<Account> writers, String cluster) {
  private static final int LONGEST_POLICY_NAME = 128;
  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?:s3:(?:https?://)?[^/]+/|(?:gs|azure):)(?<bucket>[\\w.-]+)(?:[:/](?<path>[\\w./=+@-]*))?");

  /** A name in angle brackets, which {@link #fill} replaces. */
  private static final Pattern PLACEHOLDER = Pattern.compile("<(\\w+)>");

  /** A ServiceAccount. */
  public record Account(String namespace, String name) {
    Account forRestores() {
      return new Account(CloudIdentity.restoreNamespace(namespace), name);
    }

    @Override
    public String toString() {
      return namespace + ":" + name;
    }
  }

  public IdentitySetup {
    writers = List.copyOf(writers);
  }

  /** The setup for the sets of some files. */
  public static IdentitySetup of(
      CloudIdentity identity, Optional<String> repository, Bundle files, String cluster) {
    List<Account> writers =
        files
            .sets()
            .map(it -> new Account(files.namespace(it.item()), it.template().serviceAccount()))
            .distinct()
            .sorted(Comparator.comparing(Account::toString))
            .toList();
    return new IdentitySetup(identity, repository, writers, cluster);
  }

  /** Refuses a repository that an identity can't open, or for which no policy can be written. */
  public static void requireFit(CloudIdentity identity, String repository) {
    if (repository.startsWith(identity.storage()) && ADDRESS.matcher(repository).matches()) {
      return;
    }
    throw new CommandException(
        "--backup-identity can't open the repository " + new RepositoryAddress(repository),
        "With this identity, use an address such as --backup "
            + switch (identity) {
              case CloudIdentity.Aws _ -> "s3:s3.REGION.amazonaws.com/BUCKET/PATH";
              case CloudIdentity.Google _ -> "gs:BUCKET:/PATH";
              case CloudIdentity.Azure _ -> "azure:CONTAINER:/PATH";
            });
  }

  /** The commands, with their instructions. */
  public String text() {
    List<String> restores =
        namespaces().stream().map(CloudIdentity::restoreNamespace).distinct().toList();
    StringBuilder text = new StringBuilder("Let the pods use the bucket, which must exist");
    if (repository.isEmpty()) {
      text.append(". Replace BUCKET with its name");
    }
    text.append(" (docs/backup/cloud-identity.md):\n");
    for (String namespace : restores) {
      if (!namespaces().contains(namespace)) {
        text.append("  kubectl create namespace %s%s\n".formatted(namespace, cluster));
      }
    }
    text.append(cloudCommands().indent(2));
    if (identity instanceof CloudIdentity.Aws) {
      text.append(
          "If the role exists, add the subjects of $trust to the list in its trust policy, which has at most 2,048 characters by default. Then run only put-role-policy.\n");
    }
    String access =
        identity instanceof CloudIdentity.Azure
            ? "Its pods have no access until you grant it"
            : "Its pods can only read the bucket until you grant more";
    return text
        + "Keep the namespace %s, which is for restores. %s (docs/backup/cloud-identity.md#restore).\n"
            .formatted(String.join(" and ", restores), access);
  }

  private String cloudCommands() {
    return switch (identity) {
      case CloudIdentity.Aws aws -> readIssuer("https://") + awsRole(aws) + awsPolicy(aws);
      case CloudIdentity.Google google -> onGoogle(google);
      case CloudIdentity.Azure azure -> readIssuer("") + onAzure(azure);
    };
  }

  private List<String> namespaces() {
    return writers.stream().map(Account::namespace).distinct().toList();
  }

  /** The same ServiceAccounts in the namespaces for restores. */
  private List<Account> readers() {
    return writers.stream().map(Account::forRestores).filter(it -> !writers.contains(it)).toList();
  }

  /** Creates a role that the writers and the readers may assume. */
  private String awsRole(CloudIdentity.Aws aws) {
    String path = aws.role().substring(0, aws.role().lastIndexOf('/') + 1);
    Stream<Account> accounts = Stream.concat(writers.stream(), readers().stream());
    return fill(
        """
        trust='{"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "sts:AssumeRoleWithWebIdentity",
          "Principal": {"Federated": "<account>oidc-provider/'"${issuer:?}"'"},
          "Condition": {"StringEquals": {"'"$issuer"':aud": "<audience>", "'"$issuer"':sub": [
            <subjects>]}}}]}'
        aws iam create-role --role-name <role><pathOption> --assume-role-policy-document "${trust:?}" &&
        """,
        Map.of(
            "account", aws.account(),
            "audience", BackupIdentity.AWS_AUDIENCE,
            "subjects", awsSubjects(accounts),
            "role", roleName(aws),
            "pathOption", path.isEmpty() ? "" : " --path /" + path));
  }

  /** Lets the role read the repository, and change it only from the writers' namespaces. */
  private String awsPolicy(CloudIdentity.Aws aws) {
    String bucket = "arn:%s:s3:::%s".formatted(aws.partition(), bucket());
    String path = addressPart("path").orElse("").replaceAll("^/+|/+$", "");
    String directory = path.isEmpty() ? "" : "/" + path;
    // Sets can share a role, so the policy of one must not replace that of another.
    String policy = ("setkeeper-" + bucket() + directory).replace('/', ',');
    return fill(
        """
        aws iam put-role-policy --role-name <role> --policy-name <policy> --policy-document '{"Version": "2012-10-17", "Statement": [
          {"Effect": "Allow", "Action": ["s3:ListBucket", "s3:GetBucketLocation"], "Resource": "<bucket>"},
          {"Effect": "Allow", "Action": "s3:GetObject", "Resource": "<repository>/*"},
          {"Effect": "Allow", "Action": ["s3:PutObject", "s3:DeleteObject"], "Resource": "<repository>/*",
           "Condition": {"StringLike": {"'"$issuer"':sub": [<subjects>]}}}]}'
        """,
        Map.of(
            "role", roleName(aws),
            "policy", policy.substring(0, Math.min(policy.length(), LONGEST_POLICY_NAME)),
            "bucket", bucket,
            "repository", bucket + directory,
            "subjects", awsSubjects(namespaces().stream().map(it -> new Account(it, "*")))));
  }

  private static String roleName(CloudIdentity.Aws aws) {
    return aws.role().substring(aws.role().lastIndexOf('/') + 1);
  }

  private static String awsSubjects(Stream<Account> accounts) {
    return accounts
        .map("\"system:serviceaccount:%s\""::formatted)
        .collect(Collectors.joining(", "));
  }

  private String onGoogle(CloudIdentity.Google google) {
    return "number=$(gcloud projects describe %s --format 'value(projectNumber)')\n"
            .formatted(google.project())
        + googleBinding(google, writers, "objectUser")
        + googleBinding(google, readers(), "objectViewer");
  }

  private String googleBinding(CloudIdentity.Google google, List<Account> accounts, String role) {
    List<String> subjects =
        accounts.stream().map(it -> it.namespace() + "/sa/" + it.name()).toList();
    return fill(
        """
        for account in <subjects>; do
          gcloud storage buckets add-iam-policy-binding gs://<bucket> --role roles/storage.<role> \\
            --member "principal://iam.googleapis.com/projects/${number:?}/locations/global/workloadIdentityPools/<project>.svc.id.goog/subject/ns/$account"
        done
        """,
        Map.of(
            "subjects", String.join(" ", subjects),
            "bucket", bucket(),
            "role", role,
            "project", google.project()));
  }

  private String onAzure(CloudIdentity.Azure azure) {
    return fill(
        """
        identity=$(az identity list --query "[?clientId=='<client>'].name" --output tsv)
        group=$(az identity list --query "[?clientId=='<client>'].resourceGroup" --output tsv)
        for account in <accounts>; do
          az identity federated-credential create --identity-name "${identity:?}" --resource-group "${group:?}" --name "${account/:/_}" \\
            --issuer "${issuer:?}" --subject "system:serviceaccount:$account" --audiences <audience>
        done
        storage=$(az storage account show --name <storageAccount> --query id --output tsv)
        az role assignment create --assignee <client> --role 'Storage Blob Data Contributor' \\
          --scope "${storage:?}/blobServices/default/containers/<container>"
        """,
        Map.of(
            "client", azure.client().toLowerCase(Locale.ROOT),
            "accounts", writers.stream().map(Account::toString).collect(Collectors.joining(" ")),
            "audience", BackupIdentity.AZURE_AUDIENCE,
            "storageAccount", azure.storageAccount(),
            "container", bucket()));
  }

  /** The command that sets {@code $issuer} to the issuer of the cluster's tokens. */
  private String readIssuer(String omittedPrefix) {
    return "issuer=$(kubectl get --raw /.well-known/openid-configuration%s | sed -n 's|.*\"issuer\": *\"%s\\([^\"]*\\)\".*|\\1|p')\n"
        .formatted(cluster, omittedPrefix);
  }

  private static String fill(String template, Map<String, String> values) {
    return PLACEHOLDER
        .matcher(template)
        .replaceAll(
            it -> Matcher.quoteReplacement(Objects.requireNonNull(values.get(it.group(1)))));
  }

  private String bucket() {
    return addressPart("bucket").orElse("BUCKET");
  }

  private Optional<String> addressPart(String group) {
    Matcher address = ADDRESS.matcher(repository.orElse(""));
    return address.matches() ? Optional.ofNullable(address.group(group)) : Optional.empty();
  }
}
