package io.setkeeper.glusterfs.provisioner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.glusterfs.provisioner.ClassParameters.GidRange;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClassParametersTest {
  private static final String URL = "http://10.0.0.5:8080/";

  @Test
  void allParametersOfTheFormerPluginAreRead() throws VolumeFailure {
    assertThat(
            ClassParameters.parse(
                Map.of(
                    "restURL", URL,
                    "restUser", "admin",
                    "restUserKey", "secret",
                    "clusterId", "a,b",
                    "volumeType", "disperse:4:2",
                    "gidMin", "3000",
                    "gidMax", "4000",
                    "volumeOptions", "network.ping-timeout 10, client.ssl on",
                    "volumeNamePrefix", "dept",
                    "snapFactor", "1.5")))
        .isEqualTo(
            new ClassParameters(
                URI.create("http://10.0.0.5:8080"),
                new ServiceAuth.Key("admin", "secret"),
                List.of("a", "b"),
                new Durability.Disperse(4, 2),
                new GidRange(3000, 4000),
                List.of("network.ping-timeout 10", "client.ssl on"),
                "dept",
                1.5));
  }

  @Test
  void aSecretWinsOverAKeyInTheClass() throws VolumeFailure {
    assertThat(
            ClassParameters.parse(
                    Map.of(
                        "resturl", URL,
                        "restuser", "admin",
                        "restuserkey", "old",
                        "secretNamespace", "storage",
                        "secretName", "heketi"))
                .credentials())
        .isEqualTo(new ServiceAuth.InSecret("admin", "storage", "heketi"));
  }

  @Test
  void aKeyIsNotPrinted() {
    assertThat(new ServiceAuth.Key("admin", "secret").toString()).doesNotContain("secret");
  }

  @ParameterizedTest
  @CsvSource({
    "resturl, ftp://10.0.0.5, resturl",
    "resturl, '', resturl",
    "resturl, 10.0.0.5:8080, resturl",
    "volumetype, replicate:many, replicate:COPIES",
    "volumetype, disperse:4, disperse:DATA:REDUNDANCY",
    "volumetype, stripe, or none",
    "gidmin, 1999, gidMin must be",
    "gidmax, 2147483648, gidMax must be",
    "gidmax, x, gidMax must be",
    "volumenameprefix, a_b, volumenameprefix",
    "snapfactor, 0.5, snapfactor",
    "snapfactor, NaN, snapfactor",
    "secretname, heketi, set both or none",
    "resturi, http://10.0.0.5, resturi is unknown",
  })
  void aMistakeIsNamed(String parameter, String value, String message) {
    Map<String, String> parameters = new HashMap<>(Map.of("resturl", URL));
    parameters.put(parameter, value);
    assertThatThrownBy(() -> ClassParameters.parse(parameters))
        .isInstanceOf(VolumeFailure.class)
        .hasMessageContaining(message);
  }
}
