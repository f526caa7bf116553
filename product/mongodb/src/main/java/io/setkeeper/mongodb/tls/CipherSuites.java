package io.setkeeper.mongodb.tls;

import java.util.ArrayList;
import java.util.List;

/**
 * The order in which a process offers cipher suites to mongod and to the API server.
 *
 * <p>Most of Setkeeper's JVMs run without the optimizing compiler, and only that uses the
 * processor's AES instructions. Without them, AES-GCM is about five times slower than ChaCha20. A
 * server that lacks ChaCha20, such as one in FIPS mode, still gets Java's other default suites.
 */
public final class CipherSuites {
  private static final String PROPERTY = "jdk.tls.client.cipherSuites";

  private CipherSuites() {}

  /**
   * Puts ChaCha20 first, unless the user has chosen suites. Java reads the order once, so a program
   * must call this before it uses TLS.
   */
  public static void preferChaCha20() {
    if (System.getProperty(PROPERTY) == null) {
      System.setProperty(PROPERTY, String.join(",", ordered()));
    }
  }

  /** Java ignores the names of suites that it lacks, or that its security settings disable. */
  private static List<String> ordered() {
    List<String> suites =
        new ArrayList<>(
            List.of(
                "TLS_CHACHA20_POLY1305_SHA256",
                "TLS_AES_256_GCM_SHA384",
                "TLS_AES_128_GCM_SHA256"));
    for (String cipher :
        List.of(
            "CHACHA20_POLY1305_SHA256",
            "AES_256_GCM_SHA384",
            "AES_128_GCM_SHA256",
            "AES_256_CBC_SHA384",
            "AES_256_CBC_SHA256",
            "AES_128_CBC_SHA256",
            "AES_256_CBC_SHA",
            "AES_128_CBC_SHA")) {
      for (String keyExchange : List.of("ECDHE_ECDSA", "ECDHE_RSA", "DHE_RSA", "DHE_DSS")) {
        suites.add("TLS_" + keyExchange + "_WITH_" + cipher);
      }
    }
    suites.add("TLS_EMPTY_RENEGOTIATION_INFO_SCSV");
    return suites;
  }
}
