package io.setkeeper.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RemedyStepTest {
  @Test
  void aCommandEndsWithItsSentenceButNotWithinQuotes() {
    assertThat(
            RemedyStep.of(
                "Read its log: setkeeper logs db-0 --state '/a. b'. Then correct it\n"
                    + "Or: kubectl taint node a.b x=off:NoExecute"))
        .containsExactly(
            new RemedyStep("Read its log:", "setkeeper logs db-0 --state '/a. b'"),
            new RemedyStep("Then correct it", ""),
            new RemedyStep("Or:", "kubectl taint node a.b x=off:NoExecute"));
  }

  @Test
  void onlyARemedyWithoutACommandGetsTheSubstitute() {
    RemedyStep describe = new RemedyStep("", "kubectl describe pod/db-0");

    assertThat(
            RemedyStep.of(
                RemedyStep.withCommand("Scale it with kubectl instead", describe.command())))
        .hasSize(2)
        .endsWith(describe);
    assertThat(RemedyStep.of(RemedyStep.withCommand("setkeeper up", describe.command())))
        .containsExactly(new RemedyStep("", "setkeeper up"));
  }
}
