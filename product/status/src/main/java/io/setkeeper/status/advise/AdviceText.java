package io.setkeeper.status.advise;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.status.advise.query.QueryShape;
import io.setkeeper.system.Columns;
import io.setkeeper.system.DurationText;
import java.time.Duration;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The advice for a terminal: what matters most, in about one screen. Pure. */
public final class AdviceText {
  private static final int FINDINGS = 5;
  private static final int OPERATIONS = 5;

  private AdviceText() {}

  /** The lines, without line ends. */
  public static List<String> lines(Advice advice, ZoneId zone) {
    List<String> lines = new ArrayList<>();
    lines.add(verdict(advice));
    DateTimeFormatter time =
        DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss z", Locale.ROOT).withZone(zone);
    lines.add(
        "The logs cover the last %s, since %s."
            .formatted(
                DurationText.rounded(advice.period().length()),
                time.format(advice.period().from())));
    List<Advice.Finding> findings = advice.findings();
    for (int i = 0; i < Math.min(FINDINGS, findings.size()); i++) {
      Diagnostic it = findings.get(i).diagnostic();
      List<String> commands = findings.get(i).commands();
      lines.add("");
      lines.add("%d. %s: %s.".formatted(i + 1, it.code().label(), it.cause()));
      lines.add("   " + it.remedy() + ".");
      commands.forEach(command -> lines.add("     " + command));
    }
    if (findings.size() > FINDINGS) {
      lines.add(
          findings.stream()
              .skip(FINDINGS)
              .map(it -> it.diagnostic().code().label())
              .distinct()
              .collect(Collectors.joining(", ", "More with -o json: ", "")));
    }
    lines.add("");
    lines.addAll(operations(advice.slowOperations()));
    advice
        .unread()
        .forEach(it -> lines.add("Not read: %s. %s.".formatted(it.cause(), it.remedy())));
    advice.notes().forEach(it -> lines.add("Note: " + it + "."));
    return lines.stream().map(QueryShape::printable).toList();
  }

  private static String verdict(Advice advice) {
    int count = advice.findings().size();
    if (count > 0) {
      return "%s has %s."
          .formatted(
              advice.target(),
              count == 1 ? "1 finding" : count + " findings, the most important first");
    }
    return advice.unread().isEmpty()
        ? advice.target() + " is fine: no missing index, no limit, no waste, no long operation."
        : advice.target() + " has no findings, but not everything could be read.";
  }

  private static List<String> operations(List<Advice.SlowOperation> operations) {
    if (operations.isEmpty()) {
      return List.of("No slow operations were seen.");
    }
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("TIME", "COUNT", "EXAMINED", "RETURNED", "APPLICATION", "SLOW OPERATION"));
    for (Advice.SlowOperation it : operations.subList(0, Math.min(OPERATIONS, operations.size()))) {
      rows.add(
          List.of(
              time(it.time()),
              String.valueOf(it.count()),
              String.valueOf(Math.max(it.docsExamined(), it.keysExamined())),
              String.valueOf(it.returned()),
              it.applications().isEmpty() ? "-" : cut(String.join(",", it.applications()), 24),
              cut("%s %s %s".formatted(it.operation(), it.namespace(), it.shape()).strip(), 90)));
    }
    List<String> lines = new ArrayList<>(Columns.aligned(rows));
    if (operations.size() > OPERATIONS) {
      lines.add("%d more with -o json".formatted(operations.size() - OPERATIONS));
    }
    return lines;
  }

  static String time(Duration time) {
    return time.toSeconds() < 10 ? time.toMillis() + " ms" : DurationText.rounded(time);
  }

  private static String cut(String text, int length) {
    return text.codePointCount(0, text.length()) <= length
        ? text
        : text.substring(0, text.offsetByCodePoints(0, length - 3)) + "...";
  }
}
