package io.setkeeper.backup.mongod;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bson.BsonDocument;
import org.bson.BsonInt32;

/**
 * The memory of a container and of its machine, in MB.
 *
 * @param limit the container's limit; without one, the total
 * @param available the part of the total that programs can still get; 0 if it is unknown
 */
record HostMemory(long limit, long total, long available) {
  private static final long MOST_WITHOUT_LIMIT = 8192;

  static HostMemory of(CloneMongod mongod) {
    BsonDocument system =
        mongod.run("admin", new BsonDocument("hostInfo", new BsonInt32(1))).getDocument("system");
    return new HostMemory(
        system.getNumber("memLimitMB").longValue(),
        system.getNumber("memSizeMB").longValue(),
        readAvailable());
  }

  /**
   * What a restore may use. Running members and other restores may share the machine, so without a
   * limit it takes at most a quarter of the available memory.
   */
  long spare() {
    return limit < total ? Math.min(limit, available) : Math.min(available / 4, MOST_WITHOUT_LIMIT);
  }

  private static long readAvailable() {
    try {
      return Files.readAllLines(Path.of("/proc/meminfo")).stream()
          .filter(it -> it.startsWith("MemAvailable:"))
          .mapToLong(it -> Long.parseLong(it.replaceAll("\\D", "")) / 1024)
          .sum();
    } catch (IOException notLinux) {
      return 0;
    }
  }
}
