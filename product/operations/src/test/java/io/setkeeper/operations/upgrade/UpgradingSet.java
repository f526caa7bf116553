package io.setkeeper.operations.upgrade;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.NodeKernels;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.ImageVersion;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/**
 * A {@link FakeSet} whose mongods run the version in their image's tag, and set the requested FCV.
 */
final class UpgradingSet {
  /** The images and features that the set was given, in order. */
  final List<String> history = new ArrayList<>();

  final FakeSet set;

  /** Whatever the tags say, the images have MongoDB 5.0. */
  boolean hasWrongImages;

  /** Empty as in a sandbox, which warns of no version. */
  Optional<LocalDate> today = Optional.empty();

  /** Disabled as in a sandbox, unless a test replaces it. */
  ImageCheck images;

  private final ProcedureFixture fixture;
  private boolean isShard;

  UpgradingSet(ProcedureFixture fixture) {
    this.fixture = fixture;
    images = new ImageCheck(fixture.kube(), InstantSource.system(), false);
    set = new FakeSet(fixture, "db", 1);
    set.afterPatch(this::follow);
  }

  /** The set runs this image, which has this release, with all its features. */
  void running(String image, MongoVersion release) {
    set.mongod().put("image", image);
    report(release, release);
  }

  void asShard() {
    isShard = true;
    report(set.versions.release(), set.versions.features());
  }

  /** A client whose preconditions have a kernel that every release accepts. */
  UpgradeClient client(Supplier<ObservedSet> reader) {
    return new UpgradeClient(
        reader,
        seen ->
            new UpgradeChecks(
                seen,
                seen.view().template(ConfigMaps.NONE),
                false,
                List.of(),
                new NodeKernels(List.of("6.8.0")),
                Optional.empty()),
        new UnsafeTargets(today),
        images,
        fixture.patches(),
        images::close);
  }

  private void follow(JsonNode patch) {
    String image = patch.at("/spec/template/spec/containers/0/image").asString("");
    if (!image.isEmpty()) {
      history.add(image);
      report(
          hasWrongImages ? set.versions.release() : ImageVersion.inTag(image).orElseThrow(),
          set.versions.features());
    }
    MongoVersion.parse(Meta.annotation(patch, Annotations.COMPATIBILITY))
        .ifPresent(features -> {
          history.add("features " + features);
          report(set.versions.release(), features);
        });
  }

  private void report(MongoVersion release, MongoVersion features) {
    set.versions = new Compatibility(release, features, false, isShard);
  }
}
