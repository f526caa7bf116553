package io.setkeeper.restore.repository;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.engine.RandomSecrets;
import io.setkeeper.engine.certificate.CertificateAuthority;
import io.setkeeper.engine.certificate.CertificateSecrets;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.mongodb.tls.CertificateText;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The key file and the certificates whose Secrets are lost. Only the members of the restored set
 * have to agree on them, so new ones work.
 *
 * <p>New files would not fit old ones. So if the user's files have one of those for TLS, or one of
 * the key files, the others are not made.
 */
record KeyGenerator(PodEntries pod, SecretsAndConfigMaps contents, List<AccessFile> files) {

  /** The entries of the files, as far as the manifest shows them. */
  List<Entry> entries() {
    return files.stream().flatMap(file -> entry(file).stream()).toList();
  }

  /** The content of a container's files for TLS, by the name of their variable. */
  Map<String, String> textsOf(Container container) {
    Map<String, String> texts = new HashMap<>();
    files.stream()
        .filter(file -> file.isForTls() && file.container().name().equals(container.name()))
        .forEach(file ->
            entry(file).flatMap(contents::value).ifPresent(text -> texts.put(file.name(), text)));
    return texts;
  }

  private Optional<Entry> entry(AccessFile file) {
    return pod.ofFile(file.container(), file.path());
  }

  private boolean areLost(Predicate<AccessFile> which) {
    List<Entry> all = files.stream().filter(which).flatMap(file -> entry(file).stream()).toList();
    return !all.stream().allMatch(contents::has) && all.stream().noneMatch(contents::isGiven);
  }

  /** Makes the key file if it is lost, and returns whether it was. */
  boolean fillKey() {
    boolean isLost = areLost(file -> !file.isForTls());
    if (isLost) {
      offer(AccessFile.Use.KEY_FILE, RandomSecrets.memberKey());
    }
    return isLost;
  }

  /**
   * Makes the certificates, if they are lost.
   *
   * @param owner the name of the set, after which the Secret of the CA is named
   * @param user the subject of the sidecar's certificate, if it logs in with that
   * @return the entry with the new authority
   */
  Optional<Entry> fillTls(String owner, Instant now, List<String> hosts, Optional<String> user) {
    if (!areLost(AccessFile::isForTls)) {
      return Optional.empty();
    }

    CertificateAuthority issuer = CertificateAuthority.create(now);
    CertificateText member = issuer.issue("CN=member,O=restored replica set", hosts, now);
    CertificateText client = user.map(subject -> issuer.issue(subject, hosts, now)).orElse(member);
    // A file that serves two purposes gets the first content.
    offer(AccessFile.Use.MEMBER, member.text());
    boolean hasKeyApart =
        of(AccessFile.Use.CLIENT_KEY)
            .anyMatch(key -> of(AccessFile.Use.CLIENT).noneMatch(key::equals));
    offer(AccessFile.Use.CLIENT, (hasKeyApart ? client.withoutKey() : client).text());
    offer(AccessFile.Use.CLIENT_KEY, client.keyText());
    offer(AccessFile.Use.AUTHORITY, issuer.certificate().text());
    if (of(AccessFile.Use.MEMBER).findAny().isEmpty()) {
      // An init container makes mongod's file, usually of the entries of a Secret for TLS.
      for (Entry ca :
          of(AccessFile.Use.AUTHORITY).filter(it -> it.kind() == Kind.SECRET).toList()) {
        contents.offer(ca.with("tls.crt"), member.withoutKey().text());
        contents.offer(ca.with("tls.key"), member.keyText());
      }
    }
    renewable().filter(_ -> user.isEmpty()).ifPresent(members -> keep(issuer, owner, members));
    return of(AccessFile.Use.AUTHORITY).findFirst();
  }

  /** The entry with the members' certificate, unless a renewal would leave another copy behind. */
  private Optional<Entry> renewable() {
    return of(AccessFile.Use.MEMBER)
        .findFirst()
        .filter(own -> own.kind() == Kind.SECRET)
        .filter(own ->
            Stream.concat(of(AccessFile.Use.MEMBER), of(AccessFile.Use.CLIENT))
                .allMatch(own::equals))
        .filter(own -> of(AccessFile.Use.CLIENT_KEY).allMatch(own::equals));
  }

  /** Stores the CA where {@code rotate certificates} finds it. No pod may get its key. */
  private void keep(CertificateAuthority issuer, String owner, Entry members) {
    Entry ca = new Entry(Kind.SECRET, owner + "-ca", "");
    Entry free =
        contents.has(ca) || pod.refersTo(Kind.SECRET.kind(), ca.object())
            ? new Entry(Kind.SECRET, owner + "-restored-ca", "")
            : ca;
    CertificateSecrets.apart(issuer.text())
        .forEach((key, text) -> contents.offer(free.with(key), text));
    contents.fields(free).put("type", CertificateSecrets.TYPE);
    if (members.key().equals(CertificateSecrets.COMBINED)) {
      // The layout of create and of the chart.
      CertificateSecrets.apart(
              new CertificateText(members.toString(), contents.value(members).orElseThrow()))
          .forEach((key, text) -> contents.offer(members.with(key), text));
      contents.fields(members).put("type", CertificateSecrets.TYPE);
    }
    contents.annotate(free, Annotations.CA_OF, owner);
    contents.annotate(members, Annotations.CA_SECRET, free.object());
  }

  private Stream<Entry> of(AccessFile.Use use) {
    return files.stream().filter(file -> file.use() == use).flatMap(file -> entry(file).stream());
  }

  private void offer(AccessFile.Use use, String text) {
    of(use).forEach(entry -> contents.offer(entry, text));
  }
}
