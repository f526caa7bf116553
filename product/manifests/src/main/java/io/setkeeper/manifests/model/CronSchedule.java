package io.setkeeper.manifests.model;

import java.util.List;
import java.util.stream.Collectors;

/** The syntax of a CronJob's schedule. */
final class CronSchedule {
  private static final String MACRO = "@(hourly|daily|midnight|weekly|monthly|yearly|annually)";

  /** The values of the minute, the hour, the day, the month and the weekday. */
  private static final List<String> VALUES =
      List.of(
          "[0-5]?\\d",
          "[01]?\\d|2[0-3]",
          "0?[1-9]|[12]\\d|3[01]",
          "(?i)0?[1-9]|1[0-2]|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec",
          "(?i)0?[0-6]|sun|mon|tue|wed|thu|fri|sat");

  private CronSchedule() {}

  static boolean isValid(String schedule) {
    String fields =
        VALUES.stream()
            .map("([*?]|(%1$s)(-(%1$s))?)(/[1-9]\\d*)?"::formatted)
            .map("%1$s(,%1$s)*"::formatted)
            .collect(Collectors.joining(" +"));
    return schedule.matches(MACRO) || schedule.strip().matches(fields);
  }
}
