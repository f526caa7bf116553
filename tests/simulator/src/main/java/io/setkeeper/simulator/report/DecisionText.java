package io.setkeeper.simulator.report;

/**
 * The parts of a decision's text.
 *
 * @param kind Act, Wait, ReadAgain, Refuse or Converged
 * @param what the action, or what the sidecar waits for
 * @param because the reason, with the rule and the quorum; empty if there is none
 */
record DecisionText(String kind, String what, String because) {

  static DecisionText of(Moment moment) {
    String text = moment.event().text();
    int colon = Math.max(0, text.indexOf(": "));
    String rest = colon == 0 ? text : text.substring(colon + 2);
    int line = rest.indexOf('\n');
    return new DecisionText(
        text.substring(0, colon),
        line < 0 ? rest : rest.substring(0, line),
        line < 0 ? "" : rest.substring(line + 1).strip());
  }
}
