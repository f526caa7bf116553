package io.setkeeper.manifests.template;

/**
 * An argument of a program.
 *
 * @param known false if a part of it is known only when the container runs; the text then has that
 *     part as it is written, such as {@code $(POD_NAME)}
 */
public record Argument(String text, boolean known, Origin origin) {}
