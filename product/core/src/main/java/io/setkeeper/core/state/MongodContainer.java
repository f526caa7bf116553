package io.setkeeper.core.state;

import java.time.Instant;

/**
 * The running container of a pod's mongod.
 *
 * @param image the id of its image. Two containers with the same id run the same program.
 * @param since when it was started
 * @param hasRestartProbe whether it has the liveness probe through which the sidecar restarts it
 */
public record MongodContainer(String image, Instant since, boolean hasRestartProbe) {}
