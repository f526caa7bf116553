/** The commands that read a mongod's vital signs. */
@NullMarked
package io.setkeeper.mongodb.vitals;

import org.jspecify.annotations.NullMarked;
