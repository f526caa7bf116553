import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

/**
 * A running {@code setkeeper ui}. A page's time is that until its API has the first complete
 * answer.
 */
final class Pages implements AutoCloseable {
  private final HttpClient http = HttpClient.newHttpClient();
  private final Timings timings;
  private final Process process;
  private final URI address;

  Pages(Timings timings, String... options) throws IOException {
    this.timings = timings;
    process =
        new ProcessBuilder(Timings.command("./setkeeper ui", options))
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    address = URI.create(process.inputReader().readLine());
  }

  void list() {
    time("The list of the web UI", "sets", "", "\"isReading\":false");
  }

  /**
   * @param kind {@code set} or {@code cluster}
   */
  void detail(String kind, String namespace, String name) {
    String query = "?of=%s&namespace=%s&name=%s".formatted(kind, namespace, name);
    time("The %s's page".formatted(kind), kind + query, "", "\"detail\":");
    time("Its advice", "advice" + query, "&since=1h", "\"advice\":");
  }

  void accidents(String namespace, String name) {
    String query = "?of=set&namespace=%s&name=%s".formatted(namespace, name);
    time("Its accidents", "accidents" + query, "&since=1h", "\"accidents\":");
  }

  private void time(String name, String path, String start, String end) {
    timings.add(
        name,
        () -> {
          double seconds =
              Harness.seconds(() -> {
                var _ = get(path + start);
                new Harness(20).await(name, () -> get(path).contains(end));
              });
          return new Timings.Use(seconds, NodeProcesses.peakRss(process.pid()));
        });
  }

  private String get(String path) throws Exception {
    HttpRequest request = HttpRequest.newBuilder(address.resolve("api/" + path)).build();
    HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
    if (answer.statusCode() != 200 || answer.body().contains("\"failure\":")) {
      throw new IllegalStateException(answer.body());
    }
    return answer.body();
  }

  @Override
  public void close() {
    process.destroy();
    process.onExit().join();
    http.close();
  }
}
