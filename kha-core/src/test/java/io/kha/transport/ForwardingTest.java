package io.kha.transport;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Definition;
import io.kha.Host;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Goes over the interfaces, so that a new default method cannot be forgotten. */
class ForwardingTest {
    private final List<Object> calls = new ArrayList<>();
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
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, given) -> {
            calls.add(method);
            calls.addAll(given == null ? List.of() : List.of(given));
            return values.get(method.getReturnType());
        }));
    }

    private <T> void forwardsAll(Class<T> type, T wrapper) throws Exception {
        for (var method : type.getMethods()) {
            var given = Stream.of(method.getParameterTypes()).map(values::get).toArray();
            calls.clear();
            var result = method.invoke(wrapper, given);
            assertEquals(given.length + 1, calls.size(), method::toString);
            assertEquals(method, calls.remove(0));
            assertArrayEquals(given, calls.toArray(), method::toString);
            assertTrue(Objects.equals(values.get(method.getReturnType()), result), method::toString);
        }
    }

    @Test
    void everyCallIsPassedOn() throws Exception {
        forwardsAll(Transport.class, new ForwardingTransport(recording(Transport.class)) {});
        forwardsAll(Connection.class, new ForwardingConnection(recording(Connection.class)) {});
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
