package io.setkeeper.remote.cluster;

import tools.jackson.databind.node.ObjectNode;

/**
 * An object from a file, of a kind that the sandbox supports.
 *
 * @param file the name of the file it was read from
 */
public record Manifest(String file, Ref ref, ObjectNode object) {}
