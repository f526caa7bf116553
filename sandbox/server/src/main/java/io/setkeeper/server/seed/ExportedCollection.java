package io.setkeeper.server.seed;

import io.setkeeper.manifests.text.Encoding;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bson.BsonDocument;
import org.bson.BsonObjectId;
import org.bson.RawBsonDocument;
import org.bson.codecs.BsonDocumentCodec;

/**
 * A collection in a file for mongoimport: JSON, CSV or TSV.
 *
 * @param database empty for that of the connection string
 * @param format the file's extension, in lower case
 */
record ExportedCollection(Path path, Optional<String> database, String name, String format)
    implements SeedFile {
  private static final Pattern FILE =
      Pattern.compile("(?i)(.+)\\.(json|jsonl|ndjson|csv|tsv)(?:\\.gz)?");

  /** The export in a file; empty if its name is not that of one. */
  static Optional<ExportedCollection> at(Path path, Optional<String> database) {
    Matcher file = FILE.matcher(SeedData.name(path));
    return file.matches()
        ? Optional.of(
            new ExportedCollection(
                path, database, file.group(1), file.group(2).toLowerCase(Locale.ROOT)))
        : Optional.empty();
  }

  @Override
  public String remedy() {
    return "Correct the file, or import it with other options in a *.sh script: mongoimport --uri"
        + " \"$MONGODB_URI\"";
  }

  @Override
  public void load(TestData target, Consumer<String> out) throws IOException {
    CollectionLoader loader =
        new CollectionLoader(
            target.database(database.orElseGet(target::defaultDatabase)),
            name,
            new CollectionMetadata(new BsonDocument()),
            out);
    BsonDocumentCodec codec = new BsonDocumentCodec();
    read(document -> {
      document.putIfAbsent("_id", new BsonObjectId());
      loader.add(new RawBsonDocument(document, codec));
    });
    loader.finish();
  }

  void read(Consumer<BsonDocument> each) throws IOException {
    try (InputStream in = BsonFile.open(path)) {
      if (format.contains("json")) {
        ExtendedJson.read(Encoding.reader(in), each);
      } else {
        new DelimitedText(Encoding.reader(in), format.equals("tsv")).read(each);
      }
    } catch (CharacterCodingException e) {
      throw new IOException("it is not UTF-8", e);
    }
  }
}
