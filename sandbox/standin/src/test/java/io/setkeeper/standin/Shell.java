package io.setkeeper.standin;

import de.bwaldvogel.mongo.bson.Document;
import io.setkeeper.standin.store.Bson;
import org.bson.RawBsonDocument;

/** Documents as people type them into mongosh. */
public final class Shell {
  private Shell() {}

  /** The document with these fields, such as {@code find: 'c', limit: 1}. */
  public static Document json(String fields) {
    RawBsonDocument raw = RawBsonDocument.parse("{" + fields + "}");
    return Bson.decode(raw.getByteBuffer().asNIO());
  }
}
