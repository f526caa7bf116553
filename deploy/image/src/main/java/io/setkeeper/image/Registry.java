package io.setkeeper.image;

import com.google.cloud.tools.jib.api.Credential;
import com.google.cloud.tools.jib.api.ImageReference;
import com.google.cloud.tools.jib.api.InsecureRegistryException;
import com.google.cloud.tools.jib.api.InvalidImageReferenceException;
import com.google.cloud.tools.jib.api.LogEvent;
import com.google.cloud.tools.jib.api.RegistryAuthenticationFailedException;
import com.google.cloud.tools.jib.api.RegistryException;
import com.google.cloud.tools.jib.api.RegistryUnauthorizedException;
import com.google.cloud.tools.jib.http.FailoverHttpClient;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The user's registry: the connection, authentication, and the words for what goes wrong.
 *
 * @param host its name as the user wrote it, with the port
 * @param insecure whether plain HTTP and any certificate are accepted
 */
record Registry(String host, boolean insecure, DockerLogin dockerLogin, Consumer<String> out) {
  /** Work in a repository. */
  interface Work<T> {
    T in(Repository repository) throws IOException, RegistryException;
  }

  /**
   * The registry in a prefix of image names. As for Docker, one on loopback may be insecure.
   *
   * @throws Unbuildable the prefix names none
   */
  static Registry of(
      String prefix, boolean insecure, DockerLogin dockerLogin, Consumer<String> out) {
    String host = prefix.split("/", 2)[0];
    if (prefix.contains("://") || !host.matches("localhost|.*[.:].*")) {
      throw new Unbuildable(
          ("%s does not begin with a registry's host: write it like registry.example.org/setkeeper,"
                  + " or docker.io/USER for Docker Hub")
              .formatted(prefix));
    }
    boolean isLoopback = host.matches("(localhost|127(\\.\\d+){3})(:\\d+)?");
    return new Registry(host, insecure || isLoopback, dockerLogin, out);
  }

  /**
   * Does some work in the repository of an image.
   *
   * @throws Unbuildable the registry can't be reached, or refuses
   */
  <T> T with(String image, Work<T> work) throws IOException {
    ImageReference name = parse(image);
    Optional<Credential> credential = dockerLogin.to(name.getRegistry(), this::warn);
    // An insecure connection warns of each step down to plain HTTP, which the user has allowed.
    FailoverHttpClient http =
        new FailoverHttpClient(insecure, insecure, insecure ? _ -> {} : this::warn);
    try {
      return work.in(Repository.open(name, credential, http));
    } catch (RegistryUnauthorizedException | RegistryAuthenticationFailedException e) {
      throw new Unbuildable(
          ("%s does not let you push %s%s. Log in with an account that has push access: docker"
                  + " login %s")
              .formatted(
                  host,
                  image,
                  credential.isPresent() ? " with your credentials" : " without credentials",
                  host),
          e);
    } catch (InsecureRegistryException e) {
      throw new Unbuildable(
          ("%s has no TLS, or a certificate that Java does not trust. Add its CA, or allow that with"
                  + " --insecure (docs/deploy/images.md#push-the-images)")
              .formatted(host),
          e);
    } catch (RegistryException | IOException e) {
      throw new Unbuildable(
          ("%s can't be pushed: %s. Check the name, and that the registry is running and has that"
                  + " repository")
              .formatted(image, e.getMessage()),
          e);
    } finally {
      http.shutDown();
    }
  }

  private static ImageReference parse(String image) {
    try {
      return ImageReference.parse(image);
    } catch (InvalidImageReferenceException e) {
      throw new Unbuildable(
          ("%s is not a valid image name: write the repository in lower case, and pass the"
                  + " tag separately")
              .formatted(image),
          e);
    }
  }

  private void warn(LogEvent event) {
    if (event.getLevel() == LogEvent.Level.WARN) {
      out.accept(event.getMessage());
    }
  }
}
