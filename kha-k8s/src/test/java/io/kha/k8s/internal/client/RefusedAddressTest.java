package io.kha.k8s.internal.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.ErrorCode;
import io.kha.transport.TransportException;
import java.io.IOException;
import java.net.ConnectException;
import java.util.List;
import org.junit.jupiter.api.Test;

class RefusedAddressTest {
    private static Failure through(String host, TransportException.Kind kind, String words) {
        var tunnel = new TransportException(kind, host, words, new IOException("Connection refused"));
        var why = new ConnectException(tunnel.getMessage());
        why.initCause(tunnel);
        return new Failure("10.0.0.1 port 6443", why).fromAnyHost();
    }

    @Test
    void noRetryHelpsIfTunnelsAreForbidden() {
        var request = Request.get("/version");
        var down = through("m1", TransportException.Kind.UNREACHABLE, "no connection");
        var forbidden = through("m1", TransportException.Kind.REFUSED, "no forwarding");
        assertEquals(
                ErrorCode.API_UNAVAILABLE,
                Failure.exception(request, List.of(down)).code());
        assertEquals(
                ErrorCode.HOST_REFUSED,
                Failure.exception(request, List.of(forbidden)).code());
    }

    @Test
    void equalRefusalsAreOneReason_butAHostThatForbidsTunnelsIsNamed() {
        assertEquals(
                "10.0.0.1 port 6443: Connection refused; 10.0.0.1 port 6443: m3: no forwarding",
                Failure.words(List.of(
                        through("m1", TransportException.Kind.UNREACHABLE, "no connection"),
                        through("m2", TransportException.Kind.UNREACHABLE, "no connection"),
                        through("m3", TransportException.Kind.REFUSED, "no forwarding"))));
    }
}
