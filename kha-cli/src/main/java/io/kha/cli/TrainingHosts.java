package io.kha.cli;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.ssh.Ssh;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.ForwardingConnection;
import io.kha.transport.ForwardingTransport;
import io.kha.transport.Read;
import io.kha.transport.Reply;
import io.kha.transport.Tunnel;
import io.kha.transport.Watch;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Simulated hosts that cost what real ones do: each connection also logs in to this machine, and the API is behind SSH and TLS. */
final class TrainingHosts extends ForwardingTransport {
    private static final String LOOPBACK = "127.0.0.1";

    /** Each has the files {@code TYPE}, a user's key, and {@code TYPE.known}, with the host key of that type. */
    private static final List<String> KEY_TYPES = List.of("ed25519", "ecdsa", "rsa");

    private final SimulatedFleet fleet;
    private final Cluster cluster;
    private final int sshPort;

    TrainingHosts(SimulatedFleet fleet, Cluster cluster, int sshPort) {
        super(fleet);
        this.fleet = fleet;
        this.cluster = cluster;
        this.sshPort = sshPort;
    }

    @Override
    public Optional<Connection> cluster() {
        return Optional.empty();
    }

    @Override
    public Optional<Connection> cluster(Cluster any) {
        return Optional.empty();
    }

    @Override
    protected Connection wrap(Host host, Connection simulated) throws InterruptedException {
        var type = KEY_TYPES.get(cluster.hosts().indexOf(host) % KEY_TYPES.size());
        var real = Ssh.as(System.getProperty("user.name"))
                .key(Path.of(type))
                .knownHosts(Path.of(type + ".known"))
                .connect(Host.of(host.name(), LOOPBACK).port(sshPort), cluster);
        return new ForwardingConnection(simulated) {
            @Override
            public Reply execute(Batch batch, Watch watch) throws InterruptedException {
                real.execute(harmlessReads(), Watch.NONE);
                return super.execute(batch, watch);
            }

            @Override
            public Tunnel tunnel(String address, int port) throws InterruptedException {
                var master = cluster.masters().stream()
                        .filter(it -> it.address().equals(address))
                        .findAny()
                        .orElse(host);
                return real.tunnel(LOOPBACK, TrainingApi.serveOnce(fleet.host(master.name())));
            }

            @Override
            public void close() {
                real.close();
                super.close();
            }
        };
    }

    /** A plan's own reads would ask this machine's services and network. */
    private static Batch harmlessReads() {
        var file = Path.of("cluster.yaml").toAbsolutePath().toString();
        return Batch.reading(List.of(
                Read.file(file),
                Read.text(file),
                Read.secret(file),
                Read.file(file + ".absent"),
                new Read.Certificates(file),
                new Read.Package("bash"),
                new Read.Sysctl("kernel.ostype"),
                Read.command("echo", "kha")));
    }
}
