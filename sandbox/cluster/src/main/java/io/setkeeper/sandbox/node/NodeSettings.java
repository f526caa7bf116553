package io.setkeeper.sandbox.node;

import io.setkeeper.sandbox.image.ImageLauncher;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;

/**
 * The settings of the node.
 *
 * @param name the name of the Node object, which also resolves as the machine's host name
 * @param state the sandbox's directory
 * @param block the first three numbers of the addresses, such as {@code 127.79.3}
 * @param apiServer the URL at which pods reach the API server
 * @param images the images that the node can run; the first match is used
 * @param credentials the credentials of service accounts
 * @param logLimit the size in bytes at which a container's log is rotated
 */
public record NodeSettings(
    String name,
    Path state,
    String block,
    URI apiServer,
    List<ImageLauncher> images,
    Credentials credentials,
    long logLimit) {

  /** Copies the images. */
  public NodeSettings {
    images = List.copyOf(images);
  }
}
