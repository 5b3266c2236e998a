package io.kha.internal.checks;

import io.kha.Cni;
import io.kha.Kubeadm;
import io.kha.Programs;
import io.kha.Version;
import io.kha.internal.model.Draft;
import io.kha.internal.releases.AcceptedSettings;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Shown;
import io.kha.transport.Engine;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Checks that the settings of a cluster without kubeadm fit the rest of its definition. */
final class BinariesCheck implements Check {
    /** Flags by which kha finds the programs, or which bring kha's other settings. */
    private static final Set<String> OWN = Set.of(
            "config", "kubeconfig", "hostname-override", "leader-elect", "etcd-servers", "service-cluster-ip-range");

    @Override
    public void check(Draft draft, Findings findings) {
        var binaries = draft.binaries();
        if (binaries == null) {
            return;
        }
        if (draft.etcd().inContainer().orElse(false)) {
            findings.error(
                    "etcd",
                    "etcd is set to run in containers, but a cluster without kubeadm (`binaries`) uses systemd units",
                    KeyEdits.remove("etcd's mode", "etcd.mode"));
        }
        if (!draft.kubeadm().ignorePreflight().isEmpty()) {
            findings.warning(
                    "kubeadm.ignorePreflight",
                    "a cluster without kubeadm (`binaries`) has no preflight checks",
                    KeyEdits.remove("the setting"));
        }
        if (binaries.isPlainHttp()) {
            findings.warning(
                    "binaries.plainHttp",
                    "anyone who can reach etcd's ports (or a master's port 8080, before Kubernetes 1.20) has full control of the cluster",
                    KeyEdits.remove("plainHttp, unless the network is yours alone"));
        }
        binaries.dnsImage().ifPresent(image -> findings.image("binaries.dnsImage", image));
        if (!binaries.hasDns() && binaries.dnsImage().isPresent()) {
            findings.error(
                    "binaries.dnsImage",
                    "a DNS image is set, but the cluster's DNS is turned off",
                    Remedies.manual("remove dnsImage or withoutDns"));
        }
        packages(binaries.packages(), draft, findings);
        binaries.flanneld().ifPresent(version -> flanneld(version, draft, findings));
        Stream.of(Kubeadm.Component.values()).forEach(component -> flags(component, draft, findings));
    }

    private static void packages(List<String> names, Draft draft, Findings findings) {
        if (!names.isEmpty() && !(draft.programs() instanceof Programs.Present)) {
            findings.error(
                    "binaries.packages",
                    "`binaries.packages` and `programs` both name a source for the Kubernetes binaries",
                    Remedies.of("set ", findings.edit(Remedy.SET_PRESENT))
                            .orAfter(", ", "or ", KeyEdits.remove("the packages")));
        }
        names.stream()
                .filter(name -> !name.matches("[A-Za-z0-9][A-Za-z0-9+._-]{0,126}[A-Za-z0-9]"))
                .forEach(name -> findings.error(
                        "binaries.packages",
                        Shown.quoted(name) + " is not the name of a package",
                        "write the name without a version, for example kubernetes-master"));
    }

    private static void flanneld(String version, Draft draft, Findings findings) {
        var where = "binaries.flanneld";
        if (!version.matches("(0|[1-9]\\d{0,3})(\\.(0|[1-9]\\d{0,3})){2}")) {
            findings.error(
                    where, Shown.quoted(version) + " is not a version", "give all three parts, for example 0.14.0");
        } else if (!Version.parse(version).atLeast(0, 10)) {
            findings.warning(
                    where,
                    "flanneld " + version + " may add no rule for forwarding, and Docker drops forwarded packets",
                    "use 0.10.0 or later, or accept the pod network in the chain FORWARD");
        }
        if (draft.uses(Engine.CONTAINERD)) {
            findings.error(
                    where,
                    "flanneld as a systemd unit works only with Docker, but the runtime is containerd",
                    KeyEdits.remove("flanneld, so that flannel runs in pods"));
        }
        var network = draft.network();
        if (network != null
                && (network.kind() != Cni.Kind.FLANNEL
                        || network.podSubnet().contains(":")
                        || network.image().or(network::pluginImage).isPresent())) {
            findings.error(
                    where,
                    "flanneld as a systemd unit needs the pod network flannel, with IPv4 and without custom container images",
                    Remedies.of("set ", findings.edit(Remedy.SET_FLANNEL)));
        }
        findings.warning(
                where,
                "every node can read and change all of etcd, the cluster's Secrets too",
                KeyEdits.remove("flanneld unless you trust all nodes (flannel then runs in pods)"));
    }

    private static void flags(Kubeadm.Component component, Draft draft, Findings findings) {
        var where = "kubeadm.extraArgs." + component.name().toLowerCase(Locale.ROOT);
        for (var flag : draft.kubeadm().extraArgs(component).keySet()) {
            if (OWN.contains(flag) && !(flag.equals("config") && component == Kubeadm.Component.SCHEDULER)
                    || flag.equals("secure-port") && component == Kubeadm.Component.APISERVER) {
                findings.error(
                        where,
                        "the flag " + flag + " is set by kha from the rest of the definition",
                        KeyEdits.remove("the flag", where + "." + flag));
            } else if (draft.version()
                    .filter(v -> new AcceptedSettings(v).removedFlags(component).contains(flag))
                    .isPresent()) {
                findings.error(
                        where,
                        "the component no longer has the flag " + flag + " in Kubernetes " + draft.kubernetes(),
                        KeyEdits.remove("the flag", where + "." + flag));
            }
        }
    }
}
