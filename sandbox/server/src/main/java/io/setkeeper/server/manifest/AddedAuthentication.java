package io.setkeeper.server.manifest;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.KeyDelivery;
import io.setkeeper.manifests.pod.PodAuthentication;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.KeyFileAccess;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.SetCredentials;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The authentication that {@code up --auth} gives a set: a key file, and a user for the sidecar to
 * create. It uses the parts of {@link PodAuthentication} under its own names and paths, which can't
 * collide with those in a user's files.
 */
public final class AddedAuthentication {
  private static final String VOLUME = "setkeeper-login";
  private static final String DIRECTORY = "/etc/" + VOLUME;
  private static final String COPY = "setkeeper-key";
  private static final String KEY = PodAuthentication.KEY;
  private static final int RANDOM_BYTES = 16;
  private static final SecureRandom RANDOM = new SecureRandom();

  private AddedAuthentication() {}

  /**
   * Changes the StatefulSet, and returns the Secret that it then needs.
   *
   * @param wanted the user, unless the sidecar has one; by default, root with a random password
   */
  public static Manifest to(SetManifest set, Optional<Credentials> wanted) {
    Ref ref = set.ref(Kind.SECRET, set.manifest().ref().name() + "-" + VOLUME);
    ObjectNode secret = Meta.create(ref.apiVersion(), "Secret", ref.namespace(), ref.name());
    Json.with(secret, "stringData").put(KEY, random());
    set.add(List.of(new MongodFlag("--keyFile", DIRECTORY + "/" + KEY)));
    PodTemplate template = set.template();
    PodEditor editor = PodEditor.of(template);
    editor.volumes().add(PodEditor.secretVolume(VOLUME, ref.name(), Optional.of(0400)));
    PodEditor.NamedList serverMounts = PodEditor.mounts(set.mongod().container().tree());
    serverMounts.add(mount(VOLUME));
    for (Container sidecar : template.sidecars()) {
      PodEditor.mounts(sidecar.tree()).add(mount(VOLUME));
      PodEditor.NamedList env = PodEditor.env(sidecar.tree());
      env.put(PodAuthentication.keyVariable(DIRECTORY));
      if (SetCredentials.of(template, set::find).user().isEmpty()) {
        Credentials user = wanted.orElseGet(() -> Credentials.of("root", random()));
        if (!user.canBeCreated()) {
          throw new CommandException(
              "--auth can't create the user %s of this command's environment: it creates only users in admin, with SCRAM"
                  .formatted(user),
              "Unset MONGODB_DATABASE and any variable for the mechanism; --database names the"
                  + " application's database");
        }
        Json.with(secret, "stringData")
            .put(PodAuthentication.USERNAME, user.user())
            .put(PodAuthentication.PASSWORD, user.password());
        PodAuthentication.credentials(ref.name()).forEach(env::put);
        env.put(PodEditor.variable("MONGODB_DATABASE", user.authSource()));
      }
    }
    if (new KeyFileAccess(template.spec(), set.mongod()).fault().isPresent()) {
      // mongod would refuse the owner or the mode of the Secret's file, so it gets a copy.
      set.add(List.of(new MongodFlag("--keyFile", "/etc/" + COPY + "/" + KEY)));
      ObjectNode init = PodEditor.named(COPY).put("image", "busybox");
      editor.volumes().add(PodEditor.emptyDir(COPY));
      editor
          .initContainers()
          .addBefore(_ -> true, KeyDelivery.COPY.copier(init, mount(VOLUME), mount(COPY)));
      serverMounts.add(mount(COPY));
    }
    return new Manifest("--auth", ref, secret);
  }

  private static ObjectNode mount(String volume) {
    return PodEditor.mount(volume, "/etc/" + volume);
  }

  private static String random() {
    byte[] bytes = new byte[RANDOM_BYTES];
    RANDOM.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }
}
