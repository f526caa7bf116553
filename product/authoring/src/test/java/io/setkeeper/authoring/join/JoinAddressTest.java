package io.setkeeper.authoring.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.remote.CommandException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JoinAddressTest {
  @ParameterizedTest
  @CsvSource({
    "sts/old, here/statefulset/old",
    "there/StatefulSet.apps/old, there/statefulset/old",
    "deploy/deploy/deploy, deploy/deployment/deploy",
    "'mongodb://root:secret@a,[::1]:5/?tls=true', 'a:27017,[::1]:5'"
  })
  void anAddressIsPrintedWithoutItsPassword(String given, String printed) {
    assertThat(JoinAddress.parse(given, "here")).hasToString(printed);
  }

  @Test
  void aConnectionStringIsDecoded() {
    JoinAddress.Uri uri =
        (JoinAddress.Uri)
            JoinAddress.parse("mongodb://root:a+b%2F@a/shop?authSource=admin", "here");

    assertThat(uri.password()).contains("a+b/");
    assertThat(uri.option("authSource")).contains("admin");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "old",
        "pod/old",
        "mongodb://",
        "mongodb://a:hunter2",
        "mongodb://root:hunter2%@a",
        "mongodb://root:1?hunter2@a",
        "mongodb://root:1/hunter2@a"
      })
  void aMalformedAddressIsRefusedWithoutBeingRepeated(String given) {
    assertThatThrownBy(() -> JoinAddress.parse(given, "here"))
        .isInstanceOf(CommandException.class)
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void atlasIsRecognizedByItsDomain() {
    JoinAddress.Uri uri =
        (JoinAddress.Uri) JoinAddress.parse("mongodb+srv://example.mongodb.net", "here");

    assertThat(SourceKinds.ofAddress(uri).orElseThrow().cause())
        .contains("Atlas", "replSetReconfig");
  }
}
