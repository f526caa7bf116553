package io.setkeeper.operations.security.user;

import io.setkeeper.operations.security.rotate.SecretInput;
import java.util.Optional;

/**
 * The rotation of a declared user's password.
 *
 * @param user either name of the user, with or without {@code @DATABASE}, or the name of its Secret
 * @param password the new one; empty for a random one
 * @param finish whether to drop the former user, instead of making the new one
 * @param force whether a user may be dropped although clients may use it
 */
public record UserPasswordRequest(
    String user, Optional<SecretInput> password, boolean finish, boolean force) {}
