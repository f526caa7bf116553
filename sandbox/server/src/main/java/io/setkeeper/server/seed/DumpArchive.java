package io.setkeeper.server.seed;

import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;

/**
 * A file of {@code mongodump --archive}. After a magic number, it has blocks of documents, each
 * with a header. The first block lists the collections. Each other one has documents of one
 * collection, or marks its end.
 */
record DumpArchive(Path path) implements SeedFile {
  private static final int MAGIC = 0x8199e26d;

  private record Namespace(String database, String collection) {
    static Namespace of(BsonDocument header) {
      return new Namespace(
          header.getString("db").getValue(),
          CollectionLoader.withoutBuckets(header.getString("collection").getValue()));
    }
  }

  /** Whether a file is an archive, whatever its name is. */
  static boolean isAt(Path path) throws IOException {
    try (BsonFile file = new BsonFile(path)) {
      return file.number() == MAGIC;
    } catch (EOFException tooShort) {
      return false;
    }
  }

  @Override
  public void load(TestData target, Consumer<String> out) throws IOException {
    try (BsonFile file = new BsonFile(path)) {
      Map<Namespace, CollectionLoader> open = created(file, target, out);
      while (!open.isEmpty()) {
        BsonDocument header = file.document();
        Namespace name = Namespace.of(header);
        CollectionLoader loader = open.get(name);
        for (var next = file.next(); next.isPresent(); next = file.next()) {
          if (loader != null) {
            loader.add(next.get());
          }
        }
        if (loader != null && header.getBoolean("EOF", BsonBoolean.FALSE).getValue()) {
          loader.finish();
          open.remove(name);
        }
      }
    }
  }

  /** Creates the collections that the first block lists. */
  private static Map<Namespace, CollectionLoader> created(
      BsonFile file, TestData target, Consumer<String> out) throws IOException {
    var _ = file.number();
    var _ = file.document();
    Map<Namespace, CollectionLoader> loaders = new HashMap<>();
    for (var next = file.next(); next.isPresent(); next = file.next()) {
      Namespace name = Namespace.of(next.get());
      if (CollectionLoader.isLoaded(name.database(), name.collection())) {
        String metadata = next.get().getString("metadata").getValue();
        CollectionLoader loader =
            new CollectionLoader(
                target.database(name.database()),
                name.collection(),
                CollectionMetadata.parse(metadata),
                out);
        loader.create();
        loaders.put(name, loader);
      } else {
        out.accept(
            "seed: left out: "
                + (name.database().isEmpty() ? "" : name.database() + ".")
                + name.collection());
      }
    }
    return loaders;
  }
}
