package io.setkeeper.core.plan.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.SetState;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ConversionTest {
  private static final Optional<String> NONE = Optional.empty();
  private static final Optional<String> LACK = Optional.of("lack");
  private static final SetState HEALTHY = new SetState(Optional.empty(), Optional.empty(), NONE);

  private static Set<ConversionStep> upTo(ConversionStep last) {
    return EnumSet.range(ConversionStep.BEGIN, last);
  }

  @Test
  void noMemberRestartsUntilConfigServersAndRoutersWork() {
    Set<ConversionStep> done = upTo(ConversionStep.CREATE_PARTS);

    assertThat(new Conversion(done, LACK, LACK, NONE).next(HEALTHY))
        .isEqualTo(new Next.Wait<>(ShardPlanReason.AWAIT_PARTS.with("lack")));
    assertThat(new Conversion(done, NONE, LACK, NONE).next(HEALTHY))
        .isEqualTo(new Next.Do<>(ConversionStep.GIVE_ROLE));
  }

  @Test
  void theHoldStaysUntilEveryPodHasTheRole() {
    SetState rolling =
        new SetState(Optional.of(new SetState.RollOut(2, 3, NONE)), Optional.empty(), NONE);

    assertThat(new Conversion(upTo(ConversionStep.GIVE_ROLE), NONE, LACK, NONE).next(rolling))
        .isInstanceOf(Next.Wait.class);
  }

  @Test
  void connectionSecretsChangeOnlyWhenTheSetIsAShard() {
    assertThat(new Conversion(upTo(ConversionStep.ADMIT), NONE, LACK, NONE).next(HEALTHY))
        .isEqualTo(new Next.Wait<>(ShardPlanReason.AWAIT_ADDITION.with("lack")));
  }

  @Test
  void afterTheLastStepItOnlyWaitsForTheSecrets() {
    Set<ConversionStep> done = Set.of(ConversionStep.MOVE_USERS);

    assertThat(new Conversion(done, NONE, NONE, LACK).next(HEALTHY)).isInstanceOf(Next.Wait.class);
    assertThat(new Conversion(done, NONE, NONE, NONE).next(HEALTHY))
        .isInstanceOf(Next.Finished.class);
  }

  private static Next<ConversionEnd.Step> end(
      Optional<List<String>> ofSecondary, String... databases) {
    return new ConversionEnd(
            Map.of("db-0", Optional.of(List.of()), "db-1", ofSecondary), List.of(databases))
        .next();
  }

  @Test
  void aClientOfASecondaryKeepsFurtherShardsOut() {
    assertThat(end(Optional.of(List.of("reports", "reports"))))
        .isEqualTo(new Next.Refuse<>(ShardPlanReason.DIRECT_CLIENTS.with(List.of("reports"))));
  }

  @Test
  void aSilentMemberMayHaveClients() {
    assertThat(end(Optional.empty()))
        .isEqualTo(new Next.Refuse<>(ShardPlanReason.CLIENTS_UNKNOWN.with(List.of("db-1"))));
  }

  @Test
  void theClusterLearnsOfEveryDatabaseBeforeItGrows() {
    assertThat(end(Optional.of(List.of()), "late"))
        .isEqualTo(new Next.Do<>(ConversionEnd.Step.REGISTER_DATABASE));
    assertThat(end(Optional.of(List.of())))
        .isEqualTo(new Next.Do<>(ConversionEnd.Step.ALLOW_SHARDS));
  }
}
