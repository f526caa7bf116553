/**
 * Tests that use Setkeeper from outside, as a user does. They run the launcher {@code ./setkeeper}
 * and clients that know nothing about Setkeeper: kubectl, mongosh and pymongo, as found on the
 * PATH. They use no class of the product.
 */
@NullMarked
package io.setkeeper.clients;

import org.jspecify.annotations.NullMarked;
