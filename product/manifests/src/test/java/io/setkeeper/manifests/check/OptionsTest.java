package io.setkeeper.manifests.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.modernize.Runs;
import io.setkeeper.manifests.text.ParsedFile;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The findings in the options of mongod and mongos. */
class OptionsTest {
  private static final String ARGS = "args: [--replSet, rs0]";
  private static final String SOUND =
      """
      apiVersion: v1
      kind: Service
      metadata: {name: db}
      spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: db}}
      ---
      """
          + Runs.withSidecar(
              """
              - name: sidecar
                image: setkeeper/keeper:1.0
                env: [{name: MONGO_SIDECAR_POD_LABELS, value: app=db}]
              """);

  private static List<Diagnostic> all(String text) {
    Bundle bundle = new Bundle(List.of(ParsedFile.of("db.yaml", text)), "default");
    return Checks.run(Scope.ofFiles(bundle, Optional.empty()));
  }

  private static List<String> findings(String text) {
    return all(text).stream()
        .filter(it -> it.code().label().matches(".*-option|bind-address"))
        .map(it -> String.join("", FindingText.lines(it)))
        .toList();
  }

  private static String with(String arguments) {
    return SOUND.replace(ARGS, "args: [--replSet, rs0, %s]".formatted(arguments));
  }

  private static String script(String script) {
    return SOUND.replace(ARGS, "command: [bash, -c, '%s']".formatted(script));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          '--slowms 200'                                | "--slowms …" is one argument
          '--slowms $(MS)'                              | "--slowms …" is one argument
          '--setParameter a=1'                          | "--setParameter …" is one argument
          '--logRotate=reopen --quiet'                  | "--logRotate …" is one argument
          --slowms                                      | --slowms needs a whole number
          --pidfilepath, --quiet                        | --pidfilepath needs a value
          --wiredTigerCacheSizeGB, 2G                   | needs a number, without a unit
          --quiet=true                                  | --quiet takes no value
          --quiet, 'true'                               | --quiet takes no value, and another word
          --slowms, '1', '2'                            | --slowms takes one value, and another word
          --setParameter, a                             | NAME=VALUE
          --replSet=other                               | --replSet is given twice
          --quiet, -quiet                               | --quiet is given twice
          --setParameter=a=1, --setParameter, a=2       | --setParameter a is given twice
          --configdb=c/c-0                              | which only mongos has
          --syslog, --logpath=/x                        | both --syslog and --logpath
          --transitionToAuth                            | and no --keyFile
          --tlsMode=required                            | must be one of disabled, allowTLS
          --tlsMode=requireTLS                          | needs --tlsCertificateKeyFile
          --tlsMode=disabled, --sslMode=disabled        | --sslMode excludes --tlsMode
          --enableMajorityReadConcern=x                 | must be one of true
          --wiredTigerCacheSizeGB=0.1                   | must be between 0.25 and 10000
          --logRotate=reopen                            | needs --logappend
          --setParameter=cursorTimeoutMillis=10m        | needs a whole number
          --fork                                        | exits at once with --fork
          --repair                                      | exits at once with --repair
          --transportLayer=asio                         | MongoDB 8.0 refuses it
          --bind_ip=10.0.0.1                            | does not listen on 127.0.0.1
          """)
  void anArgumentWithWhichMongodDoesNotWorkIsOneError(String arguments, String problem) {
    assertThat(findings(with(arguments)))
        .singleElement()
        .asString()
        .startsWith("ERROR")
        .contains(problem);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --slowsm=200              | Did you mean --slowms?
          --wiredTigerCacheSizeGb=1 | Did you mean --wiredTigerCacheSizeGB?
          --bind-ip-all             | Did you mean --bind_ip_all?
          --oplogMinRetention=1     | Did you mean --oplogMinRetentionHours?
          --setParameter=syncDelay=1| Did you mean syncdelay?
          --somethingNew, value     | Unless the image's mongod has it
          --priorityPort=1          | known only from MongoDB 8.3 on
          """)
  void anUnknownOptionIsAWarning(String arguments, String hint) {
    assertThat(findings(with(arguments)))
        .singleElement()
        .asString()
        .startsWith("WARNING")
        .contains(hint);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-slowms, '200', -quiet",
        "--slowms, '-1', --wiredTigerCacheSizeGB=.5",
        "-v, -v, -vvv, --verbose, vv",
        "--setParameter=notablescan=1, --setParameter, syncdelay=0.5",
        "'--verbose=$(LEVEL)'",
        "--shardsvr, --routerPort",
        "--maxConns=-1, --wiredTigerCacheSizeGB, $(GB)",
        "--tlsMode=requireTLS, --tlsCertificateKeyFile, $(PEM), --sslCAFile=/ca",
        "--clusterIpSourceAllowlist=a, --clusterIpSourceAllowlist=b",
        "--wiredTigerEngineConfigString, 'a=1, b=2', --traceExceptions",
        "--profileFilter, '{millis: {$gt: 1}}'",
        "--slowms, $(MS), $(MORE), word, --$(NAME), '--bind_ip=$(POD_IP)'",
        "'--bind_ip=localhost,10.0.0.1', --enableMajorityReadConcern"
      })
  void whatMongodAcceptsHasNoFinding(String arguments) {
    assertThat(findings(with(arguments))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "exec gosu mongod mongod --replSet rs0 --bind_ip_all --slowms 200 $MORE >log 2>&1",
        "mongod --replSet rs0 --bind_ip_all --fork --syslog; sleep infinity",
        "if test -f a; then A=\"$A --quiet\"; else A=\"$A --quiet\"; fi; mongod --replSet a --bind_ip_all $A",
        "A=\"--slowms 200\"; eval mongod --replSet a --bind_ip_all \"$A\"",
        "A=\"--slowms 200\"; mongod --replSet a --bind_ip_all $A",
        "mongod --replSet a --bind_ip_all ${A:+--slowms $A} --port $(cat port)"
      })
  void aScriptThatWorksHasNoFinding(String script) {
    assertThat(findings(script(script))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--replSet b", "\"--slowms 200\"", "--fork --syslog"})
  void aPlainScriptIsChecked(String more) {
    assertThat(findings(script("set -e; exec mongod --replSet $SET --bind_ip_all " + more)))
        .singleElement()
        .asString()
        .contains("[invalid-option]", "the script in its command");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {net: {ipv6: yes}}                       | ERROR   | net.ipv6 must be true or false
          {net: {bindIp: [localhost, b]}}          | ERROR   | takes a single value
          security:                                | ERROR   | is a section, and has no entries
          {net: {ssl: {CAFile: /ca}}}              | ERROR   | needs a --tlsMode
          {systemLog: {path: /log}}                | ERROR   | needs file as systemLog.destination
          {setParameter: {}, setParameter: {}}     | ERROR   | line 1 of /conf/mongod.conf
          quiet = maybe                            | ERROR   | quiet must be true or false
          {storage: {dbpath: /data/db}}            | WARNING | Did you mean storage.dbPath?
          {storage: {wiredTiger: {cacheSizeGB: 1}}}| WARNING | engineConfig.cacheSizeGB?
          """)
  void aMistakeInTheConfigFileIsOneFinding(String file, String severity, String problem) {
    assertThat(findings(Runs.withConfigFile(SOUND, file)))
        .singleElement()
        .asString()
        .startsWith(severity)
        .contains(problem);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "command: [/scripts/entry.sh, mongod, --bind_ip_all, --replSet, rs0, --tlsMode=requireTLS]",
        "command: [sh, -c, 'exec mongod --bind_ip_all --replSet rs0 \"$@\"', --, '--tlsMode=$(MODE)']"
      })
  void whatAScriptMayCompleteIsNoError(String command) {
    assertThat(findings(SOUND.replace(ARGS, command))).noneMatch(it -> it.startsWith("ERROR"));
  }

  @Test
  void anEngineThatAnOldVersionHasIsNotCalledWrong() {
    assertThat(findings(with("--storageEngine=mmapv1").replace("mongo:8.0", "mongo:4.0")))
        .noneMatch(it -> it.contains("must be"));
  }

  @Test
  void anUnknownParameterHidesNoConflict() {
    assertThat(findings(with("--setParameter=ofANewerPatch=1, --tlsMode=requireTLS")))
        .anyMatch(it -> it.startsWith("ERROR") && it.contains("needs --tlsCertificateKeyFile"));
  }

  @Test
  void theCommandLineCompletesAndOverridesTheConfigFile() {
    String text = with("--tlsMode=requireTLS, --tlsCAFile=/ca");

    assertThat(
            findings(Runs.withConfigFile(text, "net: {tls: {mode: x, certificateKeyFile: /pem}}")))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "--noobjcheck, objcheck = true, --noobjcheck excludes objcheck",
    "--objcheck, noobjcheck = false, noobjcheck excludes --objcheck",
    "--syslog, 'systemLog: {destination: file, path: /log}', --syslog excludes systemLog.path"
  })
  void theConfigFileCanExcludeAnOption(String argument, String file, String problem) {
    assertThat(findings(Runs.withConfigFile(with(argument), file)))
        .singleElement()
        .asString()
        .startsWith("ERROR")
        .contains(problem);
  }

  @ParameterizedTest
  @ValueSource(strings = {"mongo:6.0", "mongo:latest", "percona/percona-server-mongodb:8.0"})
  void aValueIsOnlyDoubtedForAServerThatWasNotCompared(String image) {
    assertThat(findings(with("--tlsMode=required").replace("mongo:8.0", image)))
        .singleElement()
        .asString()
        .startsWith("WARNING")
        .contains("may not start");
  }

  @Test
  void aWholeCommandInOneItemIsAnError() {
    assertThat(findings(SOUND.replace(ARGS, "command: ['mongod --replSet rs0']")))
        .singleElement()
        .asString()
        .contains("are one item");
  }

  @Test
  void anOptionWithOneDashCounts() {
    assertThat(all(SOUND.replace("--replSet", "-replSet"))).isEmpty();
  }

  @Test
  void otherEditionsHaveMoreOptions() {
    String text = with("--relaxPermChecks, --slowsm=1");

    assertThat(findings(text.replace("mongo:8.0", "percona/percona-server-mongodb:8.0")))
        .singleElement()
        .asString()
        .contains("--slowsm");
  }

  @Test
  void anOptionIsRemovedOnlyForTheVersionsThatRefuseIt() {
    String text = with("--moveParanoia, --enableMajorityReadConcern");

    assertThat(findings(text.replace("mongo:8.0", "mongo:7.0"))).isEmpty();
    assertThat(findings(text)).hasSize(1);
    assertThat(findings(text.replace("mongo:8.0", "mongo:8.3"))).hasSize(2);
  }

  @Test
  void noFindingShowsAValue() {
    assertThat(
            findings(
                with(
                    "'--tlsClusterPassword hunter2', --quiet, hunter2, --slowms=hunter2, -nope=hunter2")))
        .hasSize(4)
        .noneMatch(it -> it.contains("hunter2"));
  }

  @Test
  void routersAreCheckedToo() {
    String routers =
        SOUND
            .replace(
                "metadata: {name: db}", "metadata: {name: db, labels: {setkeeper.io/cluster: db}}")
            .replace(ARGS, "command: [mongos, --configdb=c/c-0, --bind_ip_all, --oplogSize=1]");

    assertThat(findings(routers))
        .singleElement()
        .asString()
        .contains("mongos does not start with --oplogSize, which only mongod has");
  }
}
