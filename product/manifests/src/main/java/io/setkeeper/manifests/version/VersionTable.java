package io.setkeeper.manifests.version;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.manifests.UnusableManifest;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The dated table of MongoDB's series and their serious vulnerabilities. It says nothing about a
 * series that it does not list.
 *
 * @param date when it was last compared with its sources
 * @param vulnerabilities the worst first
 */
public record VersionTable(
    LocalDate date,
    MongoVersion defaultSeries,
    List<Series> series,
    List<Vulnerability> vulnerabilities) {
  /** The table of this build. */
  public static final VersionTable BUILT_IN = read("mongodb-versions.txt");

  private static final String TODAY = "SETKEEPER_TODAY";

  /**
   * A release series.
   *
   * @param endOfSupport the last day of its support; empty if that is not known
   * @param oldestSafe empty if no patch is known to be safe
   * @param recommended the safe patch to move to
   */
  public record Series(
      MongoVersion name,
      Optional<LocalDate> endOfSupport,
      Optional<PatchVersion> oldestSafe,
      Optional<PatchVersion> recommended) {
    boolean isSupported(LocalDate today) {
      return endOfSupport.filter(today::isAfter).isEmpty();
    }
  }

  /**
   * A serious vulnerability.
   *
   * @param fixes the first fixed version of each affected series; without a patch if it has no fix
   * @param effect what a client without a password can do
   */
  public record Vulnerability(String id, List<PatchVersion> fixes, String effect) {
    /** An unknown patch counts only if the whole series is affected. */
    boolean affects(PatchVersion version) {
      return fixes.stream()
          .filter(fix -> fix.series().equals(version.series()))
          .anyMatch(fix ->
              fix.patch().isEmpty() || (version.patch().isPresent() && version.compareTo(fix) < 0));
    }
  }

  /** The date on which support is judged: that of the clock, unless the environment names one. */
  public static LocalDate today(Instant now) {
    String given = Objects.requireNonNullElse(System.getenv(TODAY), "");
    try {
      return given.isEmpty() ? LocalDate.ofInstant(now, ZoneOffset.UTC) : LocalDate.parse(given);
    } catch (DateTimeParseException _) {
      throw new UnusableManifest(
          "The variable %s can't be '%s'".formatted(TODAY, given),
          "Use a date such as 2027-01-31, or unset it");
    }
  }

  /** The version of a new set. */
  public PatchVersion defaultVersion() {
    return find(defaultSeries).flatMap(Series::recommended).orElseThrow();
  }

  /**
   * The IDs of all that is wrong with a version, by which a user acknowledges it: its CVEs, and
   * {@code end-of-support-6.0}.
   */
  public List<String> advisories(PatchVersion version, LocalDate today) {
    return Stream.concat(
            affecting(version).map(Vulnerability::id),
            supportEnded(version, today).map(_ -> endOfSupportId(version)).stream())
        .toList();
  }

  /**
   * The version that has no advisory, and is the shortest upgrade from this one. Empty if the table
   * is so old that all later series are unsupported.
   */
  public Optional<PatchVersion> upgradeTarget(PatchVersion from, LocalDate today) {
    boolean isListed = find(from.series()).isPresent();
    if (advisories(from, today).isEmpty() && (from.patch().isPresent() || !isListed)) {
      return Optional.of(from);
    }
    return series.stream()
        .filter(it -> it.name().compareTo(from.series()) >= 0 && it.isSupported(today))
        .flatMap(it -> it.recommended().stream())
        .min(Comparator.naturalOrder());
  }

  Stream<Vulnerability> affecting(PatchVersion version) {
    return vulnerabilities.stream().filter(it -> it.affects(version));
  }

  /** The last day of a version's support, if that has passed. */
  Optional<LocalDate> supportEnded(PatchVersion version, LocalDate today) {
    return find(version.series())
        .filter(it -> !it.isSupported(today))
        .flatMap(Series::endOfSupport);
  }

  static String endOfSupportId(PatchVersion version) {
    return "end-of-support-" + version.series();
  }

  private Optional<Series> find(MongoVersion name) {
    return series.stream().filter(it -> it.name().equals(name)).findFirst();
  }

  private static VersionTable read(String resource) {
    try (InputStream in = VersionTable.class.getResourceAsStream(resource)) {
      return parse(new String(Objects.requireNonNull(in, resource).readAllBytes(), UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reads the format of {@code mongodb-versions.txt}. */
  static VersionTable parse(String text) {
    List<String> lines = text.lines().filter(it -> !it.isBlank() && !it.startsWith("#")).toList();
    for (String line : lines) {
      if (!line.matches("(date|default|series|cve) .*")) {
        throw new IllegalArgumentException("The version table has an unknown line: " + line);
      }
    }
    return new VersionTable(
        LocalDate.parse(rows(lines, "date", 1).findFirst().orElseThrow()[1]),
        version(rows(lines, "default", 1).findFirst().orElseThrow()[1]).series(),
        rows(lines, "series", 4).map(VersionTable::parseSeries).toList(),
        rows(lines, "cve", 3).map(VersionTable::parseVulnerability).toList());
  }

  private static Stream<String[]> rows(List<String> lines, String kind, int columns) {
    return lines.stream()
        .filter(it -> it.startsWith(kind + " "))
        .map(it -> it.strip().split(" +", columns + 1));
  }

  private static Series parseSeries(String[] row) {
    return new Series(
        version(row[1]).series(),
        cell(row[2]).map(LocalDate::parse),
        cell(row[3]).map(VersionTable::version),
        cell(row[4]).map(VersionTable::version));
  }

  private static Vulnerability parseVulnerability(String[] row) {
    return new Vulnerability(
        row[1], Stream.of(row[2].split(",", -1)).map(VersionTable::version).toList(), row[3]);
  }

  private static Optional<String> cell(String text) {
    return text.equals("-") ? Optional.empty() : Optional.of(text);
  }

  private static PatchVersion version(String text) {
    return PatchVersion.parse(text)
        .orElseThrow(() -> new IllegalArgumentException(text + " is not a MongoDB version"));
  }
}
