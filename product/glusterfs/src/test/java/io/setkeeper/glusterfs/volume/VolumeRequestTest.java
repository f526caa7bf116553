package io.setkeeper.glusterfs.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VolumeRequestTest {
  @Test
  void theNameTellsThePvcAndItsSet() {
    String name = "fast_prod_data-mongo-12_0d8f0f2e-7a3f-4a52-9a3a-52f0a4c1d7e0";

    assertThat(PvcName.parse(name)).contains(new PvcName("prod", "data-mongo-12"));
    assertThat(new VolumeRequest(Optional.of(name), 1, 0, 1, List.of()).set())
        .contains("prod/data-mongo");
  }

  @ParameterizedTest
  @ValueSource(strings = {"vol_0d8f0f2e7a3f4a529a3a52f0a4c1d7e0", "a_b_c_d", "mine", "a__c_d"})
  void anotherNameTellsNothing(String name) {
    assertThat(PvcName.parse(name)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--remote-host=other", "-x", "a b", "a/b", "a.b", "../a"})
  void aNameThatGlusterWouldTakeForSomethingElseIsRefused(String name) {
    assertThatThrownBy(() -> new VolumeRequest(Optional.of(name), 1, 0, 1, List.of()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(name);
  }

  @ParameterizedTest
  @CsvSource({
    "'',0,1",
    "replicate,3,1",
    "replicate,0,1",
    "replicate,2,2",
    "replicate,5,5",
    "none,0,1"
  })
  void threeCopiesCountAsNoWish(String type, int replica, int copies) {
    assertThat(Copies.of(type, replica, 1)).isEqualTo(copies);
  }

  @Test
  void disperseIsRefusedWithAReason() {
    assertThatThrownBy(() -> Copies.of("disperse", 0, 1)).hasMessageContaining("too slow");
  }

  @ParameterizedTest
  @CsvSource({
    "client.ssl on,client.ssl,on",
    "' auth.allow  10.0.0.1 ',auth.allow,10.0.0.1",
    "group virt,group,virt"
  })
  void anOptionIsAKeyAndAValue(String text, String key, String value) {
    assertThat(VolumeOption.parse(text)).isEqualTo(new VolumeOption(key, value));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "client.ssl",
        "--remote-host=a b",
        "client.ssl --remote-host=a",
        "group ../../../etc/passwd",
        "user.setkeeper.state complete"
      })
  void anOptionThatAClassMayNotSetIsRefused(String text) {
    assertThatThrownBy(() -> VolumeOption.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(text);
  }
}
