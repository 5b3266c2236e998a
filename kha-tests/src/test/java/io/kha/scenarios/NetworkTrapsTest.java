package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Addons;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Drill;
import io.kha.Endpoint;
import io.kha.HttpProxy;
import io.kha.Leader;
import io.kha.Manifests;
import io.kha.Oidc;
import io.kha.Secret;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.Program;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Name servers, ports that pods take, masters with one host name, and an issuer behind a proxy. */
class NetworkTrapsTest extends WithSnapshots {
    private static final String RESOLVER = "/etc/resolv.conf";
    private static final String HOST_PORT = "{containerPort: 443, hostPort: 8443}";
    private static final HttpProxy PROXY =
            HttpProxy.at("http://proxy.example.org:3128").noProxy(".example.org");

    /** The problems that have some words. */
    private List<String> problems(Cluster planned, String words) {
        return kha.plan(planned).problems().stream()
                .map(problem ->
                        problem.severity() + " " + problem.where() + ": " + problem.what() + ": " + problem.remedy())
                .filter(problem -> problem.contains(words))
                .toList();
    }

    private void has(Cluster planned, String words, String beginning) {
        var found = problems(planned, words);
        assertTrue(found.size() == 1 && found.getFirst().startsWith(beginning), found::toString);
    }

    private void lacks(Cluster planned, String words) {
        assertEquals(List.of(), problems(planned, words));
    }

    @ParameterizedTest
    @ValueSource(strings = {"units", "stacked", "apart", "binaries"})
    @TakesTurns
    void aBuildWhoseDnsWouldNotStartIsRefused(String layout) {
        define(layout);
        start(SimulatedFleet.of(hosts));
        lacks(cluster, "name server");
        host(5).write(RESOLVER, "# none\n");
        has(cluster, "d.upstream", "WARNING ip-10-0-0-6: /etc/resolv.conf has no name server");
        host(0).write(RESOLVER, "");
        has(cluster, "d.upstream", "ERROR ip-10-0-0-1, ip-10-0-0-6: /etc/resolv.conf has no name server");
        fleet.hosts().forEach(host -> host.write(RESOLVER, "nameserver 127.0.0.53\n"));
        has(cluster, "name server 127.0.0.53", "ERROR");
        lacks(cluster.with(c -> c.dns(d -> d.upstream("10.0.0.1"))), "name server");
        fleet.hosts().forEach(host -> host.write("/etc/pods.conf", "nameserver 10.0.0.53\n"));
        lacks(cluster.with(c -> c.kubeadm(k -> k.kubelet(Map.of("resolvConf", "/etc/pods.conf")))), "name server");

        for (var host : fleet.hosts()) {
            host.write("/etc/systemd/system/systemd-resolved.service", "[Service]\nExecStart=/usr/bin/true\n");
            host.start("systemd-resolved.service");
            host.write("/run/systemd/resolve/resolv.conf", "nameserver 10.0.0.53\n");
        }
        lacks(cluster, "name server");
        fleet.hosts().forEach(host -> host.write("/run/systemd/resolve/resolv.conf", "# No DNS servers known.\n"));
        has(cluster, "/run/systemd/resolve/resolv.conf has no name server", "ERROR");
    }

    @Test
    void kubeDnsStartsWithoutANameServer() {
        start(SimulatedFleet.of(hosts));
        fleet.hosts().forEach(host -> host.write(RESOLVER, ""));
        has(cluster.with(c -> c.kubernetes("1.10.13")), "has no name server", "WARNING");
    }

    private static String pods(String port, String fields) {
        return "{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: ingress}, spec: {selector: {matchLabels: {a: b}},"
                + " template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: 'nginx:1', ports: ["
                + port + "]}]" + fields + "}}}}";
    }

    private Cluster with(String port, String fields) {
        return cluster.with(c -> c.addons(Addons.of(Manifests.of("ingress", pods(port, fields)))));
    }

    @Test
    void manifestsThatTakeAPortOnNodesThatServeItAreRefused() {
        start(SimulatedFleet.of(hosts));
        var everywhere = ", tolerations: [{operator: Exists}]";
        var port = "the port ";
        lacks(with(HOST_PORT, ""), port);
        has(
                with(HOST_PORT, everywhere),
                port,
                "ERROR add-on ingress: the pods of DaemonSet ingress take the port 8443 of the API's endpoint on ip-10-0-0-1:");
        lacks(with("{containerPort: 8443}", everywhere), port);
        lacks(with("{containerPort: 1, hostPort: 8443, protocol: UDP}", everywhere), port);
        lacks(with(HOST_PORT, everywhere + ", nodeSelector: {kubernetes.io/hostname: ip-10-0-0-6}"), port);
        has(with(HOST_PORT, everywhere + ", nodeSelector: {edge: 'yes'}"), port, "WARNING");
        has(with("{containerPort: 10250}", ", hostNetwork: true"), "the port 10250 of the kubelet", "ERROR");

        cluster = cluster.with(c -> c.endpoint(Endpoint.nodeProxy()));
        has(with("{containerPort: 8443}", ", hostNetwork: true, nodeSelector: {edge: 'yes'}"), port, "ERROR");
        lacks(with("{containerPort: 1, hostPort: 8443, hostIP: 10.0.0.6}", ""), port);
    }

    @Test
    void aKubeletsOwnPortCountsInPlaceOfTheUsualOne() {
        start(SimulatedFleet.of(hosts));
        cluster = cluster.with(c -> c.kubeadm(k -> k.kubelet(Map.of("port", 11_250))));
        has(with("{containerPort: 11250}", ", hostNetwork: true"), "the port 11250 of the kubelet", "ERROR");
        lacks(with("{containerPort: 10250}", ", hostNetwork: true"), "the port ");
    }

    @Test
    void aMastersResolverStaysOutOfTheKubeletsConfigMap() {
        define("init");
        start(SimulatedFleet.of(hosts));
        host(0).write("/etc/systemd/system/systemd-resolved.service", "[Service]\nExecStart=/usr/bin/true\n");
        host(0).start("systemd-resolved.service");
        host(0).write("/run/systemd/resolve/resolv.conf", "nameserver 10.0.0.53\n");
        Converged.to(kha, cluster);
        ranInOrder("kubeadm init.*forget-resolver.*kubeadm join");
        cluster = cluster.with(c -> c.kubeadm(k -> k.kubelet(Map.of("maxPods", 90))));
        apply(kha.plan(cluster));
        ranInOrder("set-kubelet.*forget-resolver.*set-kubelet");

        var map = "/api/v1/namespaces/kube-system/configmaps/kubelet-config";
        var earlier = fleet.ask("GET", map, "", "")
                .body()
                .replace("maxPods", "resolvConf: /run/systemd/resolve/resolv.conf\\nmaxPods");
        assertEquals(200, fleet.ask("PUT", map, "application/json", earlier).status());
        lacks(cluster, "no pod would start");
        has(cluster.with(c -> c.workers(hosts.subList(4, 6))), "no pod would start", "ERROR ip-10-0-0-5:");
        cluster = cluster.with(c -> c.kubernetes("1.36.2"));
        apply(kha.plan(cluster));
        lacks(cluster.with(c -> c.workers(hosts.subList(4, 6))), "no pod would start");
    }

    private void ranInOrder(String pattern) {
        var log = fleet.log().toString();
        assertTrue(log.matches("(?s).*" + pattern + ".*"), log);
        fleet.forget();
    }

    @Test
    void verifyNamesAPodThatHasTheEndpointsPort() {
        build("units");
        var pod =
                "{metadata: {name: ingress}, spec: {nodeName: ip-10-0-0-1, containers: [{name: c, image: 'nginx:1', ports: ["
                        + HOST_PORT + "]}]}}";
        assertEquals(
                201,
                fleet.ask("POST", "/api/v1/namespaces/default/pods", "application/json", pod)
                        .status());
        says(
                "ERROR network/ports ip-10-0-0-1: the pod default/ingress has the port 8443 of the API's endpoint",
                kha.verify(cluster).findings());
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void aChartThatTakesAPortFailsItsApplyAndHoldsUpNothingElse() throws IOException {
        build("units");
        var without = newFile();
        kha.backup(cluster, without);
        Files.createDirectories(folder.resolve("ingress/templates"));
        Files.writeString(folder.resolve("ingress/Chart.yaml"), "{apiVersion: v2, name: ingress, version: 1.0.0}");
        Files.writeString(
                folder.resolve("ingress/templates/pods.yaml"),
                pods("{containerPort: 443, hostPort: {{ .Values.port }} }", ", tolerations: [{operator: Exists}]"));
        var helm = Addons.none().helm(Files.writeString(folder.resolve("helm"), "#!/bin/sh\n"));
        var chart = Chart.of("ingress", folder.resolve("ingress"));
        var taking = cluster.with(c -> c.addons(helm.add(List.of(chart.values(Map.of("port", 8443))))));
        says("take the port 8443 of the API's endpoint", kha.apply(kha.plan(taking)));
        has(taking, "take the port 8443", "WARNING add-on ingress");
        assertEquals(List.of(), kha.plan(taking).errors());
        assertEquals(List.of(), kha.plan(cluster).errors());
        assertEquals(List.of(), kha.planReset(taking).errors());
        apply(kha.planRestore(taking, without));
        says("take the port 8443 of the API's endpoint", kha.apply(kha.plan(taking)));
        Built.withoutHistory(fleet); // so the restore cannot tell that the chart is new, and installs it
        apply(kha.planRestore(taking, without));
        Converged.to(kha, cluster.with(c -> c.addons(helm.add(List.of(chart.values(Map.of("port", 9443)))))));
    }

    @Test
    void aRestoreIsOnlyWarnedOfManifestsThatTakeAPort() {
        build("units");
        var backup = newFile();
        kha.backup(cluster, backup);
        var taking = with(HOST_PORT, ", tolerations: [{operator: Exists}]");
        apply(kha.planRestore(taking, backup));
        has(taking, "take the port 8443", "ERROR add-on ingress");
        Built.withoutHistory(fleet); // so the restore cannot tell that the manifest is new, and installs it
        var restore = kha.planRestore(taking, backup);
        assertEquals(List.of(), restore.errors());
        says("take the port 8443", restore.problems());
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"units", "binaries"})
    @TakesTurns
    void amongMastersWithOneHostNameTheProgramsTellWhichOneLeads(String layout) {
        cluster = cluster.with(c -> c.masters(hosts.subList(0, 3)));
        define(layout);
        start(SimulatedFleet.of(hosts));
        lacks(cluster, "same host name");
        fleet.hosts().forEach(host -> host.sysctl("kernel.hostname", "ubuntu"));
        has(cluster, "same host name", "WARNING ip-10-0-0-1, ip-10-0-0-2, ip-10-0-0-3:");
        apply(kha.plan(cluster));
        lacks(cluster, "same host name");
        assertEquals(List.of(), kha.verify(cluster).findings());
        fleet.crash(host(0));
        fleet.advance(Duration.ofMinutes(1));
        assertEquals(
                Optional.of("ip-10-0-0-2"),
                kha.status(cluster).leader(Leader.SCHEDULER).host());
        fleet.boot(host(0));
        host(0).sysctl("kernel.hostname", "ubuntu");
        fleet.advance(Duration.ofMinutes(1));
        assertEquals(
                Optional.of("ip-10-0-0-2"),
                kha.status(cluster).leader(Leader.SCHEDULER).host());
        assertTrue(kha.verify(cluster).healthy());
        kha.run(kha.drill(cluster, d -> d.parts(Drill.SCHEDULER, Drill.CONTROLLER_MANAGER)))
                .orThrow();

        fleet.program(
                "kubectl",
                (_, argv, _) -> argv.contains("--insecure-skip-tls-verify")
                        ? Program.failed(1, "Error from server (Forbidden)")
                        : Program.ok("ok"));
        var status = kha.status(cluster);
        assertFalse(status.leader(Leader.SCHEDULER).known());
        says("ip-10-0-0-1 or ip-10-0-0-2 or ip-10-0-0-3, which have the same host name", status.unknown());
        var report = kha.run(kha.drill(cluster, d -> d.parts(Drill.SCHEDULER)));
        says(
                "kha cannot tell which host is the leader of scheduler, so nothing was stopped",
                report.toString().replaceAll("\\s+", " "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"units", "binaries"})
    @TakesTurns
    void apiserversAndVerifyAskAnIssuerThroughTheProxy(String layout) {
        build(layout);
        var issuer = "https://login.example.com/tenant";
        var direct = cluster.with(c -> c.system(s -> s.proxy(PROXY))
                .kubeadm(k -> k.oidc(Oidc.issuer(issuer).clientId("kubernetes"))));
        has(direct, "apiserverProxy", "WARNING");
        lacks(direct.with(c -> c.system(s -> s.proxy(PROXY.noProxy("example.com")))), "apiserverProxy");
        fleet.program(
                "curl",
                (_, argv, _) -> argv.contains("*")
                        ? Program.failed(28, "curl: (28) Connection timed out\n")
                        : Program.ok("{\"issuer\": \"" + issuer + "\"}"));
        var proxied = direct.with(c -> c.kubeadm(k -> k.apiserverProxy(true)));
        var diff = Converged.to(kha, proxied).diff();
        says("0.0.0.0/0,::/0,localhost,.svc,.cluster.local,.example.org", diff);
        if (layout.equals("binaries")) {
            var login =
                    proxied.with(c -> c.system(s -> s.proxy(PROXY.user("kha").password(Secret.of("hunter2")))));
            says("restart kube-apiserver", Converged.to(kha, login).diff());
        } else {
            says("HTTPS_PROXY", diff);
            Built.withoutHistory(fleet);
            assertTrue(kha.adopt(hosts.getFirst()).kubeadm().hasApiserverProxy());
            says("the proxy's password would be visible in", refusal(() -> {
                var _ = proxied.with(
                        c -> c.system(s -> s.proxy(PROXY.user("kha").password(Secret.of("hunter2")))));
            }));
        }
        var dropped = kha.plan(direct);
        says("apiserver", dropped.diff());
        apply(dropped);
        assertTrue(kha.plan(direct).isUpToDate());
        says(
                "if they need the proxy, set .kubeadm(k -> k.apiserverProxy(true))",
                kha.verify(direct).findings());
    }
}
