package io.setkeeper.testkit;

import java.nio.file.Path;

/** The checkout that the tests run in. */
public final class Checkout {
  /** Its root directory. Maven runs a test in the directory of its module, two levels below. */
  public static final Path ROOT =
      Path.of(System.getProperty("setkeeper.checkout", "../..")).toAbsolutePath().normalize();

  private Checkout() {}
}
