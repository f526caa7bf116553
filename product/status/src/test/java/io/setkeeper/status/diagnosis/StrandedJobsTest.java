package io.setkeeper.status.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.status.SetStatus;
import io.setkeeper.status.problem.DirectoryTarget;
import io.setkeeper.status.problem.RemedyCommands;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class StrandedJobsTest {
  private static final String TEST = "'labels': {'setkeeper.io/restore-test-of': 'db'}";
  private static final String ON_NODE = "'nodeName': 'a'";
  private static final String UNREPORTED =
      """
      'phase': 'Running', 'conditions': [{'type': 'ContainersReady', 'status': 'True'},
        {'type': 'Ready', 'status': 'False', 'lastTransitionTime': '2026-12-17T13:59:00Z'}]
      """;

  private static List<Diagnostic> problems(String metadata, String spec, String status) {
    String pod =
        "{'metadata': {'name': 'run', %s}, 'spec': {%s}, 'status': {%s}}"
            .formatted(metadata, spec, status);
    Subject db =
        new Subject("statefulset", "db", new RemedyCommands(new DirectoryTarget(), "shop"));
    return new StrandedJobs(db, Instant.parse("2026-12-17T14:00:00Z"))
        .among(List.of(Json.parse(pod.replace('\'', '"'))))
        .toList();
  }

  @Test
  void aPodOnADeadNodeMakesTheSetUnhealthy() {
    List<Diagnostic> found =
        problems(TEST, ON_NODE + ", 'terminationGracePeriodSeconds': 0", UNREPORTED);
    SetStatus whole = SetStatus.unknown("db").withWhole(true);

    assertThat(found.getFirst().remedy()).contains("evicted", "delete pod run --force");
    assertThat(whole.healthy()).isTrue();
    assertThat(whole.withProblems(found).healthy()).isFalse();
    assertThat(whole.withProblems(found).obstacle()).contains("pod/run", "no restore test runs");
  }

  @Test
  void aPodOfAnOlderManifestThatNeverTerminatesNeedsAPerson() {
    String deleted = "'labels': {'setkeeper.io/maintenance-of': 'db'}, 'deletionTimestamp': '%s'";
    String pending = "'phase': 'Pending'";

    assertThat(problems(deleted.formatted("2026-12-17T13:59:00Z"), ON_NODE, pending)).isEmpty();
    assertThat(problems(deleted.formatted("2026-12-17T13:00:00Z"), ON_NODE, pending))
        .singleElement()
        .satisfies(it -> assertThat(it.remedy()).contains("modernize", "delete pod run --force"));
  }

  @Test
  void aVolumeThatNoNodeReachesIsToBeReplaced() {
    String unschedulable =
        """
        'phase': 'Pending', 'conditions': [{'type': 'PodScheduled', 'status': 'False',
          'lastTransitionTime': '2026-12-17T13:00:00Z',
          'message': '0/3 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/unreachable: }, 2 node(s) had volume node affinity conflict.'}]
        """;

    assertThat(problems(TEST, "", unschedulable).getFirst().remedy())
        .contains("delete jobs,pvc -l setkeeper.io/restore-test-of=db");
  }

  @Test
  void aWorkingPodAndThatOfAnotherSetAreNoProblem() {
    assertThat(problems(TEST, ON_NODE, "'phase': 'Running'")).isEmpty();
    assertThat(problems(TEST.replace("db", "other"), ON_NODE, UNREPORTED)).isEmpty();
  }
}
