package io.kha.internal.recipe.drift;

import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.internal.adoption.InForce;
import io.kha.internal.adoption.StaticPod;
import io.kha.internal.checks.Judgement;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.KubeadmDocuments;
import io.kha.internal.render.NodeShares;
import io.kha.internal.render.Patches;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Finds the flags in a master's manifests that do harm. It needs neither notes nor the API, which may be down because of them. */
record HarmfulFlags(Seen seen, Fleet fleet) {
    private boolean applies() {
        return NodeFile.areKnown(fleet.cluster()) && fleet.cluster().masters().contains(seen.host());
    }

    /** The manifests that have a component listen at another master's address or advertise it, as a copy of that master's file does. */
    List<Drift> ofOtherMasters(Remedies rewrite) {
        return Patches.TARGETS.stream()
                .filter(_ -> applies())
                .flatMap(pod -> ofOtherMaster(pod, rewrite).stream())
                .toList();
    }

    private Optional<Drift> ofOtherMaster(String pod, Remedies rewrite) {
        var cluster = fleet.cluster();
        var path = Apiservers.manifest(pod).path();
        var others = cluster.masters().stream()
                .filter(master -> !master.equals(seen.host()))
                .toList();
        var component = InForce.COMPONENTS.get(pod);
        var defined = component == null
                ? cluster.etcd().extraArgs()
                : cluster.kubeadm().extraArgs(component);
        var owners = new TreeMap<String, Host>();
        StaticPod.of(seen, pod)
                .flags()
                .forEach((flag, value) -> Judgement.listener(flag, value, others)
                        .filter(other -> !value.equals(defined.get(flag)) && !hasMoved(other))
                        .ifPresent(other -> owners.put("--" + flag, other)));
        return Optional.ofNullable(owners.firstEntry())
                .map(first -> new Drift(
                        path,
                        Drift.Kind.BROKEN,
                        "has the address of " + first.getValue() + " in " + Lists.few(List.copyOf(owners.keySet())),
                        new PutBack(path, seen, fleet).ofBroken("put this host's name and address into it", rewrite)));
    }

    /** The flags that kubeadm derives from the definition. Only another master tells an edit by hand from one of the definition. */
    List<Drift> ofDerived() {
        var cluster = fleet.cluster();
        var port = String.valueOf(cluster.kubeadm().bindPort());
        var manager = KubeadmDocuments.flags(cluster, seen.host(), Kubeadm.Component.CONTROLLER_MANAGER);
        return Stream.of(
                        derived(
                                "kube-apiserver",
                                "--secure-port",
                                it -> Optional.ofNullable(it.get("secure-port")),
                                port),
                        dataDir(),
                        peerPort(),
                        derived(
                                "kube-controller-manager",
                                "--allocate-node-cidrs or node subnet size",
                                flags -> Optional.of(NodeShares.effect(flags, cluster)),
                                NodeShares.effect(manager, cluster)),
                        unknownState())
                .flatMap(Optional::stream)
                .toList();
    }

    /** Only a person knows which directory has the member's newest data. */
    private Optional<Drift> dataDir() {
        UnaryOperator<String> plain = it -> it.replaceFirst("/+$", "");
        return derived(
                Judgement.ETCD,
                "--data-dir",
                flags -> Optional.ofNullable(flags.get("data-dir")).map(plain),
                plain.apply(fleet.cluster().etcd().dataDir()),
                _ -> Remedies.manual("give the flag the definition's value, with the member's data in that directory")
                        .on(seen.host()));
    }

    /** Of a flag's URLs, one with the definition's port is enough. */
    private Optional<Drift> peerPort() {
        var port = ":" + fleet.cluster().etcd().peerPort();
        return derived(
                Judgement.ETCD,
                "port in its peer URLs",
                flags -> Stream.of("listen-peer-urls", "initial-advertise-peer-urls")
                        .map(flag -> flags.getOrDefault(flag, port))
                        .filter(urls -> !urls.contains(port))
                        .findFirst()
                        .or(() -> Optional.of(port)),
                port);
    }

    private Optional<Drift> derived(
            String pod, String setting, Function<Map<String, String>, Optional<String>> value, String defined) {
        return derived(
                pod,
                setting,
                value,
                defined,
                putBack -> putBack.ofBroken("give the flag the definition's value", LostFiles.APPLY));
    }

    private Optional<Drift> derived(
            String pod,
            String setting,
            Function<Map<String, String>, Optional<String>> value,
            String defined,
            Function<PutBack, Remedies> remedy) {
        Function<Seen, Optional<String>> on =
                master -> Optional.of(StaticPod.of(master, pod).flags())
                        .filter(it -> !it.isEmpty())
                        .flatMap(value);
        if (!applies()
                || on.apply(seen).orElse(defined).equals(defined)
                || fleet.answering(fleet.cluster().masters()).stream()
                        .noneMatch(it -> on.apply(fleet.seen(it)).equals(Optional.of(defined)))) {
            return Optional.empty();
        }
        var path = Apiservers.manifest(pod).path();
        var what = "has another " + setting + " than the definition and other masters";
        return Optional.of(new Drift(path, Drift.Kind.BROKEN, what, remedy.apply(new PutBack(path, seen, fleet))));
    }

    /** A member with data ignores this flag, but etcd parses it first. */
    private Optional<Drift> unknownState() {
        var path = StackedEtcd.MANIFEST.path();
        return Optional.of(seen)
                .filter(_ -> applies() && fleet.cluster().etcd().isStacked())
                .map(it -> StaticPod.of(it, Judgement.ETCD).flags().get("initial-cluster-state"))
                .filter(state -> !state.matches("new|existing"))
                .map(_ -> new Drift(
                        path,
                        Drift.Kind.BROKEN,
                        "has an --initial-cluster-state with which etcd does not start",
                        new PutBack(path, seen, fleet).ofBroken("set the flag to existing", LostFiles.APPLY)));
    }

    /** If masters have exchanged their addresses, no file is wrong. */
    private boolean hasMoved(Host master) {
        return fleet.answers(master)
                && Known.orElse(
                        () -> Stream.ofNullable(StaticPod.of(fleet.advisory().seen(master), "kube-apiserver")
                                        .flags()
                                        .get("advertise-address"))
                                .anyMatch(it -> !it.equals(master.address())),
                        false);
    }
}
