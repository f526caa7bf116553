package io.setkeeper.authoring.create;

import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.CloudIdentity;
import io.setkeeper.manifests.pod.BackupIdentity;
import io.setkeeper.remote.CommandException;
import io.setkeeper.status.backup.RepositoryAddress;
import java.util.List;
import java.util.Locale;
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
 * @param accounts the members' ServiceAccounts, each as {@code namespace:name}
 * @param cluster the options of kubectl that name the cluster, with a space before each
 */
public record IdentitySetup(
    CloudIdentity identity, Optional<String> repository, List<String> accounts, String cluster) {
  private static final int LONGEST_POLICY_NAME = 128;
  private static final Pattern BUCKET =
      Pattern.compile("(?:s3:(?:https?://)?[^/]+/|(?:gs|azure):)([\\w.-]+)(?:[:/]([\\w./=+@-]*))?");

  public IdentitySetup {
    accounts = List.copyOf(accounts);
  }

  /** The setup for the sets of some files. */
  public static IdentitySetup of(
      CloudIdentity identity, Optional<String> repository, Bundle files, String cluster) {
    List<String> accounts =
        files
            .sets()
            .map(it -> files.namespace(it.item()) + ":" + it.template().serviceAccount())
            .toList();
    return new IdentitySetup(
        identity, repository, accounts.stream().distinct().sorted().toList(), cluster);
  }

  /** Refuses a repository that an identity can't open, or for which no policy can be written. */
  public static void requireFit(CloudIdentity identity, String repository) {
    if (repository.startsWith(identity.storage()) && BUCKET.matcher(repository).matches()) {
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

  public String text() {
    List<String> restores = namespaces().map(CloudIdentity::restoreNamespace).distinct().toList();
    String creation =
        restores.stream()
            .filter(it -> namespaces().noneMatch(it::equals))
            .map(it -> "kubectl create namespace %s%s\n".formatted(it, cluster))
            .collect(Collectors.joining());
    String commands =
        switch (identity) {
          case CloudIdentity.Aws aws -> onAws(aws);
          case CloudIdentity.Google google -> onGoogle(google);
          case CloudIdentity.Azure azure -> onAzure(azure);
        };
    return "Let the pods use the bucket, which must exist%s (docs/backup/cloud-identity.md):\n%s"
            .formatted(
                repository.isEmpty() ? ". Replace BUCKET with its name" : "",
                (creation + commands).indent(2))
        + (identity instanceof CloudIdentity.Aws
            ? "If the role exists, add the subjects of $trust to the list in its trust policy, which has at most 2,048 characters by default. Then run only put-role-policy.\n"
            : "")
        + "Keep the namespace %s, which is for restores. %s (docs/backup/cloud-identity.md#restore).\n"
            .formatted(
                String.join(" and ", restores),
                identity instanceof CloudIdentity.Azure
                    ? "Its pods have no access until you grant it"
                    : "Its pods can only read the bucket until you grant more");
  }

  private Stream<String> namespaces() {
    return accounts.stream().map(it -> it.split(":", 2)[0]).distinct();
  }

  /** The same ServiceAccounts in the namespaces for restores. */
  private List<String> readers() {
    return accounts.stream()
        .map(it -> it.split(":", 2))
        .map(it -> CloudIdentity.restoreNamespace(it[0]) + ":" + it[1])
        .filter(it -> !accounts.contains(it))
        .toList();
  }

  private String onAws(CloudIdentity.Aws aws) {
    int slash = aws.role().lastIndexOf('/');
    String name = aws.role().substring(slash + 1);
    String bucket = "arn:%s:s3:::%s".formatted(aws.partition(), bucket());
    String path = part(2).map(it -> it.replaceAll("^/+|/+$", "")).orElse("");
    // Sets can share a role, so the policy of one must not replace that of another.
    String policy =
        ("setkeeper-" + bucket() + (path.isEmpty() ? "" : "," + path)).replace('/', ',');
    return """
    %s
    trust='{"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "sts:AssumeRoleWithWebIdentity",
      "Principal": {"Federated": "%s'"${issuer:?}"'"},
      "Condition": {"StringEquals": {"'"$issuer"':aud": "%s", "'"$issuer"':sub": [
        %s]}}}]}'
    aws iam create-role --role-name %s%s --assume-role-policy-document "${trust:?}" &&
    aws iam put-role-policy --role-name %s --policy-name %s --policy-document '{"Version": "2012-10-17", "Statement": [
      {"Effect": "Allow", "Action": ["s3:ListBucket", "s3:GetBucketLocation"], "Resource": "%s"},
      {"Effect": "Allow", "Action": "s3:GetObject", "Resource": "%s/*"},
      {"Effect": "Allow", "Action": ["s3:PutObject", "s3:DeleteObject"], "Resource": "%<s/*",
       "Condition": {"StringLike": {"'"$issuer"':sub": [%s]}}}]}'
    """
        .formatted(
            issuer("https://"),
            aws.account() + "oidc-provider/",
            BackupIdentity.AWS_AUDIENCE,
            Stream.concat(accounts.stream(), readers().stream())
                .map("\"system:serviceaccount:%s\""::formatted)
                .collect(Collectors.joining(", ")),
            name,
            slash < 0 ? "" : " --path /" + aws.role().substring(0, slash + 1),
            name,
            policy.substring(0, Math.min(policy.length(), LONGEST_POLICY_NAME)),
            bucket,
            path.isEmpty() ? bucket : bucket + "/" + path,
            namespaces()
                .map("\"system:serviceaccount:%s:*\""::formatted)
                .collect(Collectors.joining(", ")));
  }

  private String onGoogle(CloudIdentity.Google google) {
    return "number=$(gcloud projects describe %s --format 'value(projectNumber)')\n"
            .formatted(google.project())
        + binding(google, accounts, "objectUser")
        + binding(google, readers(), "objectViewer");
  }

  private String binding(CloudIdentity.Google google, List<String> principals, String role) {
    return """
    for account in %2$s; do
      gcloud storage buckets add-iam-policy-binding gs://%3$s --role roles/storage.%4$s \\
        --member "principal://iam.googleapis.com/projects/${number:?}/locations/global/workloadIdentityPools/%1$s.svc.id.goog/subject/ns/$account"
    done
    """
        .formatted(
            google.project(), String.join(" ", principals).replace(":", "/sa/"), bucket(), role);
  }

  private String onAzure(CloudIdentity.Azure azure) {
    return """
    %1$s
    identity=$(az identity list --query "[?clientId=='%2$s'].name" --output tsv)
    group=$(az identity list --query "[?clientId=='%2$s'].resourceGroup" --output tsv)
    for account in %3$s; do
      az identity federated-credential create --identity-name "${identity:?}" --resource-group "${group:?}" --name "${account/:/_}" \\
        --issuer "${issuer:?}" --subject "system:serviceaccount:$account" --audiences %4$s
    done
    storage=$(az storage account show --name %5$s --query id --output tsv)
    az role assignment create --assignee %2$s --role 'Storage Blob Data Contributor' \\
      --scope "${storage:?}/blobServices/default/containers/%6$s"
    """
        .formatted(
            issuer(""),
            azure.client().toLowerCase(Locale.ROOT),
            String.join(" ", accounts),
            BackupIdentity.AZURE_AUDIENCE,
            azure.storageAccount(),
            bucket());
  }

  /** The command that reads who issues the cluster's tokens, without a prefix. */
  private String issuer(String omitted) {
    return "issuer=$(kubectl get --raw /.well-known/openid-configuration%s | sed -n 's|.*\"issuer\": *\"%s\\([^\"]*\\)\".*|\\1|p')"
        .formatted(cluster, omitted);
  }

  private String bucket() {
    return part(1).orElse("BUCKET");
  }

  private Optional<String> part(int group) {
    return repository.map(BUCKET::matcher).filter(Matcher::matches).map(it -> it.group(group));
  }
}
