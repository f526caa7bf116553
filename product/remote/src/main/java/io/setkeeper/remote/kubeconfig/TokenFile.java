package io.setkeeper.remote.kubeconfig;

import io.setkeeper.remote.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A token in a file. Others renew it there, so it is read for each request. */
final class TokenFile implements Authorization {
  private final Path file;
  private volatile Optional<String> last;

  /**
   * Creates the object.
   *
   * @param token the token to use while the file can't be read
   */
  TokenFile(Path file, Optional<String> token) {
    this.file = file;
    this.last = token;
  }

  @Override
  public Optional<String> header() {
    try {
      last = Optional.of(Files.readString(file).strip());
    } catch (IOException e) {
      if (last.isEmpty()) {
        throw new Refusal(
            "The token file %s can't be read: %s".formatted(file, e.getClass().getSimpleName()),
            "Correct tokenFile in the kubeconfig");
      }
    }
    return last.map(token -> "Bearer " + token);
  }
}
