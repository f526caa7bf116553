package io.setkeeper.sandbox.node;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The container that an action applies to.
 *
 * @param pod its pod
 * @param address the pod's address
 * @param environment the container's environment
 * @param directory the container's working directory
 * @param restartPipe the restart probe's pipe on this machine, if the container mounts its volume
 * @param context the node's context
 */
record ActionTarget(
    ObjectNode pod,
    String address,
    Map<String, String> environment,
    Path directory,
    Optional<Path> restartPipe,
    NodeContext context) {}
