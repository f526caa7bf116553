package io.setkeeper.operations.rotate;

import io.setkeeper.core.state.MemberKeys;
import io.setkeeper.manifests.template.Mongod;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.mongodb.Credentials;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.Kube;

/** The entry of a Secret that is the mongods' key file. */
record KeyFileEntry(Kube kube, String namespace, SecretEntry entry) {
  /** The steps for a key file that this command can't change. */
  static final String BY_HAND =
      "Rotate the key there, in four steps (docs/day-two.md, Rotate the key file): the old and the"
          + " new key as a list, restart the pods, the new key alone, restart the pods";

  /** The key file as it is now. */
  record Read(SetSecret secret, MemberKeys keys) {
    /**
     * The members' own login with the first key. During a whole rotation, every member accepts it.
     */
    Credentials login() {
      return Credentials.ofMembers(keys.keys().getFirst());
    }
  }

  /**
   * Finds the key file of a set.
   *
   * @throws Refusal if it has none, or if it does not come from a Secret
   */
  static KeyFileEntry of(Kube kube, String namespace, PodTemplate template) {
    Mongod member =
        template
            .member()
            .filter(mongod -> mongod.value("--keyFile").isPresent())
            .orElseThrow(
                () ->
                    new Refusal(
                        "The mongods have no key file (--keyFile)",
                        "If they know each other by certificates, replace those: setkeeper rotate"
                            + " certificates"));
    String path = member.value("--keyFile").orElseThrow();
    return SecretEntry.ofFile(template.spec(), member.container(), path)
        .map(entry -> new KeyFileEntry(kube, namespace, entry))
        .orElseThrow(
            () ->
                new Refusal(
                    "The key file %s of container %s does not come from a Secret"
                        .formatted(path, member.container().name()),
                    BY_HAND));
  }

  /**
   * Reads the key file.
   *
   * @throws Refusal if no mongod would start with it
   */
  Read read() {
    SetSecret secret = SetSecret.read(kube, namespace, entry.secret());
    MemberKeys keys = MemberKeys.parse(secret.required(entry.key()));
    if (keys.keys().isEmpty() || keys.keys().size() > MemberKeys.MOST) {
      throw new Refusal(
          "%s has %d keys, and a mongod starts with one or two".formatted(this, keys.keys().size()),
          "Correct it: it must have the key by which the members know each other now");
    }
    return new Read(secret, keys);
  }

  /** What to do if the set is not healthy, as seen with the login of this key file. */
  String whenUnhealthy() {
    return "A rotation begins on a healthy set. This command logs in with the %s, which must be the key file that the members were started with"
        .formatted(this);
  }

  @Override
  public String toString() {
    return "entry %s of Secret %s".formatted(entry.key(), entry.secret());
  }
}
