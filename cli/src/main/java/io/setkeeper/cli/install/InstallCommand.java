package io.setkeeper.cli.install;

import io.setkeeper.cli.option.Streams;
import io.setkeeper.remote.CommandException;
import io.setkeeper.server.Dist;
import io.setkeeper.server.Installation;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setkeeper install}. */
@Command(
    name = "install",
    description = {
      "Installs the CLI with its own Java runtime into ~/.local, with completion for bash and"
          + " zsh. An installed version is replaced.",
      "In a checkout, it builds the CLI first."
    })
public final class InstallCommand implements Runnable {
  @Mixin private Streams streams = new Streams();
  @Mixin private PrefixOption prefix = new PrefixOption();

  @Override
  public void run() {
    Installation installation = prefix.installation();
    Dist dist = Dist.ofProcess();
    installation.put(dist);
    String commands = installation.commands().toString();
    streams.out().printf("setkeeper %s is installed in %s%n", dist.version(), commands);
    String path = streams.environment().get("PATH").orElse("");
    if (!List.of(path.split(File.pathSeparator, -1)).contains(commands)) {
      streams.out().printf("Put it on the PATH: export PATH=\"%s:$PATH\"%n", commands);
    }
  }

  /** The option {@code --prefix}: where the program is installed. */
  static final class PrefixOption {
    @Mixin private Streams streams = new Streams();

    @Option(
        names = "--prefix",
        paramLabel = "DIR",
        description = "The directory that has bin and lib. The default is ~/.local.")
    private Optional<Path> prefix = Optional.empty();

    Installation installation() {
      Optional<Path> usual = streams.environment().get("HOME").map(it -> Path.of(it, ".local"));
      return prefix
          .or(() -> usual)
          .map(Installation::new)
          .orElseThrow(
              () -> new CommandException("HOME is not set", "Specify the directory: --prefix DIR"));
    }
  }
}
