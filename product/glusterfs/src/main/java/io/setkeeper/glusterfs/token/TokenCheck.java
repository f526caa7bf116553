package io.setkeeper.glusterfs.token;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.crypto.MACVerifier;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Optional;

/** The check of a {@link RequestToken}. */
public final class TokenCheck {
  /** The account that may do everything in heketi. */
  public static final String USER = "admin";

  /** How far the clocks of the client and this machine may differ. */
  private static final Duration SKEW = Duration.ofMinutes(2);

  private final byte[] key;

  /** A check of tokens that are signed with this key. */
  public TokenCheck(String key) {
    this.key = RequestToken.bytes(key);
  }

  /** Says what is wrong with a request's token; empty if it is valid. */
  public Optional<String> fault(Optional<String> header, String method, String path, Instant now) {
    if (header
        .filter(text ->
            text.regionMatches(true, 0, RequestToken.SCHEME, 0, RequestToken.SCHEME.length()))
        .isEmpty()) {
      return Optional.of("the request has no token");
    }
    try {
      SignedJWT token =
          SignedJWT.parse(header.get().substring(RequestToken.SCHEME.length()).strip());
      if (!JWSAlgorithm.HS256.equals(token.getHeader().getAlgorithm())
          || !token.verify(new MACVerifier(key))) {
        return Optional.of("the restuserkey of the StorageClass is not the key of this service");
      }
      return fault(token.getJWTClaimsSet(), method, path, now);
    } catch (ParseException | JOSEException e) {
      return Optional.of("the token can't be read");
    }
  }

  private static Optional<String> fault(
      JWTClaimsSet claims, String method, String path, Instant now) throws ParseException {
    Date issued = claims.getIssueTime();
    Date expires = claims.getExpirationTime();
    if (!USER.equals(claims.getIssuer())) {
      return Optional.of("the restuser of the StorageClass must be " + USER);
    }
    if (issued == null || expires == null) {
      return Optional.of("the token lacks its issue or expiry time");
    }
    if (issued.toInstant().isAfter(now.plus(SKEW))
        || expires.toInstant().isBefore(now.minus(SKEW))) {
      return Optional.of(
          "the token is valid from %s to %s, and it is %s: compare the clocks"
              .formatted(issued.toInstant(), expires.toInstant(), now));
    }
    return RequestToken.hash(method, path).equals(claims.getStringClaim(RequestToken.REQUEST))
        ? Optional.empty()
        : Optional.of("the token is for another request");
  }
}
