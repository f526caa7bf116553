package io.setkeeper.authoring.join;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.manifests.backup.Passwords;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.pod.StandaloneConversion;
import io.setkeeper.manifests.template.HiddenVolume;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.survey.StartupOptions;
import io.setkeeper.remote.ShellWord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The instructions that make a standalone a replica set of one member, with one restart. Pure.
 *
 * @param domain the Kubernetes cluster's domain
 * @param cluster the options that name that cluster, with a space before each
 */
record StandaloneRestart(
    JoinSource.Server server, Optional<SourceWorkload> workload, String domain, String cluster) {
  private static final String SET_NAME = "rs0";
  private static final String PROBLEM = "It is a standalone, which has no oplog to sync from";

  Diagnostic obstacle() {
    if (workload.filter(it -> it.runningPods().size() > 1).isPresent()) {
      return JoinCode.STANDALONE.error(
          "Its pods are separate standalones, each with its own data", SourceKinds.COPY);
    }
    if (workload.filter(it -> !keepsData(it)).isPresent()) {
      return JoinCode.STANDALONE.error(
          "%s. A restart may delete its data, because %s has no persistent volume"
              .formatted(PROBLEM, options().dataDirectory()),
          SourceKinds.COPY);
    }
    return JoinCode.STANDALONE.error(
        PROBLEM,
        workload
                .map(it ->
                    "Check that the nodes can still pull %s, and that it is still MongoDB %s.\n"
                        .formatted(it.container().image(), server.survey().version()))
                .orElse("")
            + "Restart it once as a replica set. Its data and users stay. It is unavailable from the restart until the initiation:\n"
            + (workload.map(this::restart).orElseGet(this::manualRestart) + "\n" + initiation())
                .indent(2)
            + workload
                .map(_ ->
                    "From then on, don't let Helm or GitOps apply its old manifest, which would undo this.\n")
                .orElse("")
            + "Then restart its clients, without directConnection: those that connected to a standalone never follow a new primary.\n"
            + "Then run this command again.");
  }

  private StartupOptions options() {
    return server.survey().options();
  }

  private boolean needsKey() {
    return options().authMode() != AuthMode.OFF && options().keyFile().isEmpty();
  }

  private boolean keepsData(SourceWorkload source) {
    String image = source.container().image();
    String data = options().dataDirectory();
    return livePod(source)
        .mount(source.container(), data)
        .filter(it -> !it.volume().has("emptyDir") && !it.volume().has("ephemeral"))
        .filter(it -> HiddenVolume.of(image, data, Json.text(it.mount(), "mountPath")).isEmpty())
        .isPresent();
  }

  private static PodTemplate livePod(SourceWorkload source) {
    return new PodObject(source.runningPods().getFirst()).template(source.template().configMaps());
  }

  private String manualRestart() {
    return needsKey()
        ? """
        (umask 077; openssl rand -hex 32 > KEYFILE)
        # Make mongod's user the owner of KEYFILE.
        # Restart mongod with --replSet %s --keyFile KEYFILE (replication.replSetName and security.keyFile).\
        """
            .formatted(SET_NAME)
        : "# Restart mongod with --replSet %s (replication.replSetName).".formatted(SET_NAME);
  }

  private String restart(SourceWorkload source) {
    String in = " -n " + source.address().namespace() + cluster;
    Optional<ObjectNode> patch = patch(source);
    List<String> lines = new ArrayList<>();
    lines.add(
        certifiedService(source)
            .map(it ->
                "kubectl patch service %s%s -p '{\"spec\":{\"publishNotReadyAddresses\":true}}'"
                    .formatted(it, in))
            .orElseGet(() ->
                "echo %s | kubectl apply%s -f -"
                    .formatted(ShellWord.of(service(source).toString()), in)));
    if (patch.isEmpty()) {
      lines.add(manualRestart());
    } else {
      if (needsKey()) {
        lines.add(
            "key=$(openssl rand -hex 32) && printf %%s \"$key\" | kubectl create secret generic %s%s --from-file=key=/dev/stdin"
                .formatted(memberName(source), in));
      }
      lines.add(
          "kubectl patch %s%s -p %s"
              .formatted(
                  source.address().arguments(), cluster, ShellWord.of(patch.get().toString())));
    }
    return String.join("\n", lines);
  }

  /** A patch repeats all arguments, so it is not printed if one of them has a password. */
  private Optional<ObjectNode> patch(SourceWorkload source) {
    return conversion(source)
        .patch(source.object(), source.template(), livePod(source))
        .filter(it ->
            PodTemplate.of(it).containers().stream()
                .noneMatch(container -> Passwords.areIn(Fields.texts(container.tree(), "args"))));
  }

  private StandaloneConversion conversion(SourceWorkload source) {
    return new StandaloneConversion(
        source.container().name(),
        source.isBitnami(),
        SET_NAME,
        Optional.of(memberName(source)).filter(_ -> needsKey()));
  }

  /** The name of the new Service, and of the Secret with the key. */
  private static String memberName(SourceWorkload source) {
    return source.address().name().replace('.', '-') + "-member";
  }

  /**
   * The member's name must resolve before its pod is ready, because mongod looks for itself by that
   * name.
   */
  private static ObjectNode service(SourceWorkload source) {
    ObjectNode service =
        Meta.create("v1", "Service", source.address().namespace(), memberName(source));
    ObjectNode spec =
        service.putObject("spec").put("clusterIP", "None").put("publishNotReadyAddresses", true);
    (source.selector().isEmpty() ? source.podLabels() : source.selector())
        .forEach(spec.putObject("selector")::put);
    spec.putArray("ports").addObject().put("port", source.port());
    return service;
  }

  /** An existing Service whose name is in the certificate, which would not cover a new one. */
  private Optional<String> certifiedService(SourceWorkload source) {
    return source.services(source.podLabels()).stream()
        .filter(it ->
            Fields.objects(it, "spec", "ports").stream()
                .anyMatch(port -> Fields.number(port, 0, "port") == source.port()))
        .map(Json::name)
        .filter(it ->
            server
                .tls()
                .filter(tls -> SourceTls.covers(tls.served(), host(source, it)))
                .isPresent())
        .findFirst();
  }

  private String host(SourceWorkload source, String service) {
    return "%s.%s.svc.%s".formatted(service, source.address().namespace(), domain);
  }

  /**
   * The command that initiates the set, unless that is done. It authenticates with the key, so it
   * needs no password.
   */
  String initiation() {
    HostPort member =
        workload
            .map(it ->
                new HostPort(
                    host(it, certifiedService(it).orElseGet(() -> memberName(it))), it.port()))
            .orElse(server.address());
    StringBuilder shell = new StringBuilder("mongosh --quiet --port " + member.port());
    if (options().tlsMode() == TlsMode.REQUIRE) {
      shell.append(" --tls --tlsAllowInvalidHostnames");
      options().caFile().ifPresent(it -> shell.append(" --tlsCAFile ").append(ShellWord.of(it)));
      options()
          .certificateFile()
          .ifPresent(it -> shell.append(" --tlsCertificateKeyFile ").append(ShellWord.of(it)));
    }
    if (options().authMode() != AuthMode.OFF) {
      String file =
          options()
              .keyFile()
              .or(() -> workload.flatMap(it -> patch(it).map(_ -> conversion(it).keyFile())))
              .orElse("KEYFILE");
      shell.insert(0, "key=$(tr -d \"[:space:]\" < %s) && ".formatted(ShellWord.of(file)));
      shell.append(" --authenticationDatabase local -u __system -p \"$key\"");
    }
    shell.append(
        " --eval \"db.hello().setName || rs.initiate({_id: \\\"%s\\\", members: [{_id: 0, host: \\\"%s\\\"}]})\""
            .formatted(
                options().setName().filter(it -> it.matches("[-\\w.]+")).orElse(SET_NAME), member));
    return workload
        .map(it ->
            "until kubectl exec %s%s -c %s -- sh -c %s; do sleep 1; done"
                .formatted(
                    it.address().arguments(),
                    cluster,
                    it.container().name(),
                    ShellWord.of(shell.toString())))
        .orElseGet(shell::toString);
  }
}
