package io.setkeeper.operations.tls;

import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.OldRollOutChecks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What must hold before a step. Each obstacle is a sentence with its remedy.
 *
 * @param faults what is wrong with the files in the Secret
 * @param plainClients reads which clients are connected without TLS
 */
record TlsChecks(TlsGoal goal, List<String> faults, Supplier<List<String>> plainClients) {
  /** What is in the way of the pods with this mode. */
  List<String> obstacles(ObservedSet set, PodTemplate template, TlsMode next) {
    List<String> found = new ArrayList<>(OldRollOutChecks.obstacles(set, template));
    if (next != TlsMode.DISABLED) {
      goal.secret()
          .ifPresent(
              secret ->
                  faults.forEach(
                      fault -> found.add("Secret %s: %s".formatted(secret.name(), fault))));
      volume(template).ifPresent(found::add);
    }
    if (!next.connectsWithTls() && usesMemberCertificates(template)) {
      found.add(
          "the members log in to each other by certificates, and need TLS for that: change --clusterAuthMode to keyFile first");
    }
    if (next == TlsMode.REQUIRE) {
      found.addAll(ShellClients.in(template));
      clients().ifPresent(found::add);
    }
    return List.copyOf(found);
  }

  private Optional<String> clients() {
    List<String> clients = plainClients.get();
    return clients.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "clients are connected without TLS: %s. Let them connect with tls=true, or shut them out with --shut-out"
                .formatted(String.join(", ", clients)));
  }

  private static boolean usesMemberCertificates(PodTemplate template) {
    return template
        .member()
        .flatMap(mongod -> mongod.value("--clusterAuthMode"))
        .filter(mode -> !mode.equals("keyFile"))
        .isPresent();
  }

  /** Another volume with the name that this command, and the chart, give theirs. */
  private Optional<String> volume(PodTemplate template) {
    List<String> ours =
        Stream.of(goal.secret(), PresentTls.of(template).secret())
            .flatMap(Optional::stream)
            .map(TlsSecret::name)
            .toList();
    return Fields.objects(template.spec(), "volumes").stream()
        .filter(volume -> Json.text(volume, "name").equals(TlsPatch.VOLUME))
        .filter(volume -> !ours.contains(Json.text(volume, "secret", "secretName")))
        .findFirst()
        .map(_ -> "the pods have another volume with the name tls: give it another name");
  }
}
