package io.setkeeper.operations.tls;

import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.MemberCertificate;
import io.setkeeper.mongodb.MongodAccess;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.ApiRefusal;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Place;
import io.setkeeper.remote.cluster.Ref;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The switch for TLS in a set. It finds out what the set has and what is wanted, and leaves the
 * rest to {@link TlsCommand}.
 *
 * @param patience how long to wait for a set that does not get on
 * @param out receives lines for the user
 */
public record TlsSwitch(
    Kube kube, Place place, MongoSet set, Duration patience, Consumer<String> out) {
  /**
   * What the user wants.
   *
   * @param secret empty to keep the present Secret
   * @param require whether clients must use TLS
   * @param anyClient whether clients need no certificate
   * @param shutOut whether clients that are connected without TLS do not count
   */
  public record Choice(
      Optional<TlsSecret> secret, boolean require, boolean anyClient, boolean shutOut) {}

  /** Switches TLS on. A set that requires it already goes on to do so. */
  public void on(Choice choice, boolean dryRun) throws InterruptedException {
    PodTemplate template = template();
    PresentTls now = PresentTls.of(template);
    boolean isRequired = choice.require() || now.use().mode() == TlsMode.REQUIRE;
    TlsGoal goal =
        new TlsGoal(
            isRequired ? TlsMode.REQUIRE : TlsMode.PREFER,
            secret(now, choice.secret()),
            choice.anyClient() || now.anyClient());
    run(template, goal, choice.shutOut(), dryRun);
  }

  /**
   * The Secret for all pods. Members with certificates from two Secrets might refuse each other, so
   * the one that is in use stays. Empty to keep files that are from elsewhere.
   */
  private Optional<TlsSecret> secret(PresentTls now, Optional<TlsSecret> wanted) {
    if (now.use().mode().connectsWithTls() && !wanted.or(now::secret).equals(now.secret())) {
      throw new Refusal(
          "The members use TLS already, with the files of %s"
              .formatted(now.secret().map(it -> "Secret " + it.name()).orElse("another place")),
          "Write the new certificate there; or switch TLS off first: setkeeper tls off");
    }
    Optional<TlsSecret> secret = wanted.or(now::secret);
    if (secret.isEmpty() && !(now.use().mode().connectsWithTls() && now.use().sidecars())) {
      throw new Refusal(
          "The StatefulSet %s names no Secret with the files for TLS".formatted(set.name()),
          "Name the one that has the certificate of all members: --secret NAME");
    }
    return secret;
  }

  /**
   * Switches TLS off.
   *
   * @param forClients whether only clients may do without it again
   */
  public void off(boolean forClients, boolean dryRun) throws InterruptedException {
    PodTemplate template = template();
    PresentTls now = PresentTls.of(template);
    TlsMode mode =
        !forClients
            ? TlsMode.DISABLED
            : now.use().mode() == TlsMode.REQUIRE ? TlsMode.PREFER : now.use().mode();
    run(template, new TlsGoal(mode, now.secret(), now.anyClient()), true, dryRun);
  }

  private PodTemplate template() {
    return kube.find(Ref.to(Kind.STATEFUL_SET, set.namespace(), set.name()))
        .map(object -> MongoSet.template(kube, object))
        .orElseThrow(set::gone);
  }

  private void run(PodTemplate template, TlsGoal goal, boolean shutOut, boolean dryRun)
      throws InterruptedException {
    Optional<Refusal> byHand =
        ManualTlsSteps.of(
            template,
            goal,
            "kubectl rollout restart -n %s statefulset/%s".formatted(set.namespace(), set.name()));
    if (byHand.isPresent()) {
      throw byHand.get();
    }
    Optional<SecretContent> content =
        goal.secret().flatMap(secret -> read(secret, goal.mode() == TlsMode.DISABLED));
    List<String> faults =
        goal.mode() == TlsMode.DISABLED ? List.of() : content.map(this::faults).orElse(List.of());
    MongodAccess access = Access.at(place, set, Environment.ofProcess());
    try (TlsView view = view(content, access)) {
      boolean isRequired =
          goal.mode() == TlsMode.REQUIRE || PresentTls.of(template).use().mode() == TlsMode.REQUIRE;
      if (isRequired && view.withTls().isEmpty() && faults.isEmpty()) {
        throw new Refusal(
            "This command needs the files for TLS to read the members",
            "Get the right to read the Secret (get on secrets), or set MONGO_SSL_ENABLED=true, MONGO_TLS_CA and MONGO_TLS_CERT in its environment");
      }
      new TlsCommand(view, goal, faults, shutOut, patience, out).run(dryRun);
    }
  }

  /**
   * Reads the Secret. Empty if the user may not read it.
   *
   * @param isLeft whether it is of no use soon, and may be gone already
   */
  private Optional<SecretContent> read(TlsSecret secret, boolean isLeft) {
    try {
      return Optional.of(SecretContent.read(kube, set.namespace(), secret));
    } catch (Refusal missing) {
      if (isLeft) {
        return Optional.empty();
      }
      throw missing;
    } catch (ApiRefusal e) {
      if (e.code() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      out.accept("Note: Secret %s is not checked: %s".formatted(secret.name(), e.getMessage()));
      return Optional.empty();
    }
  }

  private List<String> faults(SecretContent files) {
    return MemberCertificate.faults(
        files.certificate(), files.ca(), set.hostNames(), Instant.now());
  }

  /** The files of the Secret are those of the members, so they are the first choice. */
  private TlsView view(Optional<SecretContent> content, MongodAccess access) {
    try {
      return content.isPresent()
          ? content.get().with(files -> TlsView.open(kube, place, set, access, Optional.of(files)))
          : TlsView.open(kube, place, set, access, access.tls());
    } catch (IllegalArgumentException invalid) {
      return TlsView.open(kube, place, set, access, Optional.empty());
    }
  }
}
