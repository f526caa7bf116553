package io.setkeeper.keeper.users;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.users.UserStatus;
import io.setkeeper.core.users.UsersView;
import io.setkeeper.kubernetes.UserReport;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The writer of the users' state on the pod. It also warns once of each problem. */
public final class UserReporter implements Consumer<UserReport> {
  private static final Logger log = LoggerFactory.getLogger(UserReporter.class);

  private final Function<UserReport, Outcome> publish;
  private final Consumer<String> warn;
  private Optional<UserReport> published = Optional.empty();
  private final Set<String> warned = new HashSet<>();

  /**
   * @param warn records an Event
   */
  public UserReporter(Function<UserReport, Outcome> publish, Consumer<String> warn) {
    this.publish = publish;
    this.warn = warn;
  }

  @Override
  public void accept(UserReport report) {
    if (published.equals(Optional.of(report))) {
      return;
    }
    List<UserStatus> all = UserStatus.of(report.view());
    Stream<String> warnings =
        report.view() instanceof UsersView.Known known
            ? known.declared().stream().flatMap(it -> it.warning().stream())
            : Stream.empty();
    List<String> problems =
        Stream.concat(
                all.stream()
                    .filter(it -> it.state() == UserStatus.State.PROBLEM)
                    .map(UserStatus::text),
                warnings)
            .toList();
    if (all.stream().noneMatch(it -> it.state() == UserStatus.State.PENDING)) {
      warned.retainAll(problems);
    }
    for (String problem : problems) {
      if (warned.add(problem)) {
        log.warn("Declared users: {}", problem);
        warn.accept(problem);
      }
    }
    try {
      published = Optional.of(report).filter(it -> publish.apply(it) instanceof Outcome.Done);
    } catch (RuntimeException e) {
      published = Optional.empty();
      log.warn("Can't write the users' state on this pod: {}", e.toString());
    }
  }
}
