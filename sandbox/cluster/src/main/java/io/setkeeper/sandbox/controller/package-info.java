/**
 * The controllers that a StatefulSet needs. Each controller is a pure function from the current
 * objects to the {@link io.setkeeper.sandbox.controller.Change}s that are due. {@link
 * io.setkeeper.sandbox.controller.Controllers} runs them.
 */
@NullMarked
package io.setkeeper.sandbox.controller;

import org.jspecify.annotations.NullMarked;
