package io.kha.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.only;
import static org.mockito.Mockito.verify;

import io.kha.Cluster;
import io.kha.Definition;
import io.kha.Host;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Goes over the interfaces, so that a new default method cannot be forgotten. */
class ForwardingTest {
    private final Map<Class<?>, Object> values = new HashMap<>();

    ForwardingTest() {
        var cluster = Definition.parse(
                "{name: a, kubernetes: 1.35.8, masters: [10.0.0.11], network: {bridge: 10.244.0.0/16}}");
        values.putAll(Map.of(String.class, "text", int.class, 7, boolean.class, true, Duration.class, Duration.ZERO));
        values.putAll(Map.of(Cluster.class, cluster, Host.class, Host.of("10.0.0.11"), Clock.class, Clock.systemUTC()));
        values.putAll(Map.of(Batch.class, Batch.reading(List.of()), Reply.class, new Reply(List.of(), Map.of())));
        values.putAll(Map.of(List.class, List.of("one"), Optional.class, Optional.of("some")));
        for (var type : List.of(Connection.class, Lease.class, Tunnel.class, Watch.class)) {
            values.put(type, recording(type));
        }
    }

    private <T> T recording(Class<T> type) {
        return mock(type, call -> values.get(call.getMethod().getReturnType()));
    }

    private <T> void forwardsAll(Class<T> type, UnaryOperator<T> wrap) throws Exception {
        for (var method : type.getMethods()) {
            var given = Stream.of(method.getParameterTypes()).map(values::get).toArray();
            var inner = recording(type);
            var result = method.invoke(wrap.apply(inner), given);
            method.invoke(verify(inner, only()), given);
            assertEquals(values.get(method.getReturnType()), result, method::toString);
        }
    }

    @Test
    void everyCallIsPassedOn() throws Exception {
        forwardsAll(Transport.class, inner -> new ForwardingTransport(inner) {});
        forwardsAll(Connection.class, inner -> new ForwardingConnection(inner) {});
    }

    @Test
    void bothWaysToConnectAreWrapped() throws Exception {
        var wrapped = recording(Connection.class);
        var transport = new ForwardingTransport(recording(Transport.class)) {
            @Override
            protected Connection wrap(Host host, Connection connection) {
                return wrapped;
            }
        };
        assertSame(wrapped, transport.connect(Host.of("10.0.0.11")));
        assertSame(wrapped, transport.connect(Host.of("10.0.0.11"), (Cluster) values.get(Cluster.class)));
    }
}
