package io.setkeeper.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The chart's check of the arguments of mongod and mongos. */
class ArgumentsTest {
  /** The notes for arguments that are separated by semicolons, and for other values. */
  private static String notes(String list, String arguments, String... more) {
    List<String> values = new ArrayList<>(List.of(more));
    String[] items = arguments.split(";", -1);
    for (int i = 0; i < items.length; i++) {
      values.add("%s.args[%d]=%s".formatted(list, i, items[i]));
    }
    return Chart.notes(values.toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --slowms 200                        | replicas=3             | "--slowms …" is one argument
          --setParameter a=1                  | replicas=3             | "--setParameter …" is one argument
          --logRotate=reopen --quiet          | replicas=3             | "--logRotate …" is one argument
          --pidfilepath;--quiet               | replicas=3             | --pidfilepath needs a value
          --wiredTigerCacheSizeGB;2G          | replicas=3             | needs a number, without a unit
          --quiet=true                        | replicas=3             | --quiet takes no value
          --quiet;yes                         | replicas=3             | The word after --quiet is no option
          --quiet;-quiet                      | replicas=3             | --quiet is given twice
          --setParameter=a=1;--setParameter=a=2 | replicas=3           | --setParameter a is given twice
          --replSet=other                     | replicas=3             | The value replicaSet names the set
          --tlsMode=allowTLS                  | tls.secret=a           | --tlsMode is given twice
          --port=27018                        | replicas=3             | use port 27017
          --shardsvr                          | replicas=3             | Add --port=27017
          --dbpath=/data/dbs                  | replicas=3             | not on the volume
          --fork                              | replicas=3             | exits at once
          --noauth                            | auth.secret=a          | refused together with --keyFile
          --auth                              | replicas=3             | needs a key file
          --journal                           | mongod.image=mongo:7   | MongoDB 6.1 and later refuse --journal
          --storageEngine;mmapv1              | replicas=3             | refuse --storageEngine=mmapv1
          --directoryperdb                    | backup.secret=a        | Backups can't open
          --wiredTigerDirectoryForIndexes     | backup.secret=a        | Backups can't open
          --port=27017                        | sharding.shards=1      | The port is always 27017
          """)
  void argumentsWithWhichMongodWouldNotWorkAreRefused(
      String arguments, String value, String problem) {
    assertThatThrownBy(() -> notes("mongod", arguments, value))
        .hasMessageContainingAll("mongod.args", problem);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          -slowms=200;-v;-v;--verbose;vv;--traceExceptions  | replicas=3
          --slowms;$(MS);$(MORE);word;--$(NAME)             | replicas=3
          --syncdelay;-1.5;--setParameter;a=1;--setParameter=b=2 | replicas=3
          --port=27017;--shardsvr;--dbpath=/data/db         | replicas=3
          --directoryperdb;-f;/etc/mongod.conf              | replicas=3
          --auth;--transitionToAuth                         | auth.secret=a
          --journal                                         | mongod.image=mongo:6.0.16
          --relaxPermChecks                                 | mongod.image=percona/percona-server-mongodb:8.0
          --oplogSize=9;--tlsLogVersions=TLS1_2             | sharding.shards=2
          """)
  void argumentsThatWorkGetNoWarning(String arguments, String value) {
    assertThat(notes("mongod", arguments, value))
        .doesNotContain("Warning: mongo", "Warning: Mongo", "Warning: --");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --slowsm=200              | replicas=3             | Did you mean --slowms?
          --bind-ip-all             | replicas=3             | Did you mean --bind_ip_all?
          --oplogMinRetention=1     | replicas=3             | Did you mean --oplogMinRetentionHours?
          --somethingNew;value      | sharding.shards=2      | "--somethingNew" in mongod.args is not known.
          --priorityPort=1          | mongod.image=mongo:8.0 | known only from MongoDB 8.3 on
          --journal                 | mongod.image=own/db:1  | MongoDB 6.1 and later refuse --journal
          --bind_ip=localhost       | replicas=3             | has no effect
          """)
  void aDoubtfulOptionGetsOneWarning(String arguments, String value, String warning) {
    assertThat(notes("mongod", arguments, value)).containsOnlyOnce(warning);
  }

  @Test
  void theArgumentsOfRoutersAndConfigServersAreCheckedToo() {
    assertThatThrownBy(() -> notes("sharding.routers", "--oplogSize=9", "sharding.shards=1"))
        .hasMessageContainingAll("sharding.routers.args", "Only mongod has --oplogSize");
    assertThatThrownBy(() -> notes("sharding.configServers", "--slowms 9", "sharding.shards=1"))
        .hasMessageContainingAll("sharding.configServers.args", "is one argument");
  }
}
