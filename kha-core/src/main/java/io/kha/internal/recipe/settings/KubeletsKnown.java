package io.kha.internal.recipe.settings;

import io.kha.Host;
import io.kha.internal.adoption.FoundCluster;
import io.kha.internal.logs.Awaiting;
import io.kha.internal.model.KubeletServing;
import io.kha.internal.nodes.ServedPorts;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.components.ServingCertificate;
import io.kha.internal.recipe.kubeadm.SettingNotes;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.Kubeconfig;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** Refuses to bring serving certificates into a running cluster while the apiservers would lose a kubelet by checking them. */
public final class KubeletsKnown extends NamedStep implements MaintenanceStep {
    private static final String WOULD_FAIL =
            "once the apiservers check the kubelets' certificates, logs and exec would fail ";
    private static final String FIRST = " in a separate apply, and turn the kubelet serving certificates on afterwards";

    public KubeletsKnown() {
        super(StepId.SETTINGS_KUBELETS_KNOWN, "every kubelet can get a serving certificate");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(ServingCertificate.reads(scope), SettingNotes.reads(scope));
    }

    @Override
    public Decision decide(Seen seen, Fleet planned) {
        var fleet = planned.advisory();
        var masters = Apiservers.existing(fleet);
        if (masters.indexOf(seen.host()) != 0
                || masters.stream()
                        .noneMatch(master -> ServingCertificate.isUnused(master, fleet)
                                || ServingCertificate.isUnchecked(master, fleet))) {
            return Decision.satisfied();
        }
        var all = fleet.cluster().masters();
        if (2 * fleet.answering(all).size() < all.size()) {
            return Decision.satisfied(); // the settings are postponed, and these masters may not be able to leave
        }
        var absent = Where.nodes(fleet.cluster()).stream()
                .filter(node -> !fleet.answers(node))
                .map(Host::name)
                .toList();
        if (!absent.isEmpty()) {
            return Reported.refused(
                    fleet,
                    KubeletServing.SETTING,
                    Diagnostics.of(WOULD_FAIL + "on these hosts")
                            .withDetail(
                                    ", ",
                                    "which" + Repairs.silence(Where.nodes(fleet.cluster()), fleet)
                                            + " and so get no serving certificate: "
                                            + String.join(", ", absent)),
                    Repairs.wayBackAmong(Where.nodes(fleet.cluster()), fleet));
        }
        // The kubelets restart before the endpoint moves.
        var endpoint = SettingNotes.wanted(planned).lines(SettingGroup.ENDPOINT);
        if (!SettingNotes.inForce(SettingGroup.ENDPOINT, seen, planned)
                .orElse(endpoint)
                .equals(endpoint)) {
            return refused("the definition also changes the API endpoint", "change the endpoint" + FIRST);
        }
        return fleet.answers(Fleet.API)
                ? ofNodes(fleet)
                : refused(
                        "kha has to check that the definition lists every node, but the API does not answer, or kha-k8s is not on the class path",
                        "add kha-k8s, or bring the API back" + FIRST);
    }

    private static Decision ofNodes(Fleet fleet) {
        var others = new TreeMap<>(ApiLists.nodes(fleet));
        for (var host : Where.nodes(fleet.cluster())) {
            var stray = Optional.ofNullable(others.remove(host.name()))
                    .flatMap(KubeletsKnown::address)
                    .filter(address ->
                            !KubeletServing.names(fleet.cluster(), host).contains(address));
            if (stray.isPresent()) {
                return refused(
                        WOULD_FAIL + "on " + host + ": its node has the address " + stray.get()
                                + ", and the definition " + host.address(),
                        "give the kubelet the host's address" + FIRST);
            }
        }
        fleet.cluster().leaving().stream()
                .filter(host -> !fleet.answers(host))
                .forEach(dead -> others.remove(dead.name()));
        return others.isEmpty()
                ? Decision.satisfied()
                : Reported.refused(
                        fleet,
                        KubeletServing.SETTING,
                        Diagnostics.of(WOULD_FAIL + "on these nodes")
                                .withDetail(
                                        ". ",
                                        "They get no serving certificate, because they are neither masters nor workers in the definition: "
                                                + String.join(", ", others.keySet())),
                        Remedies.of(
                                        "remove these nodes first: by an apply that has them in ",
                                        Remedy.LEAVING.on(ApiLists.withAddresses(fleet, others.keySet())))
                                .line(". ", "They can come back as workers of the definition"));
    }

    /** Where apiservers ask a node's kubelet. */
    private static Optional<String> address(JsonNode node) {
        return FoundCluster.addresses(node).stream().findFirst();
    }

    private static Decision refused(String what, String remedy) {
        return Decision.refused(KubeletServing.SETTING, what, remedy);
    }

    /** Has a master ask each kubelet as its apiserver is about to. A flag or a unit of somebody else's can override kha's fields. */
    static List<Op> awaitServing(Fleet planned) {
        var fleet = planned.advisory();
        return fleet.answering(Where.nodes(fleet.cluster())).stream()
                .filter(node -> Roles.isNode(fleet.seen(node)))
                .<Op>map(node -> Awaiting.NODE.until(
                        "the kubelet of " + node + " answers with a certificate of the cluster's CA",
                        Apiservers.get(Kubeconfig.ADMIN, server(node, fleet), "/healthz"),
                        Duration.ofMinutes(2),
                        Duration.ofSeconds(1)))
                .toList();
    }

    private static String server(Host node, Fleet fleet) {
        var settings = fleet.cluster().node(node);
        int port = ServedPorts.kubeletPort(fleet.cluster(), node);
        var address =
                settings.kubeletArgs().getOrDefault("node-ip", node.address()).split(",", -1)[0];
        return "https://" + (address.contains(":") ? "[" + address + "]" : address) + ":" + port;
    }
}
