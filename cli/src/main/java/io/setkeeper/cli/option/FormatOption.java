package io.setkeeper.cli.option;

import picocli.CommandLine.Option;

/** The option of the commands that print text or JSON. */
public final class FormatOption {
  @Option(
      names = {"-o", "--output"},
      paramLabel = "text|json",
      description = "The output format.")
  private OutputFormat format = OutputFormat.text;

  public boolean isJson() {
    return format == OutputFormat.json;
  }

  /** The values of {@code --output}. */
  enum OutputFormat {
    text,
    json
  }
}
