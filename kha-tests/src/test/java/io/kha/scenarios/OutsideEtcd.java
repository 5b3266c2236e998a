package io.kha.scenarios;

import io.kha.Etcd;
import io.kha.ExistingEtcd;
import io.kha.Host;
import io.kha.internal.pki.CertificateAuthority;
import io.kha.internal.pki.Issuer;
import io.kha.internal.pki.KeyMaker;
import io.kha.internal.pki.LeafRequest;
import io.kha.testing.SimulatedFleet;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** An etcd on simulated hosts that somebody else runs. */
final class OutsideEtcd {
    private static final Instant BEFORE = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration LONG = Duration.ofDays(36_000);
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final Issuer ISSUER = new Issuer(RANDOM, KeyMaker.ecdsa(RANDOM));

    static final CertificateAuthority CA = authority();

    private OutsideEtcd() {}

    static CertificateAuthority authority() {
        return ISSUER.authority("etcd", LONG, BEFORE);
    }

    /** Adds the credentials of a new client that an authority has signed. */
    static ExistingEtcd withClient(ExistingEtcd etcd, CertificateAuthority signer) {
        var client = ISSUER.leaf(signer, LeafRequest.client("client").validity(LONG), BEFORE);
        return etcd.credentials(CA.certificate(), client.certificate(), client.key());
    }

    static Etcd at(List<Host> members) {
        return Etcd.existing(e -> withClient(e.endpoints(urls(members)), CA));
    }

    static String[] urls(List<Host> members) {
        return members.stream()
                .map(member -> "https://" + member.address() + ":2379")
                .toArray(String[]::new);
    }

    /** Starts a new etcd. */
    static void start(SimulatedFleet fleet, List<Host> members) {
        var all = members.stream()
                .map(member -> member.name() + "=https://" + member.address() + ":2380")
                .collect(Collectors.joining(","));
        for (var member : members) {
            var host = fleet.host(member.name());
            host.install("etcd-server", "3.5.30-1");
            host.write("/etc/ssl/etcd/ssl/ca.pem", CA.certificate());
            host.write("/etc/systemd/system/etcd.service", """
                    [Service]
                    ExecStart=/usr/bin/etcd --name=%s --data-dir=/var/lib/etcd --initial-cluster=%s --initial-advertise-peer-urls=https://%s:2380 \
                    --advertise-client-urls=https://%3$s:2379 --trusted-ca-file=/etc/ssl/etcd/ssl/ca.pem
                    """.formatted(member.name(), all, member.address()));
            host.link("/etc/systemd/system/multi-user.target.wants/etcd.service", "/etc/systemd/system/etcd.service");
            fleet.crash(host);
            fleet.boot(host);
        }
    }
}
