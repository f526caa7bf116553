package io.setkeeper.manifests.modernize;

/**
 * The text of a file.
 *
 * @param name the name for people
 */
public record Source(String name, String text) {}
