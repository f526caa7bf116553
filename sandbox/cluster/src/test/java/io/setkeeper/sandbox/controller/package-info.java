/** Tests of the controllers: given objects, expected changes. */
@NullMarked
package io.setkeeper.sandbox.controller;

import org.jspecify.annotations.NullMarked;
