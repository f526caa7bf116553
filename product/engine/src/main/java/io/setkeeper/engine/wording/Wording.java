package io.setkeeper.engine.wording;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.sharding.ClusterPlanReason;
import io.setkeeper.core.state.Plural;
import io.setkeeper.engine.ManifestSync;
import io.setkeeper.engine.StepResult;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.remote.cluster.ShardedCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The sentences for the reasons of an operation. Each enum of codes has a properties file of the
 * same name in its package; those of {@code core} are beside this class. A file has a sentence for
 * each code, and may have a {@code .remedy}. An obstacle also has a {@code .code}, which is the
 * label of an {@link ObstacleCode}.
 *
 * <p>A sentence names a fact as <code>{fact}</code>. It can also name those of {@link #CONTEXT}.
 *
 * @param cluster the sharded cluster, if the operation changes all its parts
 * @param files the {@code -f} options that a suggested command repeats, with a space before each
 */
public record Wording(RuntimeTarget runtime, MongoSet set, Optional<String> cluster, String files) {
  /** The facts that every sentence has. The options name the place in a command. */
  public static final List<String> CONTEXT =
      List.of("set", "ref", "statefulSet", "namespace", "options", "kubectlOptions", "files");

  public static final Pattern FACT = Pattern.compile("\\{([a-zA-Z]+)}");

  public Wording(RuntimeTarget runtime, MongoSet set) {
    this(runtime, set, Optional.empty(), "");
  }

  public static Wording about(MongoDeployment it) {
    return new Wording(it.runtime(), it.statefulSets().getFirst(), it.clusterName(), "");
  }

  /** The sentences about a whole sharded cluster. */
  public static Wording ofCluster(RuntimeTarget runtime, ShardedCluster cluster) {
    return new Wording(runtime, cluster.parts().getFirst().set(), Optional.of(cluster.name()), "");
  }

  /** The same sentences, whose commands keep these manifests up to date. */
  public Wording keeping(ManifestSync manifests) {
    String options =
        manifests.paths().stream()
            .map(path -> " -f " + ShellWord.of(path))
            .collect(Collectors.joining());
    return new Wording(runtime, set, cluster, options);
  }

  /** The sentence of a reason. */
  public String of(StepReason reason) {
    return fill(sentences(reason.code()).getString(reason.code().name()), reason);
  }

  /** The error for the user: the reason, its remedy, and the advice. */
  public CommandException refusal(StepResult.Blocked blocked) {
    String what = of(blocked.why());
    String remedy =
        String.join(
            "\n  ",
            Stream.concat(remedy(blocked.why()).stream(), blocked.advice().stream().map(this::of))
                .toList());
    ObstacleCode code =
        code(blocked.why())
            .orElse(
                blocked.isAboutHealth() ? ObstacleCode.NOT_READY : ObstacleCode.OPERATION_REFUSED);
    return new CommandException(code.error(what, remedy), blocked.isAboutHealth());
  }

  /** The code of an obstacle, or else that of an obstacle among its facts. */
  public static Optional<ObstacleCode> code(StepReason reason) {
    return property(reason, ".code")
        .map(ObstacleCode::ofLabel)
        .or(() ->
            reason.facts().values().stream()
                .flatMap(
                    it -> it instanceof StepReason inner ? code(inner).stream() : Stream.empty())
                .findFirst());
  }

  public Optional<String> remedy(StepReason reason) {
    if (reason.code() == ClusterPlanReason.IN_PART
        && reason.facts().get("what") instanceof StepReason what) {
      Map<String, Object> facts = new HashMap<>(what.facts());
      facts.put("statefulSet", fact("part", reason));
      return remedy(new StepReason(what.code(), facts));
    }
    return property(reason, ".remedy").map(it -> fill(it, reason));
  }

  private static Optional<String> property(StepReason reason, String suffix) {
    ResourceBundle all = sentences(reason.code());
    return Optional.of(reason.code().name() + suffix).filter(all::containsKey).map(all::getString);
  }

  public static ResourceBundle sentences(StepReason.Code code) {
    Class<?> codes = code.getClass();
    return ResourceBundle.getBundle(
        codes.getName().startsWith("io.setkeeper.core.")
            ? Wording.class.getPackageName() + "." + codes.getSimpleName()
            : codes.getName(),
        Locale.ROOT);
  }

  /** A fact is inserted as it is: braces in it stay text. */
  private String fill(String sentence, StepReason reason) {
    return FACT.matcher(sentence)
        .replaceAll(name -> Matcher.quoteReplacement(fact(name.group(1), reason)));
  }

  private String fact(String name, StepReason reason) {
    return switch (name) {
      case "set" -> text(reason.facts().getOrDefault(name, cluster.orElse(set.setName())));
      case "ref" -> cluster.map("cluster/"::concat).orElse("statefulset/" + set.name());
      case "statefulSet" -> text(reason.facts().getOrDefault(name, set.name()));
      case "namespace" -> set.namespace();
      case "options" -> runtime.options(set.namespace());
      case "files" -> files;
      case "kubectlOptions" -> runtime.kubectlOptions();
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
