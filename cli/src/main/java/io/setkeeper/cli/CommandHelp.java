package io.setkeeper.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The layout of the help. The groups, summaries and examples are in {@code commands.txt}. */
final class CommandHelp extends Help {
  private record Entry(String group, String command, String summary, List<String> examples) {}

  CommandHelp(CommandSpec command, ColorScheme colors) {
    super(command, colors);
    command
        .usageMessage()
        .abbreviateSynopsis(true)
        .synopsisSubcommandLabel("COMMAND")
        .commandListHeading("")
        .optionListHeading("%nOptions:%n")
        .parameterListHeading("%nArguments:%n")
        .exitCodeListHeading(
            command.usageMessage().exitCodeList().isEmpty() ? "" : "%nExit codes:%n");
  }

  @Override
  public String abbreviatedSynopsis() {
    String required =
        commandSpec().options().stream()
            .filter(OptionSpec::required)
            .map(it -> it.longestName() + "=" + it.paramLabel() + " ")
            .collect(Collectors.joining());
    return super.abbreviatedSynopsis().replace("[OPTIONS]", required + "[OPTIONS]");
  }

  @Override
  public String commandList() {
    StringBuilder text = new StringBuilder();
    String group = "";
    for (Entry entry : subcommands().isEmpty() ? List.<Entry>of() : entries()) {
      if (!entry.group().equals(group)) {
        group = entry.group();
        text.append("%n%s:%n".formatted(commandSpec().parent() == null ? group : "Commands"));
      }
      text.append("  %-24s%s%n".formatted(entry.command(), entry.summary()));
    }
    return text.toString();
  }

  @Override
  public String footer(Object... params) {
    String binary = commandSpec().root().name();
    return commandSpec().parent() == null
        ? "%nFor the options and examples of a command: %s COMMAND --help%n".formatted(binary)
        : entries().stream()
            .flatMap(it -> it.examples().stream())
            .map(it -> it.replaceFirst("setkeeper", binary))
            .collect(Collectors.joining("\n", "\nExamples:\n", "\n"));
  }

  @Override
  public Comparator<OptionSpec> createDefaultOptionSort() {
    return Comparator.comparing(OptionSpec::longestName);
  }

  /** The entries of this command and of its subcommands. */
  private List<Entry> entries() {
    List<Entry> all = new ArrayList<>();
    String group = "";
    for (String line : catalog().lines().toList()) {
      if (line.startsWith("# ")) {
        group = line.substring(2);
      } else if (line.startsWith(" ")) {
        all.getLast().examples().add(line);
      } else if (!line.isEmpty()) {
        String[] parts = line.split(": ", 2);
        all.add(new Entry(group, parts[0], parts[1], new ArrayList<>()));
      }
    }
    String own = (commandSpec().qualifiedName() + " ").replaceFirst(".*setkeeper ", "");
    return all.stream().filter(it -> (it.command() + " ").startsWith(own)).toList();
  }

  private static String catalog() {
    try (InputStream in = CommandHelp.class.getResourceAsStream("commands.txt")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
