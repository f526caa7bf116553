package io.setkeeper.cli.operation;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.Plural;
import io.setkeeper.operations.StepResult;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Place;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The sentences for the reasons of an operation. Each enum of codes has a properties file of the
 * same name beside this class. It has a sentence for each code, and may have a {@code .remedy}.
 *
 * <p>A sentence names a fact as <code>{fact}</code>. It can also name those of {@link #CONTEXT}.
 */
public record Wording(Place place, MongoSet set) {
  /** The facts that every sentence has. The options name the place in a command. */
  static final List<String> CONTEXT =
      List.of("set", "statefulSet", "namespace", "options", "kubectlOptions");

  static final Pattern FACT = Pattern.compile("\\{([a-zA-Z]+)}");

  /** The sentence of a reason. */
  public String of(StepReason reason) {
    return fill(sentences(reason.code()).getString(reason.code().name()), reason);
  }

  /** The error for the user: the reason, its remedy, and the advice. */
  public Refusal refusal(StepResult.Blocked blocked) {
    String what = of(blocked.why());
    String remedy =
        String.join(
            "\n  ",
            Stream.concat(remedy(blocked.why()).stream(), blocked.advice().stream().map(this::of))
                .toList());
    return blocked.isAboutHealth() ? Refusal.notHealthy(what, remedy) : new Refusal(what, remedy);
  }

  Optional<String> remedy(StepReason reason) {
    return Optional.of(reason.code().name() + ".remedy")
        .filter(sentences(reason.code())::containsKey)
        .map(key -> fill(sentences(reason.code()).getString(key), reason));
  }

  static ResourceBundle sentences(StepReason.Code code) {
    return ResourceBundle.getBundle(
        Wording.class.getPackageName() + "." + code.getClass().getSimpleName(), Locale.ROOT);
  }

  /** A fact is inserted as it is: braces in it stay text. */
  private String fill(String sentence, StepReason reason) {
    return FACT.matcher(sentence)
        .replaceAll(name -> Matcher.quoteReplacement(fact(name.group(1), reason)));
  }

  private String fact(String name, StepReason reason) {
    return switch (name) {
      case "set" -> set.setName();
      case "statefulSet" -> set.name();
      case "namespace" -> set.namespace();
      case "options" -> place.options(set.namespace());
      case "kubectlOptions" -> place.kubectlOptions();
      default -> text(Objects.requireNonNull(reason.facts().get(name), name));
    };
  }

  private String text(Object fact) {
    return switch (fact) {
      case StepReason inner -> of(inner);
      case Duration time -> text(time);
      case List<?> list -> list.stream().map(this::text).collect(Collectors.joining(", "));
      default -> fact.toString();
    };
  }

  private static String text(Duration time) {
    if (time.toMinutes() == 0) {
      return Plural.of(Math.max(1, time.toSeconds()), "second");
    }
    long minutes = Math.round(time.toSeconds() / 60.0);
    if (minutes >= 120) {
      return Math.round(minutes / 60.0) + " hours";
    }
    return minutes == 1 ? "1 minute" : minutes + " minutes";
  }
}
