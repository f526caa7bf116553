package io.setkeeper.image;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Provider;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The list of a runtime's security providers. jlink keeps those whose modules it has left out. Java
 * then searches the class path for them, and verifies and starts all of Bouncy Castle on its way.
 */
final class SecurityProviders {

  private static final Pattern ENTRY = Pattern.compile("security\\.provider\\.[0-9]+=(.*)");

  private SecurityProviders() {}

  /** Removes the missing providers from a runtime that was linked from this JDK. */
  static void dropMissing(Path runtime) throws IOException {
    List<String> modules =
        Files.readAllLines(runtime.resolve("release")).stream()
            .filter(line -> line.startsWith("MODULES="))
            .flatMap(Pattern.compile("[\" ]")::splitAsStream)
            .toList();
    Path file = runtime.resolve("conf/security/java.security");
    List<String> lines = new ArrayList<>();
    int kept = 0;
    for (String line : Files.readAllLines(file)) {
      Matcher entry = ENTRY.matcher(line);
      if (!entry.matches()) {
        lines.add(line);
      } else if (!isMissing(entry.group(1), modules)) {
        kept++; // Java reads the list up to the first gap
        lines.add("security.provider.%d=%s".formatted(kept, entry.group(1)));
      }
    }
    Files.write(file, lines);
  }

  private static boolean isMissing(String name, List<String> modules) {
    Provider provider = Security.getProvider(name);
    return provider != null && !modules.contains(provider.getClass().getModule().getName());
  }
}
