package io.setkeeper.core.plan;

/**
 * How far a set has come with another certificate.
 *
 * @param trust the CAs in the CA's file
 * @param isTrustRead whether the pods were started with this file
 * @param isWritten whether the certificate's file has the new certificate
 * @param isServed whether every mongod shows it to new clients
 * @param loadsByItself whether the sidecars make the mongods read it without a restart
 */
public record CertificateState(
    Trust trust, boolean isTrustRead, boolean isWritten, boolean isServed, boolean loadsByItself) {
  /** The CAs that are trusted. */
  public enum Trust {
    /** The new CA is not among them. */
    FORMER,

    /** The new CA and others. */
    BOTH,

    /** The new CA alone. It may be the same as before. */
    NEW;

    /** The trust of a CA's file that has the new CA or not, and others or not. */
    public static Trust of(boolean hasNew, boolean hasOthers) {
      return !hasNew ? FORMER : hasOthers ? BOTH : NEW;
    }
  }
}
