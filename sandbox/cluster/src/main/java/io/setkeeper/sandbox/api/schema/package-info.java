/**
 * The fields of the served kinds: the table of types, the check of objects against it, and the
 * OpenAPI documents that are generated from it for kubectl.
 */
@NullMarked
package io.setkeeper.sandbox.api.schema;

import org.jspecify.annotations.NullMarked;
