package io.kha.internal.operations;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Diagnostic.Severity;
import io.kha.Host;
import io.kha.internal.nodes.PodTraffic;
import io.kha.internal.nodes.ServedPorts;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Finding;
import io.kha.transport.CommandAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The findings of a deep verification. What was not tried is a finding too. */
final class ProbeFindings {
    static final String PODS = "deep/pods";
    static final String NETWORK = "deep/network";
    static final String DNS = "deep/dns";
    static final String CLEANUP = "deep/cleanup";
    private static final String LOGS = "deep/logs";
    private static final String EXEC = "deep/exec";
    private static final String SIGNALS = "deep/signals";
    private static final String MTU = "deep/mtu";
    private static final String SERVICE = "deep/service";
    private static final String UPSTREAM = "deep/upstream";
    static final List<String> CHECKS =
            List.of(PODS, LOGS, EXEC, SIGNALS, NETWORK, MTU, SERVICE, DNS, UPSTREAM, CLEANUP);

    private final Cluster cluster;
    private final List<Finding> all = new ArrayList<>();
    private final List<String> withoutUpstream = new ArrayList<>();

    ProbeFindings(Cluster cluster) {
        this.cluster = cluster;
    }

    void error(String check, String host, String what, Object... remedy) {
        all.add(classified(Severity.ERROR, check, host, what, Remedies.of(remedy)));
    }

    void warning(String check, String host, String what, Object... remedy) {
        all.add(classified(Severity.WARNING, check, host, what, Remedies.of(remedy)));
    }

    private Finding classified(Severity severity, String check, String host, String what, Remedies remedy) {
        return new Finding(remedy.to(Diagnostic.finding(severity, check, host, what, ""), cluster.wording()));
    }

    /**
     * Judges what a pod has said.
     *
     * @param peer the node of the pod that it has talked to
     */
    void add(ProbePod pod, String peer, CommandAnswer logs, CommandAnswer probe) {
        var node = pod.node().name();
        var kubelet = ServedPorts.toReachKubelet(pod.node(), cluster);
        if (!logs.ok() || ProbePod.found("signal", logs.out()).isEmpty()) {
            error(LOGS, node, "`kubectl logs` does not show what a pod has written: " + said(logs), kubelet);
        }
        if (!probe.ok()) {
            error(
                    EXEC,
                    node,
                    "`kubectl exec` fails, so the network, the Service and DNS were not fully tested from this node: "
                            + said(probe),
                    kubelet);
        }
        // Some kernels give only the processes of exec a label that may not signal.
        Stream.of(logs, probe)
                .flatMap(answer -> ProbePod.found("signal", answer.out()).stream())
                .filter(result -> !result.equals("ok"))
                .findFirst()
                .ifPresent(result -> error(
                        SIGNALS,
                        node,
                        "a process in a pod cannot signal its own child: " + result,
                        Remedies.of(
                                "look for a denial by AppArmor or SELinux in ",
                                Remedies.inspect(node, "journalctl -k"),
                                " on the host, and ",
                                Remedy.APPLY.as("apply a plan"))));
        network(pod, peer, probe.out());
        services(node, probe.out());
    }

    private void network(ProbePod pod, String peer, String output) {
        var node = pod.node().name();
        int mtu = ProbePod.mtu(output);
        for (var address : ending("peer", " silent", output)) {
            error(
                    NETWORK,
                    node,
                    "a pod gets no answer from a pod on " + peer + " (" + address + ")",
                    PodTraffic.advice(cluster.network()) + ", and check on both"
                            + " that the kernel forwards packets and no firewall drops them",
                    PodTraffic.offloading(cluster));
        }
        for (var address : ending("peer", " small", output)) {
            error(
                    MTU,
                    node,
                    "small packets pass between a pod and a pod on " + peer + " (" + address
                            + "), but packets as large as the pod's MTU, " + mtu + " bytes, are lost",
                    "give all links between the two nodes the same MTU, or lower the MTU of the pod network");
        }
        if (pod.mtu() > 0 && mtu > pod.mtu()) {
            warning(
                    MTU,
                    node,
                    "a new pod has an MTU of " + mtu + ", but its node only " + pod.mtu()
                            + ", so large answers from outside the cluster can be lost",
                    Remedy.APPLY
                            .as("apply a plan")
                            .orAfter(", ", "or lower the MTU in the settings of the pod network"));
        }
    }

    private void services(String node, String output) {
        var proxy = cluster.serviceProxy().isKubeProxy() ? "kube-proxy" : "the network that replaces kube-proxy";
        for (var address : ending("service", " silent", output)) {
            error(
                    SERVICE,
                    node,
                    "a pod gets no answer from a new Service at " + address,
                    "read the log of " + proxy
                            + " on this node, and look for firewall rules that drop the Services' addresses");
        }
        if (ProbePod.found("name", output).contains("silent")) {
            error(
                    DNS,
                    node,
                    "a pod cannot look up the name of a new Service, so names outside the cluster were not tested",
                    "check that pods can reach Services, and read the DNS logs with ",
                    Remedies.inspect(List.of(), "kubectl -n kube-system logs -l k8s-app=kube-dns"));
        } else if (ProbePod.found("upstream", output).contains("silent")) {
            withoutUpstream.add(node);
        }
    }

    private static List<String> ending(String subject, String end, String output) {
        return ProbePod.found(subject, output).stream()
                .filter(line -> line.endsWith(end))
                .map(line -> line.substring(0, line.length() - end.length()))
                .toList();
    }

    static String said(CommandAnswer answer) {
        var words = answer.err().strip().replace("\n", "; ");
        if (answer.exit() == CommandAnswer.NO_TIME) {
            return "no answer in time";
        }
        return words.isEmpty() ? "exit status " + answer.exit() + ", and no message" : words;
    }

    /** A site without any names a master as the upstream, so that CoreDNS starts. */
    private boolean hasNoNameServer() {
        var upstream = cluster.dns().upstream();
        return !upstream.isEmpty()
                && cluster.masters().stream().map(Host::address).toList().containsAll(upstream);
    }

    List<Finding> all() {
        var found = new ArrayList<>(all.stream().distinct().toList()); // a single node has two pods
        if (!withoutUpstream.isEmpty()) {
            found.add(classified(
                    hasNoNameServer() ? Severity.WARNING : Severity.ERROR,
                    UPSTREAM,
                    "",
                    "pods cannot look up names outside the cluster: its DNS gets no answer from the upstream name servers (asked on "
                            + withoutUpstream.getFirst()
                            + (withoutUpstream.size() > 1 ? " and " + (withoutUpstream.size() - 1) + " more)" : ")"),
                    Remedies.of("let pods reach the servers in the nodes' resolv.conf")
                            .orAfter(", ", "or name others in ", Remedy.DNS_UPSTREAM)));
        }
        return found;
    }
}
