/**
 * The edits of YAML and JSON in place. An {@link io.setkeeper.manifests.text.Edit} replaces only
 * the characters that it is about. All others stay, comments and layout included. Each edit is
 * checked at once: the new text is parsed again, and must have the old content apart from the edit.
 */
@NullMarked
package io.setkeeper.manifests.text;

import org.jspecify.annotations.NullMarked;
