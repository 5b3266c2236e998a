package io.kha.internal.download;

import io.kha.internal.util.Lists;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Makes a request with the environment's proxy and CAs. These are set for all programs of a machine, and may not suit a server. So a request
 * that fails through that proxy is made directly, and the CAs are used only for a certificate that the client's own settings reject.
 */
public final class Routes {
    private final Network network;
    private final Watcher watcher;

    // By origin, so that a route that times out does so once, and not for each file.
    private final Set<String> onlyDirect = ConcurrentHashMap.newKeySet();
    private final Set<String> onlyProxied = ConcurrentHashMap.newKeySet();

    /** One try with these settings. */
    public interface Request<T, E extends IOException> {
        T over(Network route) throws Failed, E, InterruptedException;
    }

    public Routes(Network network, Watcher watcher) {
        this.network = network;
        this.watcher = watcher;
    }

    /** Returns the result of the first route that works. */
    public <T, E extends IOException> T send(URI server, Request<T, E> request) throws Failed, E, InterruptedException {
        var origin = Addresses.origin(server);
        if (onlyDirect.contains(origin)) {
            try {
                return withCas(network.bypassing(), request);
            } catch (Failed _) {
                Stop.check(watcher);
                onlyDirect.remove(origin);
            }
        }
        try {
            return withCas(network, request);
        } catch (Failed e) {
            Stop.check(watcher);
            boolean proxied = network.proxyFor(server).isPresent() || e.is(Failed.Trait.REDIRECTED);
            if (!network.hasEnvironmentProxy() || !proxied || (!e.isPassing() && onlyProxied.contains(origin))) {
                throw e.adding(network.proxyNote(server));
            }
            return directly(server, request, e);
        }
    }

    /** Leaves out the environment's proxy for a server from now on. Returns whether that is a change. */
    boolean bypass(URI server) {
        return network.hasEnvironmentProxy() && onlyDirect.add(Addresses.origin(server));
    }

    private <T, E extends IOException> T directly(URI server, Request<T, E> request, Failed proxied)
            throws Failed, E, InterruptedException {
        try {
            var result = withCas(network.bypassing(), request);
            if (bypass(server)) {
                watcher.notice(network.bypassNotice(server));
            }
            return result;
        } catch (Failed direct) {
            if (direct.is(Failed.Trait.UNREACHABLE)) {
                onlyProxied.add(Addresses.origin(server));
                throw proxied.adding(Lists.with(network.proxyNote(server), "The server cannot be reached directly"));
            }
            if (direct.isLike(proxied)) {
                throw direct;
            }
            boolean tellsMore =
                    direct.isPassing() || direct.missing().isPresent() || proxied.is(Failed.Trait.UNREACHABLE);
            throw tellsMore && proxied.notBefore().isZero()
                    ? direct.adding(List.of("Through " + network.proxyName(server) + ", " + proxied.getMessage()))
                    : proxied.adding(List.of("Without " + network.proxyName(server) + ", " + direct.getMessage()));
        }
    }

    /** More CAs from the start would displace Java's client certificate, and skopeo's certs.d. */
    private <T, E extends IOException> T withCas(Network route, Request<T, E> request)
            throws Failed, E, InterruptedException {
        try {
            return request.over(route);
        } catch (Failed e) {
            var environment =
                    network.machine().filter(_ -> e.is(Failed.Trait.TLS)).orElseThrow(() -> e);
            try {
                return request.over(route.trusting(SystemCas.pem(environment)));
            } catch (Failed again) {
                throw again.is(Failed.Trait.TLS) ? again.adding(SystemCas.unusable(environment)) : again;
            }
        }
    }
}
