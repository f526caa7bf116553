package io.setkeeper.observe;

import io.setkeeper.core.state.Mongod;
import io.setkeeper.kubernetes.exit.MongodTermination;
import java.util.HashMap;
import java.util.Map;

/** The reasons why mongods have ended, in place of "connection refused". Pure. */
public final class ExitedMongods {
  private ExitedMongods() {}

  /**
   * The answers, with the reason for each missing one that is known. A mongod that runs again and
   * still refuses connections has not got over its end yet.
   *
   * @param ends the mongods' last failures, by pod name
   */
  public static Map<String, Mongod> explained(
      Map<String, Mongod> answers, Map<String, MongodTermination> ends) {
    Map<String, Mongod> all = new HashMap<>(answers);
    ends.forEach((pod, end) -> all.computeIfPresent(pod, (_, answer) -> explained(answer, end)));
    return all;
  }

  private static Mongod explained(Mongod answer, MongodTermination end) {
    return answer instanceof Mongod.Unknown unknown && (unknown.refused() || !end.isRestarted())
        ? new Mongod.Unknown(words(end), unknown.refused())
        : answer;
  }

  /** Why a mongod does not answer. */
  public static String words(MongodTermination end) {
    return "it exited " + end.how();
  }
}
