package io.setkeeper.glusterfs.service;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * The script that removes a deleted volume's empty directories from the pool's other machines.
 * glusterd runs it there.
 */
public final class DeleteHook {
  /** Its place in glusterd's working directory, which is {@code /var/lib/glusterd} by default. */
  public static final String PLACE = "hooks/1/delete/pre/S90setkeeper.sh";

  private DeleteHook() {}

  /** The script's text. */
  public static String script() {
    try (InputStream script = DeleteHook.class.getResourceAsStream("S90setkeeper.sh")) {
      if (script == null) {
        throw new IllegalStateException("The hook is missing in this build");
      }
      return new String(script.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
