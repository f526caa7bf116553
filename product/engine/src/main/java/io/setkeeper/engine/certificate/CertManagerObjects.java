package io.setkeeper.engine.certificate;

import io.setkeeper.core.state.AddressPattern;
import io.setkeeper.manifests.json.Json;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** The objects that ask cert-manager for a set's certificate. The chart renders the same. */
final class CertManagerObjects {
  static final String API_VERSION = "cert-manager.io/v1";

  private CertManagerObjects() {}

  /** A CA that signs itself, its Issuer, and the members' Certificate. */
  static List<ObjectNode> withNewCa(SetNames names) {
    ObjectNode root = names.object(API_VERSION, "Issuer", names.statefulSet() + "-self-signed");
    root.putObject("spec").putObject("selfSigned");
    ObjectNode ca =
        certificate(
            names, names.caSecret(), new CertificateSource.Issuer("Issuer", Json.name(root)));
    Json.with(ca, "spec")
        .put("commonName", names.caSecret())
        .put("isCA", true)
        .put("duration", CertificateAuthority.LIFE.toHours() + "h0m0s")
        // With a new key, a renewal of the CA would make the members refuse each other.
        .putObject("privateKey")
        .put("rotationPolicy", "Never");
    ObjectNode issuer = names.object(API_VERSION, "Issuer", names.caSecret());
    Json.with(issuer, "spec", "ca").put("secretName", names.caSecret());
    return List.of(
        root,
        ca,
        issuer,
        ofMembers(names, new CertificateSource.Issuer("Issuer", Json.name(issuer))));
  }

  /** The members' Certificate. mongod reads it and its key from one file. */
  static ObjectNode ofMembers(SetNames names, CertificateSource.Issuer issuer) {
    ObjectNode certificate = certificate(names, names.secret(), issuer);
    ObjectNode spec = Json.with(certificate, "spec").put("commonName", names.statefulSet());
    names
        .hosts()
        .forEach(it ->
            Json.list(spec, AddressPattern.isIpAddress(it) ? "ipAddresses" : "dnsNames").add(it));
    spec.putArray("usages")
        .add("digital signature")
        .add("key encipherment")
        .add("server auth")
        .add("client auth");
    spec.putObject("privateKey").put("rotationPolicy", "Always");
    spec.putArray("additionalOutputFormats").addObject().put("type", "CombinedPEM");
    return certificate;
  }

  private static ObjectNode certificate(
      SetNames names, String secret, CertificateSource.Issuer issuer) {
    ObjectNode certificate = names.object(API_VERSION, "Certificate", secret);
    certificate
        .putObject("spec")
        .put("secretName", secret)
        .putObject("issuerRef")
        .put("kind", issuer.kind())
        .put("name", issuer.name());
    return certificate;
  }
}
