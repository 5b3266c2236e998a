package io.kha.fleet;

import io.kha.Host;
import io.kha.fleet.Messages.Verb;
import io.kha.step.Fleet;
import io.kha.transport.Connection;
import io.kha.transport.Transport;
import io.kha.transport.TransportException;
import io.kha.transport.Watch;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** The transport to the hosts of one cluster in a {@link HostServer}. */
final class RemoteHosts implements Transport {
    private final int port;
    private final String cluster;
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
    private final RemoteConnection control;

    RemoteHosts(int port, String cluster) {
        this.port = port;
        this.cluster = cluster;
        this.control = open(cluster);
        pause(Duration.ZERO); // learns the time
    }

    private RemoteConnection open(String host) {
        try {
            var wire = new Wire(new Socket(InetAddress.getLoopbackAddress(), port));
            wire.send(cluster);
            return new RemoteConnection(this, wire, host);
        } catch (IOException e) {
            throw new TransportException(
                    TransportException.Kind.UNREACHABLE, host, "the hosts' process does not answer", e);
        }
    }

    @Override
    public Connection connect(Host host) {
        var connection = open(host.name());
        try {
            connection.ask(Watch.NONE, Verb.CONNECT, host);
            return connection;
        } catch (TransportException e) {
            connection.close();
            throw e;
        }
    }

    @Override
    public Optional<Connection> cluster() {
        return Optional.of(connect(Fleet.API));
    }

    Object ask(Verb verb, Object... arguments) {
        return control.ask(Watch.NONE, verb, arguments);
    }

    void sawTime(Instant time) {
        now.accumulateAndGet(time, (known, seen) -> seen.isAfter(known) ? seen : known);
    }

    @Override
    public Clock clock() {
        InstantSource source = () -> Objects.requireNonNull(now.get());
        return source.withZone(ZoneOffset.UTC);
    }

    @Override
    public void pause(Duration time) {
        ask(Verb.ADVANCE, time);
    }

    @Override
    public boolean needsDownloads() {
        return false;
    }

    @Override
    public Optional<KeyPair> simulatedKey() {
        var key = (Messages.Key) ask(Verb.KEY);
        try {
            var rsa = KeyFactory.getInstance("RSA");
            return Optional.of(new KeyPair(
                    rsa.generatePublic(new X509EncodedKeySpec(key.publicHalf().reveal())),
                    rsa.generatePrivate(
                            new PKCS8EncodedKeySpec(key.privateHalf().reveal()))));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has RSA", e);
        }
    }

    @Override
    public void close() {
        control.close();
    }
}
