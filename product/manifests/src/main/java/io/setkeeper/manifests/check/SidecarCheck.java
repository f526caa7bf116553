package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.SidecarContract;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The check of the sidecar: there is one, and its variables agree with the StatefulSet. */
final class SidecarCheck implements Check {
  private static final String MODERNIZE = "setkeeper modernize corrects it";

  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    Item item = set.item();
    if (set.keeper().isEmpty()) {
      return Stream.of(
          CheckCode.NO_SIDECAR.error(
              item,
              "no sidecar: nothing forms the replica set, and its members do not follow the pods",
              "setkeeper modernize adds the sidecar"));
    }
    List<Container> sidecars = set.template().knownSidecars();
    if (sidecars.size() > 1) {
      return Stream.of(
          CheckCode.TWO_SIDECARS.error(
              item,
              "more than one sidecar, and they would undo each other's changes: "
                  + sidecars.stream().map(Container::name).collect(Collectors.joining(" and ")),
              "Remove all but one of them"));
    }
    return variables(set, set.keeper().get());
  }

  private static Stream<Diagnostic> variables(DeclaredSet set, Container sidecar) {
    List<Diagnostic> findings = new ArrayList<>();
    String container = "container " + sidecar.name();
    boolean hasLabels =
        sidecar.mayHaveMoreVariables()
            || SidecarContract.POD_LABELS.stream().anyMatch(sidecar::hasVariable);
    if (!hasLabels) {
      findings.add(
          CheckCode.SIDECAR_LABELS.error(
              set.item(),
              "%s has no %s, and exits immediately"
                  .formatted(container, SidecarContract.POD_LABELS.getFirst()),
              MODERNIZE));
    }
    sidecar
        .variable(SidecarContract.POD_LABELS)
        .filter(labels -> !SidecarContract.selects(labels, set.labels()))
        .ifPresent(labels ->
            findings.add(
                CheckCode.SIDECAR_LABELS.error(
                    set.item(),
                    "%s looks for pods with %s, and its own pods have %s"
                        .formatted(container, labels, SidecarContract.text(set.labels())),
                    MODERNIZE)));
    sidecar
        .variable(SidecarContract.SERVICE)
        .filter(service -> !set.service().isEmpty() && !service.equals(set.service()))
        .ifPresent(service ->
            findings.add(
                CheckCode.SIDECAR_SERVICE.error(
                    set.item(),
                    ("%s names the members by Service %s, but pods have names only under the"
                            + " StatefulSet's serviceName, %s: mongod refuses such a set")
                        .formatted(container, service, set.service()),
                    MODERNIZE)));
    if (set.member().gaps().isEmpty()) {
      port(set, sidecar).forEach(findings::add);
    }
    return findings.stream();
  }

  private static Stream<Diagnostic> port(DeclaredSet set, Container sidecar) {
    String port = Integer.toString(set.port());
    String given = sidecar.variable("MONGO_PORT").orElse("27017");
    return given.equals(port)
            || sidecar.mayHaveMoreVariables()
            || (sidecar.hasVariable("MONGO_PORT") && sidecar.variable("MONGO_PORT").isEmpty())
        ? Stream.empty()
        : Stream.of(
            CheckCode.SIDECAR_PORT.error(
                set.item(),
                "container %s connects to port %s, and mongod listens on %s"
                    .formatted(sidecar.name(), given, port),
                MODERNIZE));
  }
}
