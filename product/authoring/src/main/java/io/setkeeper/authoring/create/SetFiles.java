package io.setkeeper.authoring.create;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.engine.RandomSecrets;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.check.Checks;
import io.setkeeper.manifests.check.Scope;
import io.setkeeper.manifests.desired.DesiredObjects;
import io.setkeeper.manifests.desired.MaintenanceCronJob;
import io.setkeeper.manifests.desired.RestoreTestCronJob;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.modernize.ExplanatoryComments;
import io.setkeeper.manifests.modernize.Modernizer;
import io.setkeeper.manifests.modernize.Result;
import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.manifests.pod.PodAuthentication;
import io.setkeeper.manifests.sharding.ClusterParts;
import io.setkeeper.manifests.sharding.PartFile;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.ObjectText;
import io.setkeeper.manifests.text.Yaml;
import io.setkeeper.manifests.users.UserObjects;
import io.setkeeper.mongodb.connection.Credentials;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The files of a new replica set: the {@link BaseManifest} after the rules of {@code modernize},
 * and new Secrets. {@link ClusterFiles} makes a sharded cluster of them.
 *
 * @param manifests the files to commit. kubectl applies them by name, and the StatefulSet's is the
 *     last
 * @param secrets the objects with passwords and keys
 * @param findings what {@code check} finds in both
 */
public record SetFiles(List<Source> manifests, String secrets, List<Diagnostic> findings) {
  /** The name of the sidecar's user. */
  private static final String ADMINISTRATOR = "setkeeper";

  static final String CERTIFICATES = "certificates.yaml";
  private static final String RESTORE_TEST = "restore-test.yaml";
  private static final String MAINTENANCE = "maintenance.yaml";
  private static final String DIVIDER = "---\n";

  private static final String SECRETS_HEAD =
      """
      # Passwords and keys. Don't commit this file.
      # Use it once, with kubectl create. After setkeeper rotate, kubectl apply would bring back values that the set refuses.

      """;

  public SetFiles {
    manifests = List.copyOf(manifests);
    findings = List.copyOf(findings);
  }

  /**
   * Makes the files. The same request gives the same manifests, and other Secrets.
   *
   * @throws UnusableManifest if a rule can't fulfil the request
   */
  public static SetFiles of(NewSet set, Instant now) {
    if (set.sharding().isPresent() && set.options().network().memberNames().isPresent()) {
      throw new UnusableManifest(
          "--member-names is only for a replica set", "To expose the routers, use --external");
    }
    SetFiles files = ofReplicaSet(set, now);
    return set.sharding().map(it -> ClusterFiles.of(set, it, files)).orElse(files);
  }

  /**
   * Distributes existing objects over the same files.
   *
   * @param parts the objects of each StatefulSet, by its name
   */
  public static SetFiles ofObjects(Map<String, List<ObjectNode>> parts) {
    Map<String, List<String>> texts = new TreeMap<>();
    List<String> secrets = new ArrayList<>();
    parts.forEach((name, objects) -> {
      for (ObjectNode object : objects) {
        String file = parts.size() == 1 ? fileOf(object) : name + ".yaml";
        (isPrivate(object) ? secrets : texts.computeIfAbsent(file, _ -> new ArrayList<>()))
            .add(Yaml.block(object) + "\n");
      }
    });
    return new SetFiles(
        texts.entrySet().stream()
            .map(it -> new Source(it.getKey(), String.join(DIVIDER, it.getValue())))
            .toList(),
        SECRETS_HEAD + String.join(DIVIDER, secrets),
        List.of());
  }

  private static SetFiles ofReplicaSet(NewSet set, Instant now) {
    BaseManifest base = new BaseManifest(set);
    List<String> credentials = new ArrayList<>();
    if (set.authMode() != AuthMode.OFF) {
      credentials.add(auth(set));
    }
    if (set.declaresUser()) {
      credentials.add(user(set));
    }
    if (set.join().isPresent()) {
      JoinSettings join = set.join().get();
      for (ObjectNode secret : join.declaredSecrets()) {
        credentials.add(
            "# %s\n%s\n".formatted(join.purpose().declarationComment(), Yaml.block(secret)));
      }
    }
    Source secretsFile = new Source("secrets.yaml", String.join(DIVIDER, credentials));
    ModernizeOptions options = set.options();
    Result result =
        Modernizer.modernize(
            List.of(new Source("statefulset.yaml", base.text()), secretsFile),
            set.sharding().isEmpty()
                ? options
                : options.withNetwork(options.network().withoutExternal()));
    ExplanatoryComments comments = new ExplanatoryComments(result.changes());
    Map<String, String> texts =
        new TreeMap<>(Map.of(secretsFile.name(), SECRETS_HEAD + secretsFile.text()));
    BiConsumer<JsonNode, String> add =
        (object, text) ->
            texts.merge(
                isPrivate(object) ? secretsFile.name() : fileOf(object),
                text,
                (before, next) -> before + DIVIDER + next);
    List<ObjectText> objects = base.withResources(result.files().getFirst().text()).objects();
    for (ObjectText object : objects) {
      add.accept(
          object.tree(),
          comments.ofReplicaSet(object, set.purpose().map(JoinPurpose::optionComment)));
    }
    Duration lifetime =
        MaintenanceAnnotations.policy(objects.getLast().tree()).certificateLifetime();
    List<ObjectNode> certificates =
        set.hasTls() ? set.certificates().objects(set.names(), now, lifetime) : List.of();
    for (ObjectNode object : certificates) {
      String purpose =
          Json.name(object).equals(set.names().secret())
              ? "The members' certificate."
              : set.purpose().map(JoinPurpose::caComment).orElse(JoinPurpose.OWN_CA)
                  + " No pod mounts its private key.";
      add.accept(object, "# %s\n%s\n".formatted(purpose, Yaml.block(object)));
    }
    set.join().flatMap(it -> it.file(set)).ifPresent(it -> texts.put(it.name(), it.text()));
    String secrets = Objects.requireNonNull(texts.remove(secretsFile.name()));
    return new SetFiles(
        texts.entrySet().stream().map(it -> new Source(it.getKey(), it.getValue())).toList(),
        secrets,
        result.findings());
  }

  /** A connection Secret has no data until the sidecar writes them. */
  private static boolean isPrivate(JsonNode object) {
    return Json.text(object, "kind").equals("Secret")
        && (object.has("data") || object.has("stringData"));
  }

  private static String fileOf(JsonNode object) {
    if (MaintenanceCronJob.owns(object)) {
      return MAINTENANCE;
    }
    if (RestoreTestCronJob.owns(object)) {
      return RESTORE_TEST;
    }
    return switch (Json.text(object, "kind")) {
      case "ServiceAccount", "Role", "RoleBinding", "Secret" -> "access.yaml";
      case "Issuer", "Certificate" -> CERTIFICATES;
      case "Service", "NetworkPolicy" -> "network.yaml";
      default -> "statefulset.yaml";
    };
  }

  /** The same files, with further manifests. */
  public SetFiles with(List<Source> more) {
    return new SetFiles(
        Stream.concat(manifests.stream(), more.stream()).toList(), secrets, findings);
  }

  /** Whether {@link #secrets} has any object. */
  public boolean hasSecrets() {
    return !secrets.equals(SECRETS_HEAD);
  }

  static ObjectNode authSecret(NewSet set) {
    Optional<JoinSettings.Authentication> given = set.join().flatMap(JoinSettings::authentication);
    Credentials user =
        given
            .map(JoinSettings.Authentication::sidecar)
            .orElseGet(() -> Credentials.of(ADMINISTRATOR, RandomSecrets.password()));
    return PodAuthentication.newSecret(
        set.namespace(),
        set.authSecret(),
        user.user(),
        user.password(),
        given.map(it -> it.keys().text().strip()).orElseGet(RandomSecrets::memberKey));
  }

  private static String auth(NewSet set) {
    return "# The sidecar's user, who has the role root, and the members' key.\n"
        + Yaml.block(authSecret(set))
        + "\n";
  }

  private static String user(NewSet set) {
    NewSet.User user = set.user();
    return "# The application's user.\n"
        + UserObjects.userSecret(
            set.namespace(),
            set.userSecret(),
            user.name(),
            RandomSecrets.password(),
            user.database(),
            user.roles());
  }

  /** The names of the files, without the Secrets. */
  @Override
  public String toString() {
    return manifests.stream().map(Source::name).toList().toString();
  }

  /**
   * The files of a new sharded cluster. Its parts are derived from the replica set of the same
   * request.
   */
  private static final class ClusterFiles {
    /**
     * Makes a file for each part.
     *
     * @param model the files of the replica set. Its Secrets and its certificate become the
     *     cluster's
     */
    static SetFiles of(NewSet set, NewSet.Sharding sharding, SetFiles model) {
      Bundle ofModel = bundle(set, model.manifests().stream());
      DeclaredSet declared = ofModel.sets().findFirst().orElseThrow();
      JsonNode statefulSet = declared.item().tree();
      ClusterParts parts =
          new ClusterParts(set.namespace(), set.name(), statefulSet, ConfigMaps.NONE);
      int members = set.members().replicas();
      ObjectNode config = parts.configServersWithUsers(members);
      ModernizeOptions options = set.options();
      List<Source> files = new ArrayList<>();
      model.manifests().stream().filter(it -> it.name().equals(CERTIFICATES)).forEach(files::add);
      maintenance(new MaintenanceCronJob(declared, ofModel, options)).ifPresent(files::add);
      restoreTest(PartFile.of(config).objects().getLast(), statefulSet).ifPresent(files::add);
      List<ObjectNode> statefulSets =
          new ArrayList<>(List.of(config, parts.routers(config, sharding.routers())));
      for (int number = 0; number < sharding.shards(); number++) {
        statefulSets.add(parts.shard(number, members));
      }
      for (ObjectNode part : statefulSets) {
        files.add(
            PartFile.of(part, options.kubernetes(), options.network(), options.spread()).source());
      }
      Bundle all =
          bundle(
              set,
              Stream.concat(
                  files.stream(), Stream.of(new Source("secrets.yaml", model.secrets()))));
      return new SetFiles(
          files, model.secrets(), Checks.run(Scope.ofFiles(all, set.options().kubernetes())));
    }

    /** The one CronJob that tests the backups of all parts. It needs the memory of a shard. */
    private static Optional<Source> restoreTest(ObjectNode config, JsonNode shard) {
      mongod(config).set("resources", mongod(shard).get("resources"));
      return DesiredObjects.of(config, ConfigMaps.NONE).trees().stream()
          .filter(RestoreTestCronJob::owns)
          .map(it -> Yaml.block(it) + "\n")
          .reduce((all, next) -> all + DIVIDER + next)
          .map(it -> new Source(RESTORE_TEST, "# The restore test of all replica sets.\n" + it));
    }

    private static ObjectNode mongod(JsonNode statefulSet) {
      return PodTemplate.of(statefulSet).member().orElseThrow().container().tree().asObject();
    }

    /** The one CronJob that maintains all parts. Each has its own Role for it. */
    private static Optional<Source> maintenance(MaintenanceCronJob cronJob) {
      return cronJob
          .desired()
          .map(it -> ExplanatoryComments.sentences(it.why()) + it.yaml())
          .reduce((all, next) -> all + DIVIDER + next)
          .map(it -> new Source(MAINTENANCE, it));
    }

    private static Bundle bundle(NewSet set, Stream<Source> files) {
      return Source.bundle(files.toList(), set.namespace());
    }
  }
}
