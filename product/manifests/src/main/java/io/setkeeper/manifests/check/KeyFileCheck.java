package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.template.KeyFileAccess;
import io.setkeeper.manifests.template.MongodOption;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.manifests.users.KeyText;
import java.util.Optional;
import java.util.stream.Stream;

/** The check that mongod accepts its key file: the file's mode, its owner and its content. */
final class KeyFileCheck implements Check {

  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    return set.member().option("--keyFile").filter(MongodOption::known).stream()
        .map(MongodOption::value)
        .flatMap(path ->
            set.member().mount(set.pod(), path).stream()
                .flatMap(mount ->
                    Stream.concat(
                        new KeyFileAccess(set.pod(), set.member())
                            .fault().flatMap(it -> error(set, it.cause(), it.remedy())).stream(),
                        content(set, mount, path, scope.objects()).stream())));
  }

  private static Optional<Diagnostic> content(
      DeclaredSet set, MongodSpec.Mount mount, String path, Bundle objects) {
    return SecretEntry.ofFile(set.pod(), set.mongod(), path)
        .filter(entry -> !Json.has(mount.volume(), "emptyDir") || entry.isCopied(set.pod()))
        .flatMap(entry ->
            objects
                .find("Secret", entry.secret(), set.item())
                .flatMap(secret -> KeyText.in(secret.tree(), entry.key()))
                .flatMap(KeyText::fault)
                .flatMap(fault ->
                    error(
                        set,
                        "the key file %s, from entry %s of Secret %s, %s, so mongod does not start"
                            .formatted(path, entry.key(), entry.secret(), fault),
                        "Write a key of 6 to 1024 characters of base64: openssl rand -base64"
                            + " 756 prints one")));
  }

  private static Optional<Diagnostic> error(DeclaredSet set, String problem, String remedy) {
    return Optional.of(
        CheckCode.KEY_FILE.error(
            set.item(), "container %s: %s".formatted(set.mongod().name(), problem), remedy));
  }
}
