package io.kha.internal.download;

import java.io.IOException;
import java.net.URI;

/**
 * Makes a request with the environment's proxy and CAs. A proxy may enforce a site's policy, so its refusal is final. The CAs are used
 * only for a certificate that the client's own settings reject.
 */
public record Routes(Network network, Watcher watcher) {

    /** One try with these settings. */
    public interface Request<T, E extends IOException> {
        T over(Network route) throws Failed, E, InterruptedException;
    }

    /** Returns the request's result. A failure says which proxy variable was used. */
    public <T, E extends IOException> T send(URI server, Request<T, E> request) throws Failed, E, InterruptedException {
        try {
            return withCas(request);
        } catch (Failed e) {
            Stop.check(watcher);
            throw e.adding(network.proxyNote(server));
        }
    }

    /** More CAs from the start would displace Java's client certificate, and skopeo's certs.d. */
    private <T, E extends IOException> T withCas(Request<T, E> request) throws Failed, E, InterruptedException {
        try {
            return request.over(network);
        } catch (Failed e) {
            var environment = network.machine().filter(_ -> e.isOfTls()).orElseThrow(() -> e);
            try {
                return request.over(network.trusting(SystemCas.pem(environment)));
            } catch (Failed again) {
                throw again.isOfTls() ? again.adding(SystemCas.unusable(environment)) : again;
            }
        }
    }
}
