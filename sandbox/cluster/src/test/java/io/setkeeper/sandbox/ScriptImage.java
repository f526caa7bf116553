package io.setkeeper.sandbox;

import io.setkeeper.manifests.template.Container;
import io.setkeeper.sandbox.image.ContainerRequest;
import io.setkeeper.sandbox.image.ImageLauncher;
import io.setkeeper.sandbox.image.Launch;
import java.util.List;

/** An image that runs a shell script. */
record ScriptImage(String name, String script) implements ImageLauncher {
  @Override
  public boolean matches(Container container) {
    return container.image().equals(name);
  }

  @Override
  public Launch launch(ContainerRequest request) {
    return new Launch(
        Launch.Kind.NATIVE,
        List.of("/bin/sh", "-c", script),
        request.environment(),
        List.of(request.directory()),
        List.of());
  }
}
