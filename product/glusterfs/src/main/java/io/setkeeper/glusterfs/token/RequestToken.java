package io.setkeeper.glusterfs.token;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.HexFormat;

/**
 * The token of one request to a volume service: a JWT in heketi's form, signed with the
 * StorageClass's {@code restuserkey}. It is valid for one method and path, and for a few minutes.
 */
public final class RequestToken {
  /** The claim that binds a token to a request. */
  static final String REQUEST = "qsh";

  /** The scheme of the header {@code Authorization}, with the space after it. */
  static final String SCHEME = "bearer ";

  private static final Duration VALID = Duration.ofMinutes(5);

  /** The library takes no key below 256 bits, and HMAC fills a short one with zeros anyway. */
  private static final int SHORTEST_KEY = 32;

  private RequestToken() {}

  /** The value of the header {@code Authorization} for one method and path. */
  public static String header(String user, String key, String method, String path, Instant now) {
    SignedJWT token =
        new SignedJWT(
            new JWSHeader(JWSAlgorithm.HS256),
            new JWTClaimsSet.Builder()
                .issuer(user)
                .issueTime(Date.from(now))
                .expirationTime(Date.from(now.plus(VALID)))
                .claim(REQUEST, hash(method, path))
                .build());
    try {
      token.sign(new MACSigner(bytes(key)));
    } catch (JOSEException e) {
      throw new IllegalStateException("HS256 is part of every Java", e);
    }
    return SCHEME + token.serialize();
  }

  /** The key in the form that the library takes. */
  static byte[] bytes(String key) {
    byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
    return Arrays.copyOf(bytes, Math.max(bytes.length, SHORTEST_KEY));
  }

  /** The value of the claim {@link #REQUEST}. */
  static String hash(String method, String path) {
    try {
      MessageDigest sha = MessageDigest.getInstance("SHA-256");
      byte[] request = (method + "&" + path).getBytes(StandardCharsets.UTF_8);
      return HexFormat.of().formatHex(sha.digest(request));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is part of every Java", e);
    }
  }
}
