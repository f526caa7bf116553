package io.setkeeper.operations.rotate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.reconcile.Outcome;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.operations.Change;
import io.setkeeper.operations.StatefulSetPatches;
import io.setkeeper.operations.OldStuckPod;
import io.setkeeper.operations.Trial;
import io.setkeeper.remote.Refusal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rotations in a set whose Kubernetes does at once what it is asked for. */
class RotatorsTest {
  @TempDir private Path folder = Path.of("");
  private final Trial trial = new Trial();

  @AfterEach
  void close() {
    trial.close();
  }

  private void run(ObedientObjects objects, Function<StatefulSetPatches, Change> change)
      throws IOException, InterruptedException {
    trial.run(folder, objects::look, change);
  }

  private static Replacer pods(StatefulSetPatches patches) {
    return new Replacer(patches, new OldStuckPod(patches.kube(), patches.statefulSet()));
  }

  @Test
  void theMembersHaveBothKeysBeforeTheFormerOneGoes() throws Exception {
    ObedientObjects objects = new ObedientObjects(trial.api(), "key", "b2xk\n");

    run(
        objects,
        patches ->
            new KeyRotator(
                new KeyFileEntry(patches.kube(), "shop", new SecretEntry("access", "key")),
                "b2xk"::equals,
                () -> "bmV3",
                pods(patches)));

    assertThat(objects.history())
        .containsExactly("{key=- b2xk\n- bmV3\n}", "pods", "{key=bmV3\n}", "pods");
    assertThat(trial.said()).noneMatch(line -> line.contains("bmV3"));
    assertThat(trial.api().requests())
        .filteredOn(request -> request.startsWith("PATCH /api/v1"))
        .allMatch(request -> request.contains("\"resourceVersion\":\"7\""));
  }

  /** A rotation whose attempts to change the user's password have these outcomes. */
  private Change password(
      StatefulSetPatches patches,
      ObedientObjects objects,
      Iterator<Outcome> outcomes,
      List<String> given) {
    return new PasswordRotator(
        new PasswordEntry(
            patches.kube(), "shop", new SecretEntry("access", "password"), "keeper", "admin"),
        "old"::equals,
        () -> "new",
        (_, next) -> {
          assertThat(objects.texts()).containsValue(next.password());
          given.add(next.password());
          return outcomes.next();
        },
        pods(patches),
        InstantSource.system());
  }

  @Test
  void theSecretHasTheNextPasswordBeforeTheUser() throws Exception {
    ObedientObjects objects = new ObedientObjects(trial.api(), "password", "old");
    List<String> given = new ArrayList<>();
    Iterator<Outcome> outcomes =
        List.<Outcome>of(new Outcome.Unknown("no answer"), new Outcome.Done()).iterator();

    run(objects, patches -> password(patches, objects, outcomes, given));

    assertThat(given).containsExactly("new", "new");
    assertThat(objects.history())
        .containsExactly("{password=old, password-next=new}", "{password=new}", "pods");
    assertThat(trial.said()).noneMatch(line -> line.contains("=new"));
  }

  @Test
  void aUserThatCantBeChangedKeepsItsPassword() {
    ObedientObjects objects = new ObedientObjects(trial.api(), "password", "old");
    Iterator<Outcome> outcomes =
        List.<Outcome>of(new Outcome.Refused("11 UserNotFound")).iterator();

    assertThatThrownBy(
            () -> run(objects, patches -> password(patches, objects, outcomes, new ArrayList<>())))
        .isInstanceOf(Refusal.class)
        .hasMessageContaining("keeper@admin can't be changed: 11 UserNotFound");
    assertThat(objects.texts()).containsEntry("password", "old");
  }
}
