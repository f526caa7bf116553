package io.setkeeper.server.manifest;

import io.setkeeper.manifests.template.MongodOption;
import io.setkeeper.remote.CommandException;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An option for mongod.
 *
 * @param flag with its dashes
 * @param value empty for a switch
 */
public record MongodFlag(String flag, String value) {
  private static final String PARAMETER = "--setParameter";
  private static final Pattern FORM = Pattern.compile("-{0,2}([A-Za-z]\\w*)(?:(?:=|\\s+)(.+))?");

  /**
   * Reads {@code NAME}, {@code NAME=VALUE} or {@code NAME VALUE}, with or without dashes.
   *
   * @throws CommandException if it is none of these, or if the sandbox sets the option itself
   */
  public static MongodFlag parse(String text) {
    Matcher form = FORM.matcher(text.strip());
    if (!form.matches() || text.strip().contains(" --")) {
      throw new CommandException(
          "--mongod-option '%s' is not one option of mongod".formatted(text),
          "Write NAME or NAME=VALUE, and repeat --mongod-option for each");
    }
    String name = form.group(1);
    String value = Objects.requireNonNullElse(form.group(2), "");
    String remedy =
        switch (name) {
          case "port" -> "Use --port PORT";
          case "auth", "keyFile" -> "Use --auth";
          case "dbpath" -> "To keep the data, use --state DIR";
          case "logpath", "logappend", "syslog" -> "Read the log with setkeeper logs";
          case "config", "f" -> "Give each entry of the file as an option";
          case "bind_ip", "bind_ip_all", "ipv6", "fork", "pidfilepath", "unixSocketPrefix" ->
              "Omit it";
          default -> "";
        };
    if (!remedy.isEmpty()) {
      throw new CommandException(
          "--mongod-option can't set %s, because the sandbox decides that".formatted(name), remedy);
    }
    String flag = (name.matches("v+") ? "-" : "--") + name;
    return flag.equals(PARAMETER) ? parameter(value) : new MongodFlag(flag, value);
  }

  /**
   * Reads a server parameter.
   *
   * @throws CommandException unless it is {@code NAME=VALUE}
   */
  public static MongodFlag parameter(String text) {
    if (!text.matches("[\\w.]+=.+")) {
      throw new CommandException(
          "The server parameter '%s' is not NAME=VALUE".formatted(text),
          "Write it like this: --set-parameter enableTestCommands=1");
    }
    return new MongodFlag(PARAMETER, text);
  }

  /** An option of a manifest. */
  public static MongodFlag of(MongodOption option) {
    return new MongodFlag(option.flag(), option.value());
  }

  /** What it sets, without the value. A mongod takes each setting once. */
  public String setting() {
    return parameterName().map(name -> flag + " " + name).orElse(flag);
  }

  /** The server parameter that it sets; empty for another option. */
  public Optional<String> parameterName() {
    return flag.equals(PARAMETER) ? Optional.of(value.replaceFirst("=.*", "")) : Optional.empty();
  }

  String word() {
    return value.isEmpty() ? flag : flag + "=" + value;
  }
}
