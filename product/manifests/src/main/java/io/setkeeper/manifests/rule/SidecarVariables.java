package io.setkeeper.manifests.rule;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.SidecarContract;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rule for the sidecar's variables that have to agree with the StatefulSet: the labels of the
 * pods, the Service, mongod's port, and whether the set is one of config servers.
 */
final class SidecarVariables implements Rule.OfSet {
  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    return set.keeper().stream()
        .flatMap(sidecar ->
            Stream.of(
                labels(set, sidecar),
                service(set, sidecar),
                port(set, sidecar),
                configServer(set, sidecar)))
        .flatMap(Optional::stream);
  }

  private static Optional<Step> labels(DeclaredSet set, Container sidecar) {
    boolean hasVariable = SidecarContract.POD_LABELS.stream().anyMatch(sidecar::hasVariable);
    boolean wrong =
        sidecar
            .variable(SidecarContract.POD_LABELS)
            .filter(text -> !SidecarContract.selects(text, set.labels()))
            .isPresent();
    if (!wrong && (hasVariable || sidecar.mayHaveMoreVariables())) {
      return Optional.empty();
    }
    return Optional.of(
        new VariableSteps(set, sidecar)
            .set(
                SidecarContract.POD_LABELS,
                SidecarContract.text(set.selector()),
                "the sidecar finds the pods of the set by their labels"));
  }

  private static Optional<Step> service(DeclaredSet set, Container sidecar) {
    return sidecar
        .variable(SidecarContract.SERVICE)
        .filter(name -> !set.service().isEmpty() && !name.equals(set.service()))
        .map(name ->
            new VariableSteps(set, sidecar)
                .set(
                    SidecarContract.SERVICE,
                    set.service(),
                    ("a pod has a name only under the StatefulSet's own serviceName: those"
                            + " under %s do not resolve")
                        .formatted(name)));
  }

  private static Optional<Step> port(DeclaredSet set, Container sidecar) {
    List<String> names = List.of("MONGO_PORT");
    String port = Integer.toString(set.port());
    boolean told = sidecar.hasVariable(names.getFirst());
    boolean wrong =
        told
            ? sidecar.variable(names).filter(value -> !value.equals(port)).isPresent()
            : set.port() != HostPort.DEFAULT_PORT;
    return wrong && set.member().gaps().isEmpty()
        ? Optional.of(
            new VariableSteps(set, sidecar)
                .set(names, port, "it is the port that mongod listens on"))
        : Optional.empty();
  }

  private static Optional<Step> configServer(DeclaredSet set, Container sidecar) {
    List<String> names = List.of("CONFIG_SVR", "MONGO_CONFIG_SVR");
    return set.member().has("--configsvr") && names.stream().noneMatch(sidecar::hasVariable)
        ? Optional.of(
            new VariableSteps(set, sidecar)
                .set(names, "true", "mongod runs with --configsvr, and its config must say so"))
        : Optional.empty();
  }
}
