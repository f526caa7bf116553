package io.setkeeper.authoring.files;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.drift.SecretPatch;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.Item;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** What Git would store of a user's files. */
public final class GitFiles {
  private GitFiles() {}

  /**
   * Whether Git tracks a file or would add it, without a filter such as that of git-crypt. Outside
   * a work tree, and on a machine without Git, it does neither.
   */
  public static boolean wouldAdd(SourceFile source) {
    return source.path().filter(GitFiles::wouldAdd).isPresent();
  }

  /** The same for a file that need not be readable. */
  public static boolean wouldAdd(Path file) {
    return lists(file, "--cached", ":(literal,attr:!filter)");
  }

  /** Whether a file is in a work tree, and Git ignores it or stores it only through a filter. */
  public static boolean ignores(Path file) {
    return !wouldAdd(file)
        && (lists(file, "--cached", ":(literal)") || lists(file, "--ignored", ":(literal)"));
  }

  /** Whether {@code git ls-files} prints a file. */
  private static boolean lists(Path path, String option, String magic) {
    Path file = path.toAbsolutePath();
    ProcessBuilder command =
        new ProcessBuilder(
                "git",
                // The repository's own configuration must not start a program.
                "-c",
                "core.fsmonitor=false",
                "ls-files",
                option,
                "--others",
                "--exclude-standard",
                "--",
                magic + file.getFileName())
            .directory(file.resolveSibling(".").toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    try {
      return command.start().getInputStream().readAllBytes().length > 0;
    } catch (IOException noGit) {
      return false;
    }
  }

  /** A warning for each Secret with credentials in a file that Git would add. */
  public static List<Diagnostic> findings(List<SourceFile> files, Bundle objects) {
    List<String> names =
        objects
            .items("Secret")
            .filter(it -> SecretPatch.hasCredentials(it.tree()))
            .map(Item::file)
            .toList();
    List<String> added =
        files.stream()
            .filter(it -> names.contains(it.source().name()) && wouldAdd(it))
            .map(it -> it.source().name())
            .toList();
    return objects
        .items("Secret")
        .filter(it -> added.contains(it.file()) && SecretPatch.hasCredentials(it.tree()))
        .map(it ->
            CheckCode.SECRET_IN_GIT.warning(
                it,
                "it has credentials in clear, and Git does not ignore its file",
                "Move it to a file that Git ignores, or encrypt it. If it was committed, rotate the credentials"))
        .toList();
  }
}
