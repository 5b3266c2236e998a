package io.kha.scenarios;

import io.kha.internal.simulation.etcd.EtcdClusters;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.PemFile;
import io.kha.internal.simulation.host.Processes;
import io.kha.internal.simulation.host.StartFiles;
import io.kha.internal.simulation.kubernetes.ApiServers;
import io.kha.internal.simulation.kubernetes.PodTokens;
import io.kha.internal.simulation.objects.ApiObjects;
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
        if (!ApiServers.in(fleet).all().isEmpty()) {
            fleet.ask("GET", "/api/v1/pods", "", ""); // which lets the controllers work
            FleetParts.of(fleet)
                    .changing(() ->
                            it.addons(ApiServers.in(fleet).all().getFirst().etcd().objects));
        }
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

    /** A pod starts only with its ConfigMaps, and does its work only if the API accepts it. */
    private void addons(ApiObjects objects) {
        for (var pod : objects.list("pods", "")) {
            var namespace = pod.at("/metadata/namespace").asString();
            boolean starts = pod.findValues("configMap").stream()
                    .allMatch(it ->
                            objects.get("configmaps", namespace, it.path("name").asString()) != null);
            if (starts
                    && pod.at("/spec").has("serviceAccountName")
                    && new PodTokens(fleet, objects).status(pod) == 200) {
                facts.add("the API accepts a pod of " + pod.at("/spec/serviceAccountName"));
                objects.list("services", namespace).stream()
                        .filter(it -> it.at("/spec/selector/k8s-app").equals(pod.at("/metadata/labels/k8s-app")))
                        .forEach(it -> facts.add("the Service " + it.at("/metadata/name") + " leads to a pod"));
            }
        }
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
                if (!flag.equals("etcd-certfile")) { // etcd accepts any client that its CA has signed
                    facts.add(name + " " + flag + " is " + subject);
                }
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
