package io.setkeeper.clients;

import static org.assertj.core.api.Assertions.assertThat;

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
  Writer startWriting(Setkeeper setkeeper) {
    List<String> command = command(script(setkeeper, "writer"), setkeeper.uri());
    return Writer.start(Run.builder(setkeeper.folder(), setkeeper.environment(), command));
  }

  /** The numbers that this client reads through the primary. */
  List<Long> numbersFound(Setkeeper setkeeper) {
    return lines(setkeeper, "reader").map(Long::valueOf).toList();
  }

  /** The addresses of the members that this client has discovered from the connection string. */
  List<String> membersSeen(Setkeeper setkeeper) {
    return lines(setkeeper, "members").toList();
  }

  private Stream<String> lines(Setkeeper setkeeper, String name) {
    return setkeeper
        .client(command(script(setkeeper, name), setkeeper.uri()))
        .succeeded()
        .out()
        .lines();
  }

  private Path script(Setkeeper setkeeper, String name) {
    String file = name + "." + extension;
    try (InputStream content = Client.class.getResourceAsStream(file)) {
      assertThat(content).as(file).isNotNull();
      Path script = setkeeper.folder().resolve(file);
      Files.write(script, content.readAllBytes());
      return script;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
