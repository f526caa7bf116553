package io.setkeeper.manifests.option;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The replacement of options in a running set. The tests of modernize cover the single edits. */
class OptionEditorTest {
  private static final List<List<String>> PREFER = List.of(List.of("--tlsMode", "preferTLS"));

  private static Optional<JsonNode> replaced(
      List<String> command, List<String> args, List<List<String>> added) {
    ObjectNode pod = Json.object();
    ObjectNode container =
        pod.putArray("containers").addObject().put("name", "db").put("image", "mongo:8.0");
    container.putArray("env").addObject().put("name", "MODE").put("value", "allowTLS");
    command.forEach(container.putArray("command")::add);
    args.forEach(container.putArray("args")::add);
    PodTemplate template = new PodTemplate(pod, ConfigMaps.NONE);
    return new OptionEditor(template, template.member().orElseThrow())
        .replace(flag -> flag.startsWith("--tls"), added, Set.of("--keyFile"));
  }

  private static Optional<String> script(String script, List<List<String>> added) {
    return replaced(List.of("sh", "-c"), List.of(script), added)
        .map(it -> Fields.texts(it, "args").getFirst());
  }

  @Test
  void anOptionWhoseValueBeginsTheArgsIsReplacedInItsPlace() {
    JsonNode edited =
        replaced(List.of("mongod", "--tlsMode"), List.of("allowTLS", "--replSet", "rs0"), PREFER)
            .orElseThrow();

    assertThat(Fields.texts(edited, "command")).containsExactly("mongod", "--tlsMode", "preferTLS");
    assertThat(Fields.texts(edited, "args")).containsExactly("--replSet", "rs0");
  }

  @Test
  void newOptionsFollowTheValueOfTheNamedFlag() {
    JsonNode edited =
        replaced(List.of("mongod", "--keyFile"), List.of("/key", "--replSet", "rs0"), PREFER)
            .orElseThrow();

    assertThat(Fields.texts(edited, "args"))
        .containsExactly("/key", "--tlsMode", "preferTLS", "--replSet", "rs0");
  }

  @Test
  void aScriptThatPassesItsArgumentsOnStaysAsItIs() {
    JsonNode edited =
        replaced(
                List.of("sh", "-c", "exec mongod \"$@\"", "sh"),
                List.of("--replSet", "rs0"),
                PREFER)
            .orElseThrow();

    assertThat(Fields.texts(edited, "command")).contains("exec mongod \"$@\"");
    assertThat(Fields.texts(edited, "args"))
        .containsExactly("--replSet", "rs0", "--tlsMode", "preferTLS");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "exec mongod --replSet rs0",
        "ulimit -n 64000\nexec numactl --interleave=all /usr/bin/mongod \\\n  --replSet rs0 \\\n  --bind_ip \"$POD_IP\"\n",
        "cp /secret/key /etc/mongod/key && mongod --keyFile /etc/mongod/key --replSet=rs0 2>&1"
      })
  void aScriptGetsOptionsAndIsTheSameAgainWithoutThem(String plain) {
    String edited = script(plain, PREFER).orElseThrow();

    assertThat(edited).isEqualTo(plain.replace("mongod ", "mongod --tlsMode preferTLS "));
    assertThat(script(edited, List.of())).contains(plain);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mongod --replSet rs0 & mongosh --eval 'db.hello()'; wait",
        "mongod --fork --syslog; mongod --shutdown; exec mongod --replSet rs0",
        "if [ -f /a ]; then mongod --replSet rs0 --quiet; else mongod --replSet rs0; fi",
        "if [ -f /a ]; then T='--tlsMode requireTLS'; else T=''; fi; exec mongod --replSet rs0 $T",
        "exec mongod --replSet rs0 --tlsMode $MODE",
        "exec mongod --replSet rs0 '--tlsMode=allowTLS'",
        "SET='--replSet rs0'; exec mongod $SET"
      })
  void aScriptThatMayDoMoreThanItShowsIsNotEdited(String script) {
    assertThat(script(script, PREFER)).isEmpty();
  }

  @Test
  void aScriptGetsNoWordThatWouldNeedQuotes() {
    assertThat(script("exec mongod --replSet rs0", List.of(List.of("--tlsCAFile", "/$dir/ca.crt"))))
        .isEmpty();
  }
}
