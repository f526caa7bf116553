package io.setkeeper.repository.undo;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Breaks one rule of the undo at a time, in its source, and requires a test to notice. */
@Needs(Need.MONGOD)
@Tag("long")
class UndoMutantsIT {
  private static final String PACKAGE = UndoIT.class.getPackageName();

  private static final Path SOURCES =
      Checkout.ROOT.resolve("product/repository/src/main/java").resolve(PACKAGE.replace('.', '/'));

  record Mutant(String rule, String file, String right, String wrong) {
    @Override
    public String toString() {
      return rule;
    }
  }

  static Stream<Mutant> mutants() {
    return Stream.of(
        new Mutant(
            "only the event's writes",
            "Attribution",
            "case PLAIN -> false;",
            "case PLAIN -> true;"),
        new Mutant(
            "only the event's time",
            "Attribution",
            "write.at().compareTo(burst.last()) <= 0",
            "true"),
        new Mutant(
            "batches, not single writes",
            "Attribution",
            "2 * inLargeCommands > ungrouped",
            "false"),
        new Mutant(
            "only the changed paths",
            "FieldPath",
            "!one.isDocument() || !other.isDocument()",
            "true"),
        new Mutant(
            "types come back",
            "FieldPath",
            "return one.equals(other)",
            "return one.isNumber() && other.isNumber() || one.equals(other)"),
        new Mutant(
            "missing is not null",
            "Statement",
            "value.isPresent() ? \"$set\" : \"$unset\"",
            "value.filter(it -> !it.isNull()).isPresent() ? \"$set\" : \"$unset\""),
        new Mutant(
            "an array is one value",
            "FieldPath",
            "one.size() == other.size() &&",
            "one.size() != other.size() ||"),
        new Mutant(
            "a later write wins",
            "DocumentVerdict",
            "wanted = path.copy(next, wanted); } if (next",
            "wanted = pending.contains(path) ? path.copy(target, wanted) : path.copy(next, wanted); } if (next"),
        new Mutant(
            "the other paths are reverted",
            "DocumentVerdict",
            "return new DocumentVerdict(next, wanted,",
            "return new DocumentVerdict(next, found.isEmpty() ? wanted : next,"),
        new Mutant(
            "an erased document has no values",
            "DocumentVerdict",
            "next.isEmpty() && current.isPresent()",
            "false"),
        new Mutant(
            "a rejected path spares the others",
            "Reversal",
            "isOneByOne = true;",
            "sent.forEach(it -> failed.put(it, cause));"),
        new Mutant("the validator applies", "Undo", "items, true)", "items, false)"),
        new Mutant(
            "a write has a condition",
            "Statement",
            "filter.append(\"$expr\", operator(\"$and\", conditions))",
            "filter"),
        new Mutant(
            "the condition has types",
            "Statement",
            "array(value, types(value, depth))",
            "array(value)"),
        new Mutant(
            "the condition has nested types", "Statement", "Math.min(depth(wrong), DEEPEST)", "0"),
        new Mutant("the condition has no collation", "Statement", "if (isCollated)", "if (false)"),
        new Mutant("the condition has the parent", "Statement", "if (length > 1)", "if (false)"),
        new Mutant(
            "writes after the question count",
            "Undo",
            "current(each); catchUp();",
            "current(each);"),
        new Mutant(
            "a repeated undo finds its own writes",
            "DocumentVerdict",
            "path.has(path.in(target), next)",
            "false"),
        new Mutant(
            "an undo can be undone",
            "Undo",
            "ownSpan.first(), Optional.of(burst)",
            "ownSpan.last(), Optional.of(burst)"),
        new Mutant("similar writes are told", "Doubts", "if (similar > 0)", "if (false)"),
        new Mutant("a pause is told", "Doubts", "tick - previous > LONGEST_PAUSE", "false"),
        new Mutant(
            "a batch is not sent twice",
            "Undo",
            "errors = live.writeAll(command, into.name(), items, true)",
            "errors = live.retry(_ -> live.writeAll(command, into.name(), items, true))"),
        new Mutant("a field narrows the event", "UndoScope", "fields.isEmpty() ||", "true ||"),
        new Mutant(
            "a time narrows the event",
            "UndoScope",
            "since.filter(second::isBefore).isEmpty()",
            "true"),
        new Mutant("a GridFS file is whole", "HeldFiles", "!files.isEmpty()", "false"));
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void aTestCatchesIt(Mutant mutant, @TempDir Path directory) throws Exception {
    String source = Files.readString(SOURCES.resolve(mutant.file() + ".java"));
    Matcher place =
        Pattern.compile(
                Stream.of(mutant.right().split(" ", -1))
                    .map(Pattern::quote)
                    .collect(Collectors.joining("\\s+")))
            .matcher(source);
    assertThat(place.results()).as("the places of " + mutant.right()).hasSize(1);
    Path file = directory.resolve(mutant.file() + ".java");
    Files.writeString(file, place.replaceFirst(Matcher.quoteReplacement(mutant.wrong())));
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(
                    null,
                    null,
                    null,
                    "-proc:none",
                    "-cp",
                    System.getProperty("java.class.path"),
                    file.toString()))
        .isZero();

    assertThat(firstFailure(directory)).isPresent();
  }

  /** Without this, a test that always fails would catch every mutant. */
  @Test
  void theUnchangedCodePasses(@TempDir Path directory) throws Exception {
    assertThat(firstFailure(directory)).isEmpty();
  }

  /** Runs {@link UndoIT} with the classes in a directory, and with its own copies of the others. */
  private static Optional<Throwable> firstFailure(Path directory) throws Exception {
    Class<?> tests = new Loader(directory).loadClass(UndoIT.class.getName());
    call(tests.getDeclaredMethod("start", Path.class), null, directory.resolve("data"));
    try {
      Constructor<?> constructor = tests.getDeclaredConstructor();
      constructor.setAccessible(true);
      Object instance = constructor.newInstance();
      Field temporary = tests.getDeclaredField("directory");
      temporary.setAccessible(true);
      temporary.set(instance, directory);
      // The test with the model is the slowest, and its name is among the last.
      for (Method test :
          Stream.of(tests.getDeclaredMethods())
              .sorted(Comparator.comparing(Method::getName))
              .toList()) {
        if (test.isAnnotationPresent(Test.class)) {
          call(test, instance);
        }
      }
      return Optional.empty();
    } catch (InvocationTargetException e) {
      return Optional.of(e.getTargetException());
    } finally {
      call(tests.getDeclaredMethod("stop"), null);
    }
  }

  private static void call(Method method, @Nullable Object instance, Object... arguments)
      throws ReflectiveOperationException {
    method.setAccessible(true);
    method.invoke(instance, arguments);
  }

  private static final class Loader extends ClassLoader {
    private final Path mutated;

    Loader(Path mutated) {
      super(UndoIT.class.getClassLoader());
      this.mutated = mutated;
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
        throws ClassNotFoundException {
      if (!name.startsWith(PACKAGE + ".")) {
        return super.loadClass(name, resolve);
      }
      Class<?> loaded = findLoadedClass(name);
      if (loaded != null) {
        return loaded;
      }
      Path file = mutated.resolve(name.substring(PACKAGE.length() + 1) + ".class");
      try (InputStream in =
          Files.exists(file)
              ? Files.newInputStream(file)
              : Objects.requireNonNull(getResourceAsStream(name.replace('.', '/') + ".class"))) {
        byte[] bytes = in.readAllBytes();
        return defineClass(name, bytes, 0, bytes.length);
      } catch (IOException e) {
        throw new ClassNotFoundException(name, e);
      }
    }
  }
}
