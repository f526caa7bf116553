package io.setkeeper.manifests.modernize;

import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.check.Checks;
import io.setkeeper.manifests.check.Scope;
import io.setkeeper.manifests.live.LiveObjects;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.rule.Rule;
import io.setkeeper.manifests.text.ParsedFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The application of the rules, until none of them has a step left. So a second run changes
 * nothing: it would begin where this one ended. This is checked.
 */
public final class Modernizer {
  /** More steps than any object needs. A rule that never ends is a bug. */
  private static final int MOST_STEPS = 1_000;

  private final ModernizeOptions options;
  private final List<ObjectChange> changes = new ArrayList<>();

  private Modernizer(ModernizeOptions options) {
    this.options = options;
  }

  /**
   * Modernizes files that belong together.
   *
   * @throws UnusableManifest if a file can't be read or changed, if the files have no replica set
   *     or one with two sidecars, or if the result would not work
   */
  public static Result modernize(List<Source> sources, ModernizeOptions options) {
    return modernize(sources, options, List.of());
  }

  /** Does the same after some further rules, on whose result the usual ones build. */
  public static Result modernize(List<Source> sources, ModernizeOptions options, List<Rule> first) {
    List<Rule> rules = Stream.concat(first.stream(), Rule.ALL.stream()).toList();
    Bundle given =
        new Bundle(
            sources.stream().map(s -> ParsedFile.of(s.name(), s.text())).toList(),
            options.namespace());
    Requirements.check(given);
    Modernizer modernizer = new Modernizer(options);
    List<Step> live = LiveObjects.steps(given);
    live.forEach(step -> modernizer.changes.add(ObjectChange.of(step)));
    Bundle before = given.applyAll(live);
    Bundle after = before;
    for (Rule rule : rules) {
      after = modernizer.apply(rule, after);
    }
    for (Rule rule : rules) {
      modernizer
          .first(rule, after)
          .ifPresent(step -> {
            throw new IllegalStateException("it would go on to change " + step.what());
          });
    }
    List<Note> notes = new ArrayList<>();
    for (ParsedFile file : given.files()) {
      file.remarks()
          .forEach(
              remark -> notes.add(new Note(file.name(), "line " + remark.line(), remark.what())));
    }
    notes.addAll(Notes.of(before, after, options));
    return new Result(
        texts(given, after),
        modernizer.changes,
        notes,
        Checks.run(Scope.ofFiles(after, options.kubernetes())));
  }

  /**
   * Applies some rules to a file that Setkeeper has made. The result has no notes and no findings.
   */
  public static Result applyOnly(List<Rule> rules, Source source, ModernizeOptions options) {
    Bundle given =
        new Bundle(List.of(ParsedFile.of(source.name(), source.text())), options.namespace());
    Modernizer modernizer = new Modernizer(options);
    Bundle after = given;
    for (Rule rule : rules) {
      after = modernizer.apply(rule, after);
    }
    return new Result(texts(given, after), modernizer.changes, List.of(), List.of());
  }

  /** Applies a rule until it has no step left. */
  private Bundle apply(Rule rule, Bundle before) {
    Bundle after = before;
    int most = changes.size() + MOST_STEPS * before.items().size();
    for (Optional<Step> step = first(rule, after); step.isPresent(); step = first(rule, after)) {
      after = after.apply(step.get());
      changes.add(ObjectChange.of(step.get()));
      if (changes.size() > most) {
        throw new IllegalStateException("a rule does not converge: " + changes.getLast());
      }
    }
    return after.inOrder();
  }

  private Optional<Step> first(Rule rule, Bundle bundle) {
    return rule.due(bundle, options).findFirst();
  }

  private static List<Source> texts(Bundle before, Bundle after) {
    List<Source> texts = new ArrayList<>();
    for (int i = 0; i < after.files().size(); i++) {
      ParsedFile file = after.files().get(i);
      file.check(before.files().get(i));
      boolean emptied = file.objects().isEmpty() && !before.files().get(i).objects().isEmpty();
      texts.add(new Source(file.name(), emptied ? "" : file.text()));
    }
    return texts;
  }
}
