package io.setkeeper.status.external;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.ExternalAccess;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.mongodb.RouteProbe;
import io.setkeeper.remote.cluster.MongoSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouteProblemsTest {
  private static final MongoSet SET =
      new MongoSet(
          "shop", "db", "rs0", 2, 0, "db", "cluster.local", "mongo", 27017, true, true, List.of());

  /** The addresses for a user who can't read any member. */
  private static List<OutsideAddress> addresses(String horizon) {
    AnnotationSpec annotations =
        AnnotationSpec.NONE.withExternal(
            Optional.of(ExternalAccess.parse("a=a{ordinal}.org;b=db.org:{30000+ordinal}")));
    Snapshot snapshot =
        new Snapshot(
            "db-0",
            new StatefulSetView.Known("shop", "db", 2, 0, false, true, annotations),
            List.of(),
            List.of(),
            new PersistedState.None(),
            new LeaseView.Free(),
            Map.of());
    return OutsideAddress.all(SET, snapshot, Optional.of(horizon));
  }

  @ParameterizedTest
  @CsvSource({
    "db.org:30000, ok",
    "db.org:30001, it leads to db-1",
    "db-1.db.shop.svc.cluster.local:27017, it leads to db-1",
    "db-0.db.shop.svc.cluster.local:27017, the member reports its internal address",
    "other:1, it leads to other:1 of the set rs0",
    "'', the mongod at this address is not a member"
  })
  void theAnswerShowsWhereAnAddressLeads(String me, String cause) {
    List<OutsideAddress> all = addresses("b");
    RouteProbe.Result result = new RouteProbe.Result(RouteProbe.Stage.ANSWERED, me, "rs0");
    assertThat(
            RouteProblems.of(SET, all.getFirst(), result, all, "")
                .map(Diagnostic::cause)
                .orElse("ok"))
        .startsWith(cause);
  }

  @Test
  void anUnknownHorizonIsRefusedWithTheKnownOnes() {
    assertThatThrownBy(() -> addresses("c")).hasMessageContaining("a, b");
  }

  @ParameterizedTest
  @CsvSource({
    "true, ROUTER, ok",
    "true, ANSWERED, it leads to a mongod instead of a router",
    "false, ROUTER, it leads to a router"
  })
  void onlyTheAddressOfARouterMayLeadToARouter(
      boolean isRouter, RouteProbe.Stage stage, String cause) {
    OutsideAddress own = new OutsideAddress("db-0", HostPort.parse("db.org:30000"), isRouter);

    assertThat(
            RouteProblems.of(SET, own, new RouteProbe.Result(stage, "", ""), List.of(own), "")
                .map(Diagnostic::cause)
                .orElse("ok"))
        .isEqualTo(cause);
  }
}
