package io.setkeeper.standin.replset;

import de.bwaldvogel.mongo.bson.Document;
import de.bwaldvogel.mongo.bson.ObjectId;
import java.util.function.Predicate;

/**
 * A replSetInitiate command, with the information that its rules need.
 *
 * @param config the command's value; an empty document requests the default config
 * @param defaultHost the "name:port" for the default config
 * @param isSelf whether a "name:port" leads to this process (called once per member)
 * @param replicaSetId the id that the new set gets
 */
public record InitiateRequest(
    Document config, String defaultHost, Predicate<String> isSelf, ObjectId replicaSetId) {}
