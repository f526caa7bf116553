package io.setkeeper.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.Writer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A MongoDB client that is independent of Setkeeper, with the command that runs its scripts. */
enum Client {
  MONGOSH("js") {
    @Override
    List<String> command(Path script, String uri) {
      return List.of("mongosh", "--quiet", "--file", script.toString(), uri);
    }
  },
  PYMONGO("py") {
    @Override
    List<String> command(Path script, String uri) {
      return List.of("python3", script.toString(), uri);
    }
  };

  private final String extension;

  Client(String extension) {
    this.extension = extension;
  }

  abstract List<String> command(Path script, String uri);

  /** Starts a script that inserts numbers with {@code w: majority}, and waits until it writes. */
  Writer startWriting(TestSet set) {
    List<String> command = command(script(set, "writer"), set.cli().ok("uri"));
    return Writer.start(Run.builder(set.directory(), set.environment(), command));
  }

  /** The numbers that this client reads through the primary. */
  List<Long> numbersFound(TestSet set) {
    return lines(set, "reader").map(Long::valueOf).toList();
  }

  /** The addresses of the members that this client has discovered from the connection string. */
  List<String> membersSeen(TestSet set) {
    return lines(set, "members").toList();
  }

  private Stream<String> lines(TestSet set, String name) {
    List<String> command = command(script(set, name), set.cli().ok("uri"));
    return Run.of(Checkout.ROOT, set.environment(), command).succeeded().out().lines();
  }

  private Path script(TestSet set, String name) {
    String file = name + "." + extension;
    try (InputStream content = Client.class.getResourceAsStream(file)) {
      assertThat(content).as(file).isNotNull();
      Path script = set.directory().resolve(file);
      Files.write(script, content.readAllBytes());
      return script;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
