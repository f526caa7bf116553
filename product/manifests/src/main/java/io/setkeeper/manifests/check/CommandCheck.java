package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The check of mongod's command line: the set's name, the address, and what is not shown. */
final class CommandCheck implements Check {
  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    List<Diagnostic> findings = new ArrayList<>();
    Item item = set.item();
    String container = "container " + set.mongod().name();
    for (String gap : set.member().gaps()) {
      findings.add(
          CheckCode.UNKNOWN_OPTIONS.warning(
              item,
              "%s: %s, so what mongod does is not checked".formatted(container, gap),
              "If a ConfigMap provides it, pass that ConfigMap's file too"));
    }
    if (!set.member().has("--replSet") && set.member().gaps().isEmpty()) {
      findings.add(
          CheckCode.SET_NAME.error(
              item,
              "%s: mongod has no --replSet, so it is not a replica set member".formatted(container),
              "Add --replSet NAME to its command, or replication.replSetName to its config file"));
    }
    if (!set.member().listensForOthers()) {
      findings.add(
          CheckCode.BIND_ADDRESS.error(
              item,
              "%s: mongod listens on loopback only, and no member reaches another"
                  .formatted(container),
              "Add --bind_ip_all to its command"));
    }
    return findings.stream();
  }
}
