package io.setkeeper.cli;

/** The values of {@code --output}. */
enum OutputFormat {
  text,
  json
}
