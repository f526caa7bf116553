package io.setkeeper.backup.history;

import io.setkeeper.mongodb.backup.ProofResult;

/**
 * The saved result of a proof. It outlives the process that made the proof.
 *
 * @param id its name in the repository
 * @param set the {@code replicaSetId}
 */
public record Proof(String id, String set, ProofResult result) {}
