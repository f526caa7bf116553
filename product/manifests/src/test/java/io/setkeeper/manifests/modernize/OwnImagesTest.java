package io.setkeeper.manifests.modernize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.model.ModernizeOptions;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sets whose images come from the user's registry, under the user's names. */
class OwnImagesTest {
  private static final String HELPER = "r.example/db/helper:1";
  private static final String OLD =
      Runs.withSidecar(
          """
          - name: sidecar
            image: cvallance/mongo-k8s-sidecar
            env:
            - {name: MONGO_SIDECAR_POD_LABELS, value: app=db}
          """);

  /** The options for two images. An empty name is one that the user did not give. */
  private static ModernizeOptions options(String image, String backupImage, boolean backup) {
    return new ModernizeOptions(
            image.isEmpty() ? Runs.PLAIN.image() : image,
            !image.isEmpty(),
            Optional.empty(),
            Optional.empty(),
            "default")
        .withBackup(Runs.backup().backup().filter(_ -> backup))
        .withBackupImage(Optional.of(backupImage).filter(name -> !name.isEmpty()));
  }

  private static String text(String text, ModernizeOptions options) {
    return Runs.of(text, options).files().getFirst().text();
  }

  private static String withSidecar(String image) {
    return text(OLD, options(image, "", false));
  }

  @Test
  void aSecondRunKeepsTheUsersImage() {
    Result again = Runs.of(withSidecar(HELPER));

    assertThat(again.changes()).isEmpty();
    assertThat(Runs.notes(again)).doesNotContain("WARNING");
  }

  @Test
  void anImageThatMayBeSetkeepersIsNotReplacedSilently() {
    assertThat(Runs.notes(Runs.of(OLD.replace("cvallance/mongo-k8s-sidecar", HELPER))))
        .contains("keep it: --sidecar-image " + HELPER);
    assertThat(Runs.notes(Runs.of(OLD))).doesNotContain("keep it");
  }

  @Test
  void anOldSidecarBesideItIsASecondOne() {
    String two =
        withSidecar(HELPER)
            .replace(
                "      - name: sidecar\n",
                "      - {name: old, image: cvallance/mongo-k8s-sidecar}\n      - name: sidecar\n");

    assertThatThrownBy(() -> Runs.of(two)).hasMessageContaining("more than one sidecar");
  }

  @Test
  void laterBackupsComeFromTheRegistryOfTheSetsSidecar() {
    assertThat(text(withSidecar("ghcr.io/acme/keeper:7"), Runs.backup()))
        .contains("image: ghcr.io/acme/keeper:7", "image: ghcr.io/acme/backup:7")
        .doesNotContain("image: setkeeper/");
  }

  @Test
  void besideAnotherNameTheUserMustNameTheBackupsImage() {
    assertThatThrownBy(() -> Runs.of(withSidecar(HELPER), Runs.backup()))
        .isInstanceOf(UnusableManifest.class)
        .hasMessageContaining(HELPER, "can't be derived");
    assertThat(text(withSidecar(HELPER), options("", "r.example/db/saver:1", true)))
        .contains("image: r.example/db/saver:1");
  }

  @ParameterizedTest
  @CsvSource({
    "'', '', new.example/backup:2",
    "r.example/saver:1, '', r.example/saver:1",
    "r.example/saver:1, r.example/saver:2, r.example/saver:2"
  })
  void theBackupsImageFollowsTheSidecarsUnlessTheUserChoseIt(
      String first, String second, String expected) {
    String before = text(OLD, options("", first, true));

    assertThat(text(before, options("new.example/keeper:2", second, false)))
        .contains("image: new.example/keeper:2", "image: " + expected);
  }

  @Test
  void aBackupImageThatWasLeftOnDockerHubIsNamed() {
    Result local = Runs.of(OLD, Runs.backup());
    Result mixed = Runs.of(local.files().getFirst().text(), options(HELPER, "", false));

    assertThat(local.findings()).extracting(it -> it.code().label()).doesNotContain("backup-image");
    assertThat(mixed.findings()).extracting(it -> it.code().label()).contains("backup-image");
  }
}
