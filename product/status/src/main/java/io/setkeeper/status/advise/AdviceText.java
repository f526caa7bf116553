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
import java.util.stream.Stream;

/** The advice for a terminal. Pure. */
public final class AdviceText {
  static final int COLUMNS = 100;
  static final int ROWS = 24;
  private static final int FINDINGS = 5;
  private static final int OPERATIONS = 5;

  /** A part of the screen, and what stands for it if it doesn't fit. */
  private record Part(List<String> whole, List<String> brief) {}

  private AdviceText() {}

  /** All of the advice, as lines without line ends. */
  public static List<String> all(Advice advice, ZoneId zone) {
    List<String> lines = new ArrayList<>(heading(advice, zone));
    for (int i = 0; i < advice.findings().size(); i++) {
      lines.addAll(finding(i, advice.findings().get(i), Integer.MAX_VALUE));
    }
    lines.addAll(operations(advice.slowOperations(), Integer.MAX_VALUE));
    lines.addAll(unread(advice));
    lines.addAll(notes(advice));
    return lines;
  }

  /**
   * One screen. It has the first finding, a line for each of the next four, and more of them and of
   * the rest where there is room. A command is never cut or broken, so that it can be copied.
   */
  public static List<String> screen(Advice advice, ZoneId zone) {
    List<Part> parts = new ArrayList<>();
    List<Advice.Finding> findings = advice.findings();
    for (int i = 0; i < Math.min(FINDINGS, findings.size()); i++) {
      List<String> whole = finding(i, findings.get(i), 2 * COLUMNS + COLUMNS / 2);
      parts.add(new Part(whole, i == 0 ? whole : List.of(cut(title(i, findings.get(i)), COLUMNS))));
    }
    List<String> unread = unread(advice);
    parts.add(
        new Part(
            unread,
            advice.unread().stream()
                .limit(1)
                .map(it -> cut("Not read: " + it.cause(), COLUMNS))
                .toList()));
    parts.add(new Part(operations(advice.slowOperations(), COLUMNS), List.of()));
    parts.add(new Part(notes(advice), List.of()));

    List<String> lines = new ArrayList<>(heading(advice, zone));
    int room = ROWS - 1 - rows(lines) - parts.stream().mapToInt(it -> rows(it.brief())).sum();
    boolean isAll = findings.size() <= FINDINGS && advice.slowOperations().size() <= OPERATIONS;
    for (Part part : parts) {
      int more = rows(part.whole()) - rows(part.brief());
      boolean fits = more <= Math.max(0, room);
      lines.addAll(fits ? part.whole() : part.brief());
      room -= fits ? more : 0;
      isAll &= fits;
    }
    if (!isAll) {
      lines.add("To see all findings, slow operations and notes in full, add --all.");
    }
    return lines;
  }

  /** The rows that the lines fill in a terminal. */
  static int rows(List<String> lines) {
    return lines.stream().mapToInt(it -> Math.max(1, Math.ceilDiv(it.length(), COLUMNS))).sum();
  }

  private static List<String> heading(Advice advice, ZoneId zone) {
    DateTimeFormatter time =
        DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss z", Locale.ROOT).withZone(zone);
    return List.of(
        QueryShape.printable(verdict(advice)),
        "The logs cover the last %s, since %s."
            .formatted(
                DurationText.rounded(advice.period().length()),
                time.format(advice.period().from())));
  }

  private static String title(int index, Advice.Finding finding) {
    Diagnostic it = finding.diagnostic();
    return "%d. %s: %s.".formatted(index + 1, it.code().label(), it.cause());
  }

  private static List<String> finding(int index, Advice.Finding finding, int titleLength) {
    List<String> lines = new ArrayList<>(List.of(""));
    lines.addAll(wrapped("", cut(title(index, finding), titleLength)));
    lines.addAll(wrapped("   ", finding.diagnostic().remedy() + "."));
    finding.commands().forEach(it -> lines.add("     " + QueryShape.printable(it)));
    return lines;
  }

  private static List<String> unread(Advice advice) {
    return advice.unread().stream()
        .flatMap(it -> Stream.of("Not read: %s.".formatted(it.cause()), "   " + it.remedy()))
        .map(QueryShape::printable)
        .toList();
  }

  private static List<String> notes(Advice advice) {
    return advice.notes().stream()
        .flatMap(it -> wrapped("", "Note: " + it + ".").stream())
        .toList();
  }

  /** Breaks a text at spaces, and indents the lines after the first. */
  private static List<String> wrapped(String indent, String text) {
    List<String> lines = new ArrayList<>();
    String line = indent;
    for (String word : QueryShape.printable(text).split(" ", -1)) {
      if (!line.isBlank() && line.length() + word.length() > COLUMNS) {
        lines.add(line.stripTrailing());
        line = "   ";
      }
      line += word + " ";
    }
    lines.add(line.stripTrailing());
    return lines;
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

  private static List<String> operations(List<Advice.SlowOperation> operations, int width) {
    if (operations.isEmpty()) {
      return List.of("", "No slow operations were seen.");
    }
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("TIME", "COUNT", "EXAMINED", "RETURNED", "APPLICATION", "SLOW OPERATION"));
    for (Advice.SlowOperation it :
        operations.subList(
            0, width > COLUMNS ? operations.size() : Math.min(OPERATIONS, operations.size()))) {
      rows.add(
          List.of(
              time(it.time()),
              String.valueOf(it.count()),
              String.valueOf(Math.max(it.docsExamined(), it.keysExamined())),
              String.valueOf(it.returned()),
              it.applications().isEmpty()
                  ? "-"
                  : cut(String.join(",", it.applications()), width / 6),
              "%s %s %s".formatted(it.operation(), it.namespace(), it.shape()).strip()));
    }
    List<String> lines = new ArrayList<>(List.of(""));
    Columns.aligned(rows).forEach(it -> lines.add(cut(it, width)));
    return List.copyOf(lines);
  }

  static String time(Duration time) {
    return time.toSeconds() < 10 ? time.toMillis() + " ms" : DurationText.rounded(time);
  }

  private static String cut(String raw, int length) {
    String text = QueryShape.printable(raw);
    return text.codePointCount(0, text.length()) <= length
        ? text
        : text.substring(0, text.offsetByCodePoints(0, length - 3)) + "...";
  }
}
