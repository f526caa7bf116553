package io.setkeeper.rehearsal;

import io.setkeeper.manifests.text.Encoding;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.PrivateDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** The user's script that removes personal data: an executable, or a {@code .js} file. */
record ScrubScript(Path file) {
  private static final Pattern USE =
      Pattern.compile("(?m)^(\\h*)use\\h+([^\\s/\\\\.\"'$;()]+)(?=\\h*(;|//|/\\*|$))");

  /**
   * The command that runs it on the set in {@code MONGODB_URI}.
   *
   * @param files has the script for mongosh, if that can't take the user's file as it is
   */
  List<String> command(PrivateDirectory files) {
    Path path = file.toAbsolutePath();
    if (!path.toString().endsWith(".js")) {
      return List.of(path.toString());
    }
    byte[] saved = read();
    String text = asJavaScript(Encoding.text(saved).orElseThrow(this::notText));
    boolean isSame = Arrays.equals(saved, text.getBytes(StandardCharsets.UTF_8));
    return List.of(
        "mongosh",
        "--nodb",
        "--quiet",
        "--eval",
        "void (db = connect(process.env.MONGODB_URI))",
        "--file",
        (isSame ? path : files.write(String.valueOf(path.getFileName()), text)).toString());
  }

  /**
   * Turns each line {@code use shop} into a call. At the start of a file, mongosh would take the
   * whole file for that command, run nothing else, and exit with 0.
   */
  static String asJavaScript(String script) {
    return USE.matcher(script).replaceAll("$1use(\"$2\");");
  }

  private CommandException notText() {
    return new CommandException(
        "The script %s is not UTF-8 text".formatted(file), "Save it as UTF-8");
  }

  private byte[] read() {
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw new CommandException(
          "The script %s can't be read".formatted(file), "Check the path after --scrub");
    }
  }
}
