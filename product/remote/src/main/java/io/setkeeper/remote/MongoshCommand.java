package io.setkeeper.remote;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** The shell command that runs a script on a deployment. Pure. */
public final class MongoshCommand {
  /** The characters that a terminal or its encoding could change. Only strings have them. */
  private static final Pattern NOT_ASCII = Pattern.compile("[^ -~]");

  /** The fields with which relaxed Extended JSON marks a value's type. */
  private static final Pattern TYPE =
      Pattern.compile(
          "\\$(binary|code|date|dbPointer|m(in|ax)Key|number\\w+|oid|regularExpression|symbol|timestamp|undefined)");

  private static final Pattern NEEDS_MAP = Pattern.compile("\\d+|__proto__");

  private MongoshCommand() {}

  /** The script with escapes for all but printable ASCII. */
  public static String escaped(String script) {
    return NOT_ASCII
        .matcher(script)
        .replaceAll(it -> "\\\\u{%x}".formatted(it.group().codePointAt(0)));
  }

  /**
   * The command. It starts mongosh only if it has the deployment's address: with an empty one,
   * mongosh would connect to whatever listens on the default port.
   *
   * @param options those that name the deployment's place, with a space before each
   * @param credentials what sets the variables with a user's credentials, and a space. Without
   *     them, the script runs as the first declared user
   */
  public static String of(
      String script, String ref, String options, String credentials, boolean isLocal) {
    return of(script, "", ref, options, credentials, isLocal);
  }

  /** The command for a script that reads these variables, which have a space after each. */
  public static String of(
      String script,
      String variables,
      String ref,
      String options,
      String credentials,
      boolean isLocal) {
    String word = ShellWord.of(escaped(script));
    return isLocal
        ? "uri=\"$(%ssetkeeper uri %s --login%s)\" && %smongosh \"$uri\" --eval %s"
            .formatted(credentials, ref, options, variables, word)
        : "%s%ssetkeeper connect %s%s -- sh -c 'mongosh \"$MONGODB_URI\" --eval \"$0\"' %s"
            .formatted(credentials, variables, ref, options, word);
  }

  /**
   * A value in relaxed Extended JSON as an expression. The JSON itself would be another value:
   * JavaScript moves fields with numeric names to the front, and rounds large integers.
   */
  public static String literal(JsonNode value) {
    if (value.isArray()) {
      return value
          .valueStream()
          .map(MongoshCommand::literal)
          .collect(Collectors.joining(", ", "[", "]"));
    }
    if (!value.isObject()) {
      return value.isIntegralNumber() && !value.canConvertToInt()
          ? "Long(\"" + value + "\")"
          : value.toString();
    }
    if (value.propertyNames().stream().anyMatch(TYPE.asMatchPredicate())) {
      return "EJSON.deserialize(%s)".formatted(value);
    }
    return value.propertyNames().stream().anyMatch(NEEDS_MAP.asMatchPredicate())
        ? "new Map([" + fields(value, "[", ", ", "]") + "])"
        : "{" + fields(value, "", ": ", "") + "}";
  }

  private static String fields(JsonNode object, String before, String between, String after) {
    return object
        .propertyStream()
        .map(it ->
            before + StringNode.valueOf(it.getKey()) + between + literal(it.getValue()) + after)
        .collect(Collectors.joining(", "));
  }
}
