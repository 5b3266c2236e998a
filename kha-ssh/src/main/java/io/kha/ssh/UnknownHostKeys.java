package io.kha.ssh;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.shell.BackgroundThreads;
import io.kha.internal.util.Lists;
import io.kha.transport.TransportException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import net.schmizz.sshj.Config;

/** See {@link Ssh#unknownHostKeys}. */
final class UnknownHostKeys {
    private UnknownHostKeys() {}

    static Map<String, String> of(
            Cluster cluster, Function<Host, Settings> logins, Config config, BackgroundThreads background)
            throws InterruptedException {
        var unknown = new LinkedHashMap<String, String>();
        var mayBeOff = Lists.concat(cluster.leaving(), cluster.outForRepair());
        for (var host : Lists.concat(cluster.hosts(), cluster.leaving())) {
            var login = logins.apply(host);
            var reached = login.reached(host, cluster.dnsName(host));
            var known =
                    KnownHosts.name(reached.known().address(), reached.known().port());
            try {
                if (login.system != null) {
                    unknown.putAll(login.system.unknownKey(login, host, cluster.dnsName(host)));
                    continue;
                }
                new Dial(login, config, reached, background)
                        .unknownKey(login.jump == null ? null : login.jump.take())
                        .ifPresent(key -> unknown.put(known, key.fingerprint() + " (" + key.type() + ")"));
            } catch (TransportException e) {
                if (!mayBeOff.contains(host)) {
                    throw e;
                }
            }
        }
        return Collections.unmodifiableMap(unknown);
    }
}
