package io.setkeeper.restore;

import io.setkeeper.core.users.Principal;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.MongoshCommand;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.SetCredentials;
import io.setkeeper.restore.DeploymentUsers.State;
import io.setkeeper.restore.common.LeakedCredentials;
import io.setkeeper.restore.common.LeakedCredentials.Part;
import io.setkeeper.status.problem.RemedyCommands;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * The last lines of a recovery: the commands that replace every credential that an intruder knew,
 * in the order in which they must run. Only commands are indented. Pure.
 *
 * @param pod that of the replica set, or of the config servers
 * @param admin the sidecars' user, who may change any password
 * @param users those of all its replica sets, without the sidecars'
 * @param silent the StatefulSets that have not listed their users
 * @param hasSpareVolumes whether an in-place restore is unfinished
 */
public record CredentialCommands(
    MongoDeployment deployment,
    PodTemplate pod,
    LeakedCredentials leaked,
    Optional<Principal> admin,
    List<DeploymentUsers.User> users,
    List<String> silent,
    boolean hasSpareVolumes) {
  private static final Pattern VARIABLE =
      Pattern.compile("\"\\$\\{((?:NEW|ADMIN)_\\w+|MANIFESTS):\\?}\"");

  /** Reads the deployment. */
  public static CredentialCommands read(
      MongoDeployment deployment,
      Function<MongoSet, MongodAccess> access,
      LeakedCredentials leaked,
      boolean hasSpareVolumes) {
    List<DeploymentUsers.User> users = new ArrayList<>();
    List<String> silent = new ArrayList<>();
    for (MongoSet set : deployment.replicaSets().stream().filter(MongoSet::requiresAuth).toList()) {
      new DeploymentUsers(deployment, access.apply(set))
          .read(set)
          .ifPresentOrElse(users::addAll, () -> silent.add(set.name()));
    }
    MongoSet first = deployment.users();
    JsonNode statefulSet = deployment.kube().find(first.ref()).orElseThrow(first::gone);
    return new CredentialCommands(
        deployment,
        MongoSet.template(deployment.kube(), statefulSet),
        leaked,
        SetCredentials.of(deployment.kube(), first)
            .user()
            .map(it -> Principal.user(it.user(), it.authSource())),
        users,
        silent,
        hasSpareVolumes);
  }

  /** The text. */
  public List<String> lines() {
    List<String> steps = new ArrayList<>();
    ofMembers(steps);
    ofUsers(steps);
    silent.forEach(it ->
        steps.add(
            "Warning: statefulset/%s does not list its users. Replace the passwords of all of them: docs/security/rotation.md"
                .formatted(it)));
    ofBackups(steps);
    List<String> lines = new ArrayList<>();
    lines.add(
        "After an intrusion, every credential must be replaced. This restore has replaced: "
            + replaced()
            + ".");
    List<String> variables =
        VARIABLE
            .matcher(String.join("\n", steps))
            .results()
            .map(it -> it.group(1))
            .distinct()
            .toList();
    if (!variables.isEmpty()) {
      lines.add(
          "For the commands below, set these shell variables: " + String.join(", ", variables));
    }
    lines.addAll(steps);
    lines.add(
        "Revoke the storage keys of the old repositories, and don't apply saved Secrets again.");
    return lines;
  }

  private String replaced() {
    List<String> words = new ArrayList<>();
    for (Part part : leaked.replaced()) {
      words.add(
          switch (part) {
            case KEY_FILE -> "the key file";
            case SIDECAR_PASSWORD -> "the sidecar's password";
            case CA -> "the CA";
          });
    }
    users.stream()
        .filter(this::hasNewPassword)
        .forEach(it -> words.add("the password of " + it.principal()));
    return words.isEmpty() ? "none" : String.join(", ", words);
  }

  private void ofMembers(List<String> steps) {
    String ref = deployment.ref();
    if (isLeaked(Part.KEY_FILE) && pod.member().filter(it -> it.has("--keyFile")).isPresent()) {
      add(steps, "Replace the key file:", setkeeper("rotate key-file", ref));
    }
    if (isLeaked(Part.SIDECAR_PASSWORD) && deployment.users().requiresAuth()) {
      if (hasSpareVolumes) {
        add(
            steps,
            "Delete the previous volumes, which would keep the old password:",
            setkeeper("restore", ref + " --in-place --finish"));
      }
      add(steps, "Replace the sidecar's password:", setkeeper("rotate password", ref));
    }
    if (isLeaked(Part.CA)
        && pod.member()
            .filter(it -> it.has("--tlsCertificateKeyFile", "--sslPEMKeyFile"))
            .isPresent()) {
      add(
          steps,
          "Replace the CA. Clients need the new ca.crt before the second command:",
          setkeeper("rotate certificates", ref + " --new-ca"),
          setkeeper("rotate certificates", ref));
    }
  }

  private boolean isLeaked(Part part) {
    return !leaked.replaced().contains(part);
  }

  private boolean hasNewPassword(DeploymentUsers.User user) {
    return user.state() == State.CURRENT
        && user.secret().filter(leaked.newPasswords()::contains).isPresent();
  }

  /** A rotation that has begun sets no further password, so it is finished first. */
  private void ofUsers(List<String> steps) {
    Set<String> finishing = new LinkedHashSet<>();
    List<String> rotating = new ArrayList<>();
    List<String> others = new ArrayList<>();
    for (DeploymentUsers.User user : users) {
      String ref =
          user.set().equals(deployment.users().name())
              ? deployment.ref()
              : "statefulset/" + user.set();
      if (user.secret().isEmpty()) {
        others.add(changePassword(user.principal(), ref, others.size() + 1));
        continue;
      }
      String arguments = ref + " --user " + ShellWord.of(user.secret().get());
      String finish = setkeeper("rotate password", arguments + " --finish --ignore-clients");
      if (user.state() == State.ROTATING || user.state() == State.FORMER) {
        finishing.add(finish);
      }
      if (user.state() != State.FORMER && !hasNewPassword(user)) {
        rotating.addAll(List.of(setkeeper("rotate password", arguments), finish));
      }
    }
    add(
        steps,
        "Drop the old users of unfinished rotations, whose passwords still work:",
        finishing);
    add(
        steps,
        "Replace the passwords of the declared users, and then restart their applications:",
        rotating);
    add(
        steps,
        "These users still have their old passwords, because Setkeeper does not manage them. Drop any that you don't know:",
        others);
  }

  private String changePassword(Principal user, String ref, int number) {
    String script =
        "db.getSiblingDB(%s).changeUserPassword(%s, process.env.PASSWORD)"
            .formatted(StringNode.valueOf(user.database()), StringNode.valueOf(user.name()));
    String asAdmin =
        new RemedyCommands(deployment.runtime(), deployment.namespace()).asAdmin(pod, admin);
    String password = "PASSWORD=\"${NEW_PASSWORD_%d:?}\" ".formatted(number);
    return MongoshCommand.of(
        script, password, ref, options(), asAdmin, deployment.runtime().isLocal());
  }

  private String kubectlOptions() {
    return " -n " + deployment.namespace() + deployment.runtime().kubectlOptions();
  }

  /** A restored set gets its backup container from the manifests, with one rolling restart. */
  private void ofBackups(List<String> steps) {
    if (!leaked.inManifests().isEmpty()) {
      steps.add(
          "In the manifests of the containers backup and seed, replace: "
              + String.join(", ", leaked.inManifests()));
    }
    if (leaked.backupSecrets().isEmpty()) {
      return;
    }
    String place = kubectlOptions();
    List<String> commands = new ArrayList<>();
    for (String secret : leaked.backupSecrets()) {
      commands.add(
          "kubectl delete secret %s --ignore-not-found%s"
              .formatted(secret.split(" ", 2)[0], place));
      commands.add("kubectl create secret generic " + secret + place);
    }
    boolean isRunning = pod.backup().isPresent();
    List<String> sets =
        deployment.replicaSets().stream().map(it -> "statefulset/" + it.name()).toList();
    commands.add(
        isRunning
            ? "kubectl rollout restart " + String.join(" ", sets) + place
            : "kubectl apply -f \"${MANIFESTS:?}\"" + place);
    sets.forEach(it -> commands.add("kubectl rollout status " + it + place));
    commands.add(setkeeper("status", deployment.ref() + " --wait"));

    add(
        steps,
        (isRunning ? "The backups still go to the old repository." : "There are no backups yet.")
            + " Send them to a new bucket, with new keys and a new password that you keep outside the cluster:",
        commands);
    steps.add("Then give backup pull the new repository as its source.");
  }

  private static void add(List<String> steps, String title, String... commands) {
    add(steps, title, List.of(commands));
  }

  private static void add(List<String> steps, String title, Collection<String> commands) {
    if (!commands.isEmpty()) {
      steps.add(title);
      commands.forEach(it -> steps.add("  " + it));
    }
  }

  private String setkeeper(String command, String arguments) {
    return new RemedyCommands(deployment.runtime(), deployment.namespace())
        .setkeeper(command, arguments);
  }

  private String options() {
    return deployment.runtime().options(deployment.namespace());
  }
}
