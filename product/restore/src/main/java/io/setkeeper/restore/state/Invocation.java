package io.setkeeper.restore.state;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The run of a command that starts or resumes a restore.
 *
 * @param command see {@link RestoreState#command}
 * @param process the command's machine and process, as {@code HOST/PID}
 */
public record Invocation(List<String> command, String process) {
  /**
   * The detail with the {@link #process} that has started a restore, or has resumed an {@code at}.
   */
  public static final String PROCESS = "process";

  /** A caller that is no command. */
  public static final Invocation NONE = new Invocation(List.of("restore"), "");

  public static Invocation ofProcess(List<String> command) {
    return new Invocation(command, machine() + "/" + ProcessHandle.current().pid());
  }

  private static String machine() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      return String.valueOf(e.getMessage()).replaceFirst(":.*", ""); // starts with the name
    }
  }

  /** Whether another process of this machine still works on a restore; empty if that is unknown. */
  public Optional<Boolean> isUsedByAnother(RestoreState state) {
    return isAnother(state.detail(PROCESS).orElse(""));
  }

  /** The same for the {@link #process} of another invocation. */
  public Optional<Boolean> isAnother(String other) {
    String machine = process.substring(0, process.indexOf('/') + 1);
    return Optional.of(other)
        .filter(it -> it.matches(Pattern.quote(machine) + "[0-9]{1,18}"))
        .map(it ->
            !it.equals(process)
                && ProcessHandle.of(Long.parseLong(it.substring(machine.length()))).isPresent());
  }
}
