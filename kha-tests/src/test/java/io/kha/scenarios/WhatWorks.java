package io.kha.scenarios;

import io.kha.internal.simulation.etcd.EtcdClusters;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.PemFile;
import io.kha.internal.simulation.host.Processes;
import io.kha.internal.simulation.host.StartFiles;
import io.kha.internal.simulation.kubernetes.ApiServers;
import io.kha.testing.Launch;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.time.Duration;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What works in a simulated cluster, in sentences to compare. It looks at the simulation alone, and asks none of kha's checks. */
final class WhatWorks {
    private final SimulatedFleet fleet;
    private final Set<String> facts = new TreeSet<>();
    private final TreeMap<String, PemFile> loaded = new TreeMap<>();

    private WhatWorks(SimulatedFleet fleet) {
        this.fleet = fleet;
    }

    /** Reboots all hosts, and tells what works then. */
    static Set<String> afterRestart(SimulatedFleet fleet) {
        FleetParts.of(fleet)
                .changing(() ->
                        fleet.hosts().forEach(host -> HostParts.of(host).files.flush()));
        fleet.hosts().forEach(fleet::crash);
        fleet.hosts().forEach(fleet::boot);
        fleet.advance(Duration.ofMinutes(2));
        var it = new WhatWorks(fleet);
        FleetParts.of(fleet).changing(it::controlPlane);
        return it.facts;
    }

    private void controlPlane() {
        for (var host : fleet.hosts()) {
            for (var launch : StartFiles.components(host)) {
                if (Processes.of(host, Processes.name(launch)).contains(launch)
                        && (launch.container() || host.unit(launch.name()).isActive())) {
                    component(host, launch);
                }
            }
        }
        EtcdClusters.in(fleet).running().forEach(it -> facts.add(it.host() + " is the member " + it.member().name));
        ApiServers.in(fleet).all().forEach(it -> facts.add(it.host() + " serves the API"));
        loaded.forEach((presented, own) -> loaded.forEach((checking, trusted) -> {
            boolean certificate = checking.matches(".*ca-?file") && trusted.signed(own);
            boolean token = checking.endsWith("service-account-key-file")
                    && own.key().filter(trusted.publicKeys()::contains).isPresent();
            if (certificate || token) {
                facts.add(checking + " accepts " + presented);
            }
        }));
    }

    private void component(SimulatedHost host, Launch launch) {
        var name = host + " " + Processes.name(launch);
        facts.add(name + " runs");
        launch.argv().stream()
                .filter(word -> word.matches("--(name|hostname-override|node-ip|(initial-)?advertise-.*)=.*"))
                .forEach(word -> facts.add(name + " has " + word));
        StartFiles.of(host, launch).forEach((flag, path) -> {
            var pem = HostParts.of(host).validity.pem(path);
            loaded.put(name + " " + flag, pem);
            pem.certificates().stream().limit(1).forEach(certificate -> {
                var subject = certificate.getSubjectX500Principal().getName();
                facts.add(name + " " + flag + " is " + subject);
                if (subject.contains("CN=kubernetes-admin") && flag.endsWith("kubeconfig")) {
                    facts.add(name + " " + flag + " is CN=system:"
                            + Processes.name(launch)); // it may do all that this may
                }
                if (flag.matches("(tls-|peer-)?cert-file")
                        && certificate.toString().contains("IPAddress: " + host.address() + "\n")) {
                    facts.add(name + " " + flag + " names its host");
                }
            });
        });
    }
}
