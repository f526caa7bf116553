package io.setkeeper.restore.newset;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Protection;
import io.setkeeper.engine.certificate.CertificateAuthority;
import io.setkeeper.engine.certificate.CertificateSecrets;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.manifests.users.SecretData;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.restore.common.Original;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.RestoringContainer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The certificate of a set that is restored into another namespace. The original's CA issues it, so
 * the original's clients can verify it. It lacks the original's host names.
 *
 * @param namespace that of the restored set
 */
record RestoredCertificate(Original from, String namespace) {

  /**
   * The original with the certificate that the restored pods get. It is unchanged if no CA's key is
   * available.
   *
   * @param existing the objects of the namespace, which a restore keeps
   * @param hosts names that it needs even if the former one lacks them, as for a deleted shard
   */
  Original issue(Function<Ref, Optional<ObjectNode>> existing, List<String> hosts, Instant now) {
    Optional<SecretEntry> entry = entry();
    if (entry.isEmpty() || namespace.equals(from.set().namespace())) {
      return from;
    }
    Optional<ObjectNode> prepared =
        existing.apply(Ref.to(Kind.SECRET, namespace, entry.get().secret()));
    if (prepared.isPresent()) {
      return from.with(replace(from.around(), prepared.get()), from.related());
    }
    return certificate().stream()
        .flatMap(former ->
            from.related().stream()
                .flatMap(
                    ca -> issue(entry.get(), former, ca.object().deepCopy(), hosts, now).stream()))
        .findFirst()
        .orElse(from);
  }

  private Optional<Original> issue(
      SecretEntry entry,
      CertificateText former,
      ObjectNode caSecret,
      List<String> hosts,
      Instant now) {
    Optional<CertificateAuthority> ca = authorityIn(caSecret).filter(it -> it.hasIssued(former));
    // A chain with intermediate CAs belongs to a PKI that issues its certificates itself.
    if (ca.isEmpty() || former.certificates().size() > 1) {
      return Optional.empty();
    }
    CertificateText issued =
        ca.get()
            .issue(
                former.subject(),
                Stream.concat(movedNames(former), hosts.stream()).distinct().sorted().toList(),
                now);
    ObjectNode secret = from.find(Kind.SECRET, entry.secret()).orElseThrow().deepCopy();
    Map<String, String> entries = new HashMap<>(CertificateSecrets.apart(issued));
    entries.put(entry.key(), issued.text());
    entries.forEach((key, text) ->
        Json.with(secret, "data")
            .put(key, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))));
    if (secret.path("stringData") instanceof ObjectNode overriding) {
      overriding.remove(entries.keySet());
    }
    Json.with(secret, "metadata", "annotations").put(Annotations.CA_SECRET, Json.name(caSecret));
    Json.with(caSecret, "metadata", "annotations")
        .put(Annotations.CA_OF, Original.owner(from.statefulSet()));
    return Optional.of(
        from.with(replace(from.around(), secret), replace(from.related(), caSecret)));
  }

  private Stream<String> movedNames(CertificateText former) {
    Pattern old =
        Pattern.compile("\\." + Pattern.quote(from.set().namespace()) + "(?=\\.svc(\\.|$)|$)");
    return former.view(former).names().stream()
        .filter(name -> !name.contains(".") || name.equals("127.0.0.1") || old.matcher(name).find())
        .map(name -> old.matcher(name).replaceFirst("." + namespace));
  }

  /** Whether the restored pods must accept a certificate that lacks their host names. */
  boolean needsAnyHostName(RestoreRequest request) {
    List<String> names =
        certificate().stream().flatMap(it -> it.view(it).names().stream()).toList();
    RestoringContainer members = new RestoringContainer(from, request, namespace);
    return request.readOnly()
        || IntStream.range(0, request.members(from.statefulSet()))
            .mapToObj(index -> HostPort.parse(members.host(index)).host())
            .anyMatch(host -> names.stream().noneMatch(name -> Protection.covers(name, host)));
  }

  private Optional<SecretEntry> entry() {
    return from.template().serverFile("--tlsCertificateKeyFile", "--sslPEMKeyFile");
  }

  private Optional<CertificateText> certificate() {
    try {
      return entry()
          .flatMap(entry ->
              from.find(Kind.SECRET, entry.secret())
                  .flatMap(it -> new SecretData(it).text(entry.key())))
          .map(text -> new CertificateText("The members' certificate", text))
          .filter(it -> !it.view(it).names().isEmpty());
    } catch (IllegalArgumentException | UnusableManifest unreadable) {
      return Optional.empty();
    }
  }

  private static Optional<CertificateAuthority> authorityIn(JsonNode secret) {
    try {
      return Optional.of(CertificateSecrets.authorityIn(secret));
    } catch (IllegalArgumentException noCa) {
      return Optional.empty();
    }
  }

  private static List<Manifest> replace(List<Manifest> objects, ObjectNode secret) {
    return objects.stream()
        .map(it ->
            it.ref().type() == Kind.SECRET && it.ref().name().equals(Json.name(secret))
                ? new Manifest(it.file(), it.ref(), secret)
                : it)
        .toList();
  }
}
