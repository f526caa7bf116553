package io.setkeeper.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** An OpenID issuer on loopback, like that of a cluster's ServiceAccount tokens. */
public final class OpenIdIssuer implements AutoCloseable {
  /** The audience of the tokens that AWS STS takes. */
  public static final String AUDIENCE = "sts.amazonaws.com";

  private final TestCertificate signer = Authority.rsa().issue("issuer");
  private final List<String> keys = new CopyOnWriteArrayList<>();
  private final HttpServer server;

  OpenIdIssuer() {
    RSAPublicKey key = (RSAPublicKey) signer.certificate().getPublicKey();
    keys.add(
        """
        {"kty": "RSA", "alg": "RS256", "use": "sig", "kid": "own", "n": "%s", "e": "%s"}\
        """
            .formatted(
                encode(key.getModulus().toByteArray()),
                encode(key.getPublicExponent().toByteArray())));
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/", this::answer);
    server.start();
  }

  private void answer(HttpExchange exchange) throws IOException {
    String json =
        exchange.getRequestURI().getPath().equals("/keys")
            ? "{\"keys\": %s}".formatted(keys)
            : "{\"issuer\": \"%s\", \"jwks_uri\": \"%s/keys\"}".formatted(url(), url());
    try (exchange) {
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(json.getBytes(UTF_8));
    }
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Publishes another issuer's keys too: a JWKS, such as a cluster's {@code /openid/v1/jwks}. */
  public void trust(String jwks) {
    keys.add(jwks.substring(jwks.indexOf('[') + 1, jwks.lastIndexOf(']')));
  }

  /** Signs a token for a subject, such as {@code system:serviceaccount:shop:mongo}. */
  public String token(String subject, Instant expiry) {
    String header = "{\"alg\": \"RS256\", \"kid\": \"own\"}";
    String payload =
        "{\"iss\": \"%s\", \"aud\": [\"%s\"], \"sub\": \"%s\", \"exp\": %d}"
            .formatted(url(), AUDIENCE, subject, expiry.getEpochSecond());
    String signed = encode(header.getBytes(UTF_8)) + "." + encode(payload.getBytes(UTF_8));
    try {
      Signature signature = Signature.getInstance("SHA256withRSA");
      signature.initSign(signer.key());
      signature.update(signed.getBytes(UTF_8));
      return signed + "." + encode(signature.sign());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String encode(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
