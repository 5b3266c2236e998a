package io.kha;

import io.kha.internal.util.Given;
import java.util.Objects;

/**
 * The credentials for an image registry, see {@link Images#login}. Immutable.
 *
 * @param user the user's name
 * @param password the password or access token
 */
public record RegistryLogin(String user, Secret password) {
    public RegistryLogin {
        user = Given.word("user", user);
        Objects.requireNonNull(password, "password");
    }
}
