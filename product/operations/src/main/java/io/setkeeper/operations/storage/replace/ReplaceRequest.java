package io.setkeeper.operations.storage.replace;

/**
 * What the user asks for.
 *
 * @param ordinal that of the member's pod
 * @param discardsVolume whether to delete a volume that could follow its pod to another node
 * @param isAutomatic whether it is a rebuild by {@code maintain}, which needs evidence of a fault
 * @param wantsInitialSync whether the member must not be seeded from the backup
 */
public record ReplaceRequest(
    int ordinal, boolean discardsVolume, boolean isAutomatic, boolean wantsInitialSync) {}
