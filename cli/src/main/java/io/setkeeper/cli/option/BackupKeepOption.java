package io.setkeeper.cli.option;

import io.setkeeper.core.backup.Retention;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The option of {@code up} and {@code modernize} that says how long backups are kept. */
public final class BackupKeepOption {
  @Option(
      names = "--backup-keep",
      paramLabel = "PERIOD[,daily=N,weekly=N,monthly=N]",
      converter = Checked.class,
      description =
          "The retention policy: the point-in-time recovery window, and the number of older base"
              + " backups to keep, such as 7d,weekly=8,monthly=12. The default is 14d.")
  private Optional<String> keep = Optional.empty();

  /** Refuses what the backup process would refuse. */
  public static final class Checked implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      try {
        return Retention.parse(text).toString();
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(String.valueOf(e.getMessage()));
      }
    }
  }

  /** The value, as the backup process takes it. */
  public Optional<String> value() {
    return keep;
  }
}
