package io.setkeeper.glusterfs.gluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The texts have the form of GlusterFS 10.3. */
class GlusterXmlTest {
  private static GlusterXml answer(String content) {
    return GlusterXml.parse(
            "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n<cliOutput>"
                + content
                + "</cliOutput>\n")
        .orElseThrow();
  }

  @Test
  void thePoolHasThisMachineAndTheOthers() {
    GlusterXml answer =
        answer(
            """
            <opRet>0</opRet><opErrno>0</opErrno><opErrstr/>
            <peerStatus>
              <peer><uuid>id1</uuid><hostname>10.0.0.2</hostname>
                <hostnames><hostname>10.0.0.2</hostname></hostnames>
                <connected>0</connected><state>3</state></peer>
              <peer><uuid>id0</uuid><hostname>localhost</hostname><connected>1</connected></peer>
            </peerStatus>
            """);

    assertThat(answer.refusal()).isEmpty();
    assertThat(answer.peers())
        .containsExactly(
            new Peer("id1", "10.0.0.2", false, false), new Peer("id0", "localhost", true, true));
  }

  @Test
  void aVolumeHasBricksAndOptions() {
    GlusterXml answer =
        answer(
            """
            <opRet>0</opRet><opErrno>0</opErrno><opErrstr/>
            <volInfo><volumes><volume>
              <name>a</name><id>x</id><status>1</status><statusStr>Started</statusStr>
              <bricks><brick uuid="id1">s2:/data/a<name>s2:/data/a</name><hostUuid>id1</hostUuid>
                <isArbiter>0</isArbiter></brick></bricks>
              <options><option><name>user.setkeeper.size</name><value>5</value></option></options>
            </volume><count>1</count></volumes></volInfo>
            """);

    assertThat(answer.volumes())
        .containsExactly(
            new VolumeInfo(
                "a",
                VolumeInfo.Status.STARTED,
                List.of(new Brick("id1", "s2", "/data/a")),
                Map.of("user.setkeeper.size", "5")));
  }

  @Test
  void aRefusalHasItsReasonOnOneLine() {
    assertThat(
            answer(
                    "<opRet>-1</opRet><opErrno>30800</opErrno><opErrstr>option : a.b does not"
                        + " exist\nDid you mean a.c?</opErrstr>")
                .refusal())
        .contains("option : a.b does not exist. Did you mean a.c?");
  }

  @Test
  void otherTextAndDoctypesAreNoAnswer() {
    assertThat(GlusterXml.parse("Connection failed.")).isEmpty();
    assertThat(
            GlusterXml.parse(
                "<!DOCTYPE a [<!ENTITY b SYSTEM \"file:///etc/hostname\">]><cliOutput>&b;</cliOutput>"))
        .isEmpty();
  }
}
