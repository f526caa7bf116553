package io.setkeeper.remote.connect;

import java.io.PrintWriter;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The reporter of changes to the proxies, as text for people and as JSON for programs. */
public final class ConnectReporter {
  private final PrintWriter words;
  private final Optional<PrintWriter> json;
  private final boolean stays;
  private boolean ready;
  private ProxiesSnapshot now = ProxiesSnapshot.BLANK;
  private Optional<JsonNode> last = Optional.empty();

  /**
   * Creates a reporter. It prints nothing yet.
   *
   * @param words the writer for text
   * @param json the writer for JSON: one object per line
   * @param stays whether {@code connect} runs until Ctrl-C
   */
  public ConnectReporter(PrintWriter words, Optional<PrintWriter> json, boolean stays) {
    this.words = words;
    this.json = json;
    this.stays = stays;
  }

  void report(ProxiesSnapshot view) {
    ConnectText.between(now, view).forEach(words::println);
    words.flush();
    now = view;
    if (ready) {
      printJson();
    }
  }

  /** Reports that the proxies are open. */
  public void ready() {
    ready = true;
    if (json.isEmpty() && stays) {
      now.uri().ifPresent(words::println);
      words.println("Ctrl-C closes the proxies.");
      words.flush();
    }
    printJson();
  }

  private void printJson() {
    json.filter(_ -> now.uri().isPresent())
        .ifPresent(
            out -> {
              Optional<JsonNode> line = Optional.of(ConnectJson.of(now));
              if (!line.equals(last)) {
                out.println(line.get());
                out.flush();
                last = line;
              }
            });
  }
}
