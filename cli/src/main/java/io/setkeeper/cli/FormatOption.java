package io.setkeeper.cli;

import picocli.CommandLine.Option;

/** The option of the verbs that print text or JSON. */
final class FormatOption {
  @Option(
      names = {"-o", "--output"},
      paramLabel = "text|json",
      description = "The output format.")
  private OutputFormat format = OutputFormat.text;

  boolean isJson() {
    return format == OutputFormat.json;
  }
}
