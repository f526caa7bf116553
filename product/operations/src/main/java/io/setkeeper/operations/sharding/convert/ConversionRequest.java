package io.setkeeper.operations.sharding.convert;

import java.nio.file.Path;
import java.util.Optional;

/**
 * What the user asks of a conversion.
 *
 * @param routers their number; empty for the default, or for that of the conversion in progress
 * @param directory for the manifests
 * @param isSuspended whether the user says that Argo CD or Flux leaves the StatefulSet alone now
 * @param editsManifest whether the caller edits the set's own manifest, so that it needs no new one
 */
public record ConversionRequest(
    Optional<Integer> routers, Path directory, boolean isSuspended, boolean editsManifest) {}
