package io.setkeeper.mongodb.tls;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * A reader of private keys from PEM files: PKCS#8, encrypted or not, and the older format of RSA
 * keys.
 */
final class PrivateKeys {
  private static final List<String> ALGORITHMS = List.of("RSA", "EC", "Ed25519");

  /**
   * The header of an RSA key in PKCS#8: version 0, algorithm rsaEncryption (RFC 5208, RFC 8017).
   */
  private static final byte[] RSA_HEADER =
      HexFormat.of().parseHex("020100300d06092a864886f70d0101010500");

  private PrivateKeys() {}

  /**
   * Reads the key in a file.
   *
   * @throws IllegalArgumentException if the file has no key that can be read; the message has the
   *     remedy
   */
  static PrivateKey read(Path file, Optional<String> password) {
    return read(file.toString(), Pem.read(file), password);
  }

  /**
   * Reads the key among the blocks of a file.
   *
   * @param file its name, for messages
   */
  static PrivateKey read(String file, List<Pem> blocks, Optional<String> password) {
    Pem pem =
        blocks.stream()
            .filter(block -> block.label().endsWith("PRIVATE KEY"))
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException(file + " has no private key"));
    if (pem.headers()) {
      throw unknown(file, "in the old format for encrypted keys");
    }
    return switch (pem.label()) {
      case "PRIVATE KEY" -> key(file, pem.der());
      case "ENCRYPTED PRIVATE KEY" -> key(file, decrypt(file, pem.der(), password));
      case "RSA PRIVATE KEY" -> key(file, wrapRsa(pem.der()));
      default -> throw unknown(file, "in the format " + pem.label());
    };
  }

  private static PrivateKey key(String file, byte[] pkcs8) {
    for (String algorithm : ALGORITHMS) {
      try {
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
      } catch (InvalidKeySpecException e) {
        // a key of another algorithm
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException(e);
      }
    }
    throw unknown(file, "not one of " + String.join(", ", ALGORITHMS));
  }

  private static byte[] decrypt(String file, byte[] der, Optional<String> password) {
    char[] secret =
        password
            .orElseThrow(() ->
                new IllegalArgumentException(file + " is encrypted, and no password is given"))
            .toCharArray();
    try {
      EncryptedPrivateKeyInfo info = new EncryptedPrivateKeyInfo(der);
      // For PBES2, the parameters have the name of the algorithm as the JDK knows it.
      String algorithm =
          info.getAlgName().equals("PBES2")
              ? String.valueOf(info.getAlgParameters())
              : info.getAlgName();
      Cipher cipher = Cipher.getInstance(algorithm);
      cipher.init(
          Cipher.DECRYPT_MODE,
          SecretKeyFactory.getInstance(algorithm).generateSecret(new PBEKeySpec(secret)),
          info.getAlgParameters());
      return info.getKeySpec(cipher).getEncoded();
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalArgumentException(file + " can't be decrypted with the given password", e);
    }
  }

  /** Wraps a PKCS#1 key in PKCS#8: a SEQUENCE of the header and an OCTET STRING. */
  private static byte[] wrapRsa(byte[] pkcs1) {
    return der(0x30, concat(RSA_HEADER, der(0x04, pkcs1)));
  }

  private static byte[] der(int tag, byte[] content) {
    int n = content.length;
    byte[] length =
        n < 128
            ? new byte[] {(byte) n}
            : n < 256
                ? new byte[] {(byte) 0x81, (byte) n}
                : new byte[] {(byte) 0x82, (byte) (n >> 8), (byte) n};
    return concat(new byte[] {(byte) tag}, length, content);
  }

  private static byte[] concat(byte[]... parts) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      all.writeBytes(part);
    }
    return all.toByteArray();
  }

  private static IllegalArgumentException unknown(String file, String what) {
    return new IllegalArgumentException(
        "%s: the key is %s; convert it: openssl pkcs8 -topk8 -nodes -in OLD -out NEW"
            .formatted(file, what));
  }
}
