package io.setkeeper.manifests.template;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** What the reader of a pod template knows about its mongod, however it is started. */
class PodTemplateTest {
  private static JsonNode yaml(String text) {
    return YAMLMapper.shared().readTree(text);
  }

  private static Optional<MongodSpec> member(String image, String command, String more) {
    String pod =
        """
        containers:
        - name: db
          image: %s
          %s
        %s
        """
            .formatted(image, command, more);
    return new PodTemplate(yaml(pod), ConfigMaps.NONE).member();
  }

  private static MongodSpec member(String command) {
    return member("mongo:7.0", command, "").orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "command: [mongod, --replSet, rs0, --port, '27117']",
        "command: [/usr/bin/mongod, --replSet=rs0, --port=27117]",
        "command: [mongod]\n  args: [--replSet, rs0, --port, '27117']",
        "args: [--replSet, rs0, --port, '27117']",
        "args: [mongod, --replSet, rs0, --port, '27117']",
        "command: [numactl, --interleave=all, mongod, --replSet, rs0, --port, '27117']",
        "command: [docker-entrypoint.sh]\n  args: [mongod, --replSet, rs0, --port, '27117']",
        "command: [/entry.sh]\n  args: [--replSet, rs0, --port, '27117']",
        "command: [sh, -c, exec mongod --replSet rs0 --port 27117]",
        "command: [/bin/bash, -ec]\n  args: ['exec gosu mongodb mongod --replSet \"rs0\" --port=27117']",
        "command: [sh, -c, 'exec mongod \"$@\"', sh, --replSet, rs0, --port, '27117']",
        "command: [bash, -c, 'mongod --fork --port 1; mongod --shutdown; mongod --replSet rs0 --port 27117']",
        "command: [bash, -euo, pipefail, -c, 'exec mongod --replSet rs0 --port 27117']",
        "command: [sh, -c, 'mongod --replSet rs0 --port 27117 & while pgrep mongod; do sleep 5; done']",
        "command: [sh, -c, 'if [ \"$1\" = mongod ]; then x; fi; exec mongod --replSet rs0 --port 27117']",
        "command: [sh, -c, \"bash -c 'mongod --replSet rs0 --port 27117'\"]",
        "command: [mongod, --replSet, $(RS), --port, $(PORT)]\n  env: [{name: RS, value: rs0}, {name: PORT, value: '27117'}]",
        "command: [sh, -c, 'mongod --replSet $RS --port ${PORT}']\n  env: [{name: RS, value: rs0}, {name: PORT, value: '27117'}]",
      })
  void theSetsNameAndThePortAreFound(String command) {
    assertThat(member(command).setName()).contains("rs0");
    assertThat(member(command).port()).isEqualTo(27117);
  }

  @ParameterizedTest
  @CsvSource({"--shardsvr,27018", "--configsvr,27019", "--quiet,27017"})
  void theDefaultPortFollowsTheRole(String flag, int port) {
    assertThat(member("args: [--replSet, rs0, %s]".formatted(flag)).port()).isEqualTo(port);
  }

  @Test
  void aNameThatOnlyTheRunningPodKnowsIsUnknown() {
    MongodSpec member =
        member(
            "command: [mongod, --replSet, $(RS)]\n"
                + "  env: [{name: RS, valueFrom: {secretKeyRef: {name: a, key: b}}}]");
    assertThat(member.setName()).isEmpty();
    assertThat(member.mayBeMember()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "command: [mongodump, --out, /backup]",
        "command: [sh, -c, 'while true; do mongodump; sleep 86400; done']",
        "args: [mongod]",
        ""
      })
  void aContainerOfMongodbsImageIsNotAlwaysAMember(String command) {
    assertThat(member("mongo:7.0", command, "")).isEmpty();
  }

  @Test
  void anImageOfOnesOwnIsRecognizedByItsArguments() {
    assertThat(member("registry.example.org/our-db:3", "args: [--replSet, rs0]", "")).isPresent();
    assertThat(member("registry.example.org/our-db:3", "args: [--port, '1']", "")).isEmpty();
  }

  private static final String CONFIG =
      """
      replication: {replSetName: rs0}
      net: {port: 27117, bindIp: 127.0.0.1}
      security: {keyFile: /etc/key, authorization: enabled}
      storage:
        journal:
          enabled: true
      setParameter: {failIndexKeyTooLong: false}
      """;

  private static MongodSpec configured(String volume, String path, String config) {
    JsonNode pod =
        yaml(
            """
            initContainers:
            - {name: copy, volumeMounts: [{name: source, mountPath: /from}]}
            containers:
            - name: db
              image: mongo:7.0
              command: [mongod, -f, %s]
              volumeMounts: [{name: conf, mountPath: /etc/mongo}]
            - {name: side, image: cvallance/mongo-k8s-sidecar}
            volumes:
            - {name: source, configMap: {name: db-conf}}
            - {name: conf, %s}
            """
                .formatted(path, volume));
    Map<String, JsonNode> maps = Map.of("db-conf", yaml("data: {}"));
    maps.forEach((name, map) ->
        ((tools.jackson.databind.node.ObjectNode) map.path("data")).put("mongod.conf", config));
    return new PodTemplate(pod, name -> Optional.ofNullable(maps.get(name))).member().orElseThrow();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "configMap: {name: db-conf} | /etc/mongo/mongod.conf",
        "configMap: {name: db-conf, items: [{key: mongod.conf, path: a/b.conf}]} | /etc/mongo/a/b.conf",
        "projected: {sources: [{configMap: {name: db-conf}}]} | /etc/mongo/mongod.conf",
        "emptyDir: {} | /etc/mongo/mongod.conf"
      })
  void theConfigFileOfAConfigMapIsRead(String volume, String path) {
    MongodSpec member = configured(volume, path, CONFIG);

    assertThat(member.gaps()).isEmpty();
    assertThat(member.setName()).contains("rs0");
    assertThat(member.port()).isEqualTo(27117);
    assertThat(member.requiresAuth()).isTrue();
    assertThat(member.listensForOthers()).isFalse();
    assertThat(member.value("--setParameter")).contains("failIndexKeyTooLong=false");
    assertThat(member.option("--journal").orElseThrow().origin())
        .isInstanceOf(Origin.ConfigFile.class);
  }

  @Test
  void aConfigFileFromBeforeYamlIsRead() {
    MongodSpec member =
        configured(
            "configMap: {name: db-conf}",
            "/etc/mongo/mongod.conf",
            "# old\nreplSet = rs0\nport=27117\nauth = false\nbind_ip = 0.0.0.0\n");
    assertThat(member.setName()).contains("rs0");
    assertThat(member.port()).isEqualTo(27117);
    assertThat(member.requiresAuth()).isFalse();
  }

  @Test
  void aConfigFileThatNobodyShowsIsAGap() {
    MongodSpec member = configured("secret: {secretName: conf}", "/etc/mongo/mongod.conf", CONFIG);
    assertThat(member.gaps()).singleElement().asString().contains("/etc/mongo/mongod.conf");
    assertThat(member.mayBeMember()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "command: [mongod, --replSet, rs0] | false",
        "args: [--replSet, rs0] | true",
        "command: [mongod, --replSet, rs0, --bind_ip, 'localhost,127.0.0.1'] | false",
        "command: [mongod, --replSet, rs0, --bind_ip, 'localhost,db-0'] | true",
        "command: [mongod, --replSet, rs0, --bind_ip_all] | true"
      })
  void onlyTheOfficialEntryPointMakesMongodListenForOthers(String command, boolean expected) {
    assertThat(member(command).listensForOthers()).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "command: [sh, -c, 'exec mongod $MONGO_OPTS']",
        "command: [bash, -c, 'a=(--replSet rs0); exec mongod \"${a[@]}\"']"
      })
  void argumentsThatOnlyTheRunningPodKnowsAreAGap(String command) {
    String sidecar = "- {name: side, image: cvallance/mongo-k8s-sidecar}";
    MongodSpec member = member("mongo:7.0", command, sidecar).orElseThrow();
    assertThat(member.gaps()).singleElement().asString().contains("known only at run time");
    assertThat(member.listensForOthers()).isTrue();
  }

  @Test
  void aVariableMadeOfAnUnknownOneIsUnknown() {
    MongodSpec member =
        member(
            "command: [mongod, --replSet, $(RS)]\n"
                + "  env: [{name: NS, valueFrom: {fieldRef: {fieldPath: a}}},"
                + " {name: RS, value: rs-$(NS)}]");
    assertThat(member.setName()).isEmpty();
  }

  @Test
  void aMongodWithTheSidecarsVariablesIsNoSidecar() {
    MongodSpec member =
        member(
            "args: [--replSet, rs0]\n"
                + "  env: [{name: MONGO_SIDECAR_POD_LABELS, value: app=db}]");
    assertThat(member.container().isSidecar()).isFalse();
  }
}
