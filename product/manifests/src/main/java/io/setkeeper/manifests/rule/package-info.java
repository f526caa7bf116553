/**
 * The rules for manifests, one class for each kind of change. A rule is a pure function from the
 * files to the steps that are due. The files are as they should be when no rule has a step left.
 */
@NullMarked
package io.setkeeper.manifests.rule;

import org.jspecify.annotations.NullMarked;
