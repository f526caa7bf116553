package io.setkeeper.standin.replset;

import de.bwaldvogel.mongo.bson.Document;

/** An error reply: mongod's error code and message for a refused command. */
public record Refusal(MongoError error, String errmsg) {

  /** The complete reply: {@code ok: 0}, {@code errmsg}, {@code code}, {@code codeName}. */
  public Document toDocument() {
    return new Document("ok", 0.0)
        .append("errmsg", errmsg)
        .append("code", error.code())
        .append("codeName", error.codeName());
  }

  /** Returns the same error with the operation during which it occurred. */
  Refusal during(String what) {
    return new Refusal(error, what + " :: caused by :: " + errmsg);
  }
}
