package io.kha;

import io.kha.internal.util.Given;
import io.kha.internal.util.Ip;
import java.util.Locale;

/**
 * An endpoint that kha does not manage: your own load balancer, or the address of the only master.
 * Immutable. Create one with {@link Endpoint#existing}.
 */
public record ExistingEndpoint(String address, int port) implements Endpoint {
    public ExistingEndpoint {
        address = Ip.canonical(Given.word("address", address).toLowerCase(Locale.ROOT));
    }

    @Override
    public String toString() {
        return hostPort();
    }
}
