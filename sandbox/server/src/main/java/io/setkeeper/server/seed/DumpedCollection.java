package io.setkeeper.server.seed;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.setkeeper.remote.CommandException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bson.BsonDocument;
import org.bson.BsonString;

/**
 * A collection in a directory of mongodump: {@code NAME.bson}, {@code NAME.metadata.json}, or both.
 *
 * @param files at least one
 */
record DumpedCollection(String database, String name, List<Path> files) implements SeedFile {
  private static final Pattern FILE = Pattern.compile("(.+)\\.(?:bson|metadata\\.json)(?:\\.gz)?");

  /** The collection that a file belongs to; empty if it is no file of a dump. */
  static Optional<String> nameOf(Path file) {
    Matcher matcher = FILE.matcher(SeedData.name(file));
    return matcher.matches()
        ? Optional.of(CollectionLoader.withoutBuckets(decoded(matcher.group(1))))
        : Optional.empty();
  }

  private static String decoded(String name) {
    try {
      return URLDecoder.decode(name, UTF_8);
    } catch (IllegalArgumentException notEncoded) {
      return name;
    }
  }

  static boolean isBson(Path file) {
    return file.toString().endsWith(".bson") || file.toString().endsWith(".bson.gz");
  }

  @Override
  public Path path() {
    return files.getFirst();
  }

  @Override
  public void load(TestData target, Consumer<String> out) throws IOException {
    CollectionMetadata metadata = metadata();
    // mongodump shortens a name that is too long for a file, even in the middle of an escape.
    String whole =
        SeedData.name(path()).contains("%24")
            ? metadata.document().getString("collectionName", new BsonString(name)).getValue()
            : name;
    CollectionLoader loader = new CollectionLoader(target.database(database), whole, metadata, out);
    Path described = metadataFile().orElse(path());
    SeedFailure.blaming(described, "Correct the collection's name or options", loader::create);
    for (Path file : files.stream().filter(DumpedCollection::isBson).toList()) {
      try (BsonFile documents = new BsonFile(file)) {
        while (!documents.isAtEnd()) {
          loader.add(documents.document());
        }
      }
    }
    loader.flush();
    SeedFailure.blaming(described, "Correct that index in the file, or remove it", loader::finish);
  }

  private Optional<Path> metadataFile() {
    return files.stream().filter(it -> !isBson(it)).findFirst();
  }

  private CollectionMetadata metadata() {
    Optional<Path> file = metadataFile();
    if (file.isEmpty()) {
      return new CollectionMetadata(new BsonDocument());
    }
    try (InputStream in = BsonFile.open(file.get())) {
      CollectionMetadata metadata = CollectionMetadata.parse(SeedData.text(in.readAllBytes()));
      if (metadata.document().containsKey("_id")) {
        throw new CommandException(
            "%s has documents, but its name is that of mongodump's metadata".formatted(file.get()),
            "Change its extension to .jsonl");
      }
      return metadata;
    } catch (IOException e) {
      throw SeedFailure.of(file.get(), e, remedy());
    }
  }
}
