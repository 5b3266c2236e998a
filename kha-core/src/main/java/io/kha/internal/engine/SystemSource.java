package io.kha.internal.engine;

import io.kha.internal.pki.KeyMaker;
import io.kha.internal.step.Source;
import io.kha.transport.Transport;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.time.Instant;

/** The hosts' clock and this machine's random numbers and keys. For simulated hosts, the simulation's keys. */
public final class SystemSource implements Source {
    private final Transport transport;
    private final SecureRandom random = new SecureRandom();

    public SystemSource(Transport transport) {
        this.transport = transport;
    }

    @Override
    public Instant now() {
        return transport.clock().instant();
    }

    @Override
    public SecureRandom random() {
        return random;
    }

    @Override
    public KeyPair rsa() {
        return transport.simulatedKey().orElseGet(KeyMaker.rsa(random)::make);
    }
}
