package io.setkeeper.manifests.template;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ShellScriptTest {
  private static List<String> commands(String script) {
    return ShellScript.commands(
            script, Map.of("SET", "rs0", "OPTS", "--a  --b"), List.of("x", "y z"), "OTHER"::equals)
        .stream()
        .map(words -> String.join("|", words.stream().map(ShellScript.Word::text).toList()))
        .toList();
  }

  @Test
  void quotesFoldingAndCommentsAreRead() {
    assertThat(
            commands(
                """
                # starts the member
                exec mongod --replSet "r s" \\
                  --port 27117 '--bind_ip'=0.0.0.0 # all addresses
                """))
        .containsExactly("exec|mongod|--replSet|r s|--port|27117|--bind_ip=0.0.0.0");
  }

  @Test
  void eachCommandOfAListCountsForItself() {
    assertThat(commands("chown -R a /data && mongod --x; (sleep 1 | cat) & wait"))
        .containsExactly("chown|-R|a|/data", "mongod|--x", "sleep|1", "cat", "wait");
  }

  @Test
  void redirectionsAndHereDocumentsAreNoWords() {
    assertThat(
            commands(
                """
                cat > /etc/mongod.conf <<EOF
                mongod: no command
                EOF
                mongod --config /etc/mongod.conf >> /dev/null 2>&1
                """))
        .containsExactly("cat", "mongod|--config|/etc/mongod.conf");
  }

  @Test
  void variablesArgumentsAndDefaultsAreReplaced() {
    assertThat(commands("NAME=$SET-a\nexport P=1\nmongod $NAME ${P} ${Q:-27018} $OPTS \"$@\" $2"))
        .containsExactly("mongod|rs0-a|1|27018|--a|--b|x|y z|y|z");
  }

  @Test
  void whatOnlyTheRunningScriptKnowsIsMarked() {
    List<List<ShellScript.Word>> commands =
        ShellScript.commands(
            "H=$(hostname -f)\nmongod --a $H --b `id` --c", Map.of(), List.of(), name -> false);

    assertThat(commands.getLast())
        .filteredOn(word -> !word.known())
        .extracting(ShellScript.Word::text)
        .containsExactly("$H", "`id`");
  }

  @Test
  void anUnfinishedScriptEndsQuietly() {
    assertThat(commands("mongod \"--replSet rs0")).containsExactly("mongod|--replSet rs0");
    assertThat(commands("mongod ${SET")).isNotEmpty();
    assertThat(commands("cat <<EOF\nmongod")).containsExactly("cat");
    assertThat(commands("mongod \\")).containsExactly("mongod");
  }

  @Test
  void aDefaultDoesNotCountIfTheVariableMayBeSet() {
    assertThat(commands("mongod ${NONE:-a} ${OTHER:-b}")).containsExactly("mongod|a|$OTHER");
  }

  @Test
  void aHereStringIsNoHereDocument() {
    assertThat(commands("read -r a b <<< \"$SET\"\nexec mongod --x"))
        .containsExactly("read|-r|a|b", "exec|mongod|--x");
  }
}
