package io.kha.transport;

import io.kha.Cluster;
import io.kha.Host;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.KeyPair;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Connects to hosts. kha has {@code io.kha.ssh.Ssh}, {@link Local}, {@link CommandTransport} and {@code io.kha.testing.SimulatedFleet}.
 * To wrap one, extend {@link ForwardingTransport}. Implementations are thread-safe; their connections are not.
 */
public interface Transport extends AutoCloseable {

    /**
     * Connects to a host. Blocks until the transport's own deadline at most.
     *
     * @throws TransportException if the host cannot be reached, has another identity than expected, or refuses
     * @throws InterruptedException if the calling thread is interrupted
     */
    Connection connect(Host host) throws TransportException, InterruptedException;

    /**
     * Connects to a host of a cluster, which tells the host's pool and {@linkplain Cluster#dnsName DNS name}. kha calls this method, so a
     * transport that wraps another one has to pass it on. The default is {@link #connect(Host)}, but it refuses a real host for
     * which the definition has a {@linkplain Cluster#ssh(Host) login}, since that would be lost.
     */
    default Connection connect(Host host, Cluster cluster) throws TransportException, InterruptedException {
        if (!cluster.ssh(host).isEmpty() && needsDownloads()) {
            throw new TransportException(
                    TransportException.Kind.REFUSED,
                    host.name(),
                    "the definition has SSH settings, which this transport would ignore: let it pass the cluster on when it connects, or remove ssh from the definition");
        }
        return connect(host);
    }

    /** Returns the addresses of a host's DNS name; none if it is unknown or no name server answers. The default asks this machine. */
    default List<String> resolve(String name) {
        try {
            return Stream.of(InetAddress.getAllByName(name))
                    .map(InetAddress::getHostAddress)
                    .toList();
        } catch (UnknownHostException _) {
            return List.of();
        }
    }

    /**
     * The Kubernetes API of these hosts, if the transport simulates it. Empty by default: the API is then reached through a
     * {@link Connection#tunnel tunnel}.
     */
    default Optional<Connection> cluster() {
        return Optional.empty();
    }

    /** The same for a transport whose hosts may have several clusters. The default is {@link #cluster()}. */
    default Optional<Connection> cluster(Cluster cluster) {
        return cluster();
    }

    /** The clock of the hosts. The default is this machine's clock. */
    default Clock clock() {
        return Clock.systemUTC();
    }

    /** Waits until this much time has passed by {@link #clock()}. */
    default void pause(Duration time) throws InterruptedException {
        Thread.sleep(time.toMillis());
    }

    /**
     * Returns an RSA key pair with 2048 bits, a different one each time, for simulated hosts whose keys need not be secret: this saves the
     * time to create keys. Empty by default, and for every transport to real hosts.
     */
    default Optional<KeyPair> simulatedKey() {
        return Optional.empty();
    }

    /**
     * Whether the hosts need the real binaries that a definition {@linkplain Cluster#downloads() downloads}. True by default. Simulated hosts
     * get small stand-ins, and nothing is downloaded for them. A transport that wraps another one has to pass this on.
     */
    default boolean needsDownloads() {
        return true;
    }

    /** Frees the transport's own resources. Does not close its connections. Further calls have no effect. */
    @Override
    default void close() {}
}
