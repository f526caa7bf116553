/** Read-only probes of a server that Setkeeper does not manage. */
@NullMarked
package io.setkeeper.mongodb.survey;

import org.jspecify.annotations.NullMarked;
