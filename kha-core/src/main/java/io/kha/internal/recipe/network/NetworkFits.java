package io.kha.internal.recipe.network;

import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.recipe.base.HostAddresses;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.remedy.Retry;
import io.kha.internal.render.ApiserverProxy;
import io.kha.internal.render.TokenIssuer;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.List;
import java.util.Locale;

/**
 * Holds the cluster's network against the nodes': MTU, name servers, addresses, routes, ports and host names. Most of that is told by the
 * review, because the whole plan decides how grave it is: a cluster that runs, or is restored, cannot choose other networks.
 */
public final class NetworkFits extends NamedStep implements Reviewer {
    private static final Read.Sysctl HOST_NAME = new Read.Sysctl("kernel.hostname");

    public NetworkFits() {
        super(StepId.NETWORK_FIT, "the host is compatible with the cluster's network");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var cluster = scope.cluster();
        return Lists.concat(
                Lists.with(Roles.reads(), HostAddresses.READ, Overlaps.ROUTES, HOST_NAME),
                NameServers.reads(scope.host(), cluster),
                cluster.network().mtu().isPresent() ? BridgeMtu.READS : List.of());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return fleet.cluster()
                .network()
                .mtu()
                .flatMap(mtu -> BridgeMtu.ofNode(seen, fleet)
                        .filter(own -> own < mtu)
                        .<Decision>map(own -> Reported.refused(
                                fleet,
                                seen.host().name(),
                                "pods would get an MTU of " + mtu + ", but the host's interface has " + own,
                                Remedies.of(
                                                "set ",
                                                Remedy.MTU.mention(),
                                                Remedies.set("network.mtu", own),
                                                " to ",
                                                own,
                                                " or less")
                                        .orAfter(", ", "or remove it", Remedies.remove("network.mtu")))))
                .orElseGet(Decision::satisfied);
    }

    @Override
    public Review review() {
        return new Review(Topic.NETWORK, NetworkFits::problems);
    }

    private static List<Diagnostic> problems(Draft plan) {
        try {
            return known(plan);
        } catch (UnknownRead u) {
            if (u.why() == UnknownRead.Why.UNASKED && u.host().equals(Fleet.API)) {
                throw u;
            }
            return List.of(Retry.now(Diagnostic.warning(
                    u.host().name(),
                    "the hosts' networks and name servers were not checked: " + u.getMessage(),
                    "plan again")));
        }
    }

    private static List<Diagnostic> known(Draft plan) {
        var fleet = plan.fleet();
        var nodes = fleet.answering(Where.nodes(fleet.cluster()));
        var bare = nodes.stream()
                .filter(node -> !fleet.seen(node).get(Roles.KUBELET).exists())
                .toList();
        boolean founding = bare.size() == nodes.size()
                && ControlPlane.allAnswer(fleet)
                && !Trait.ENDS_RESTORE.isIn(plan.recipe())
                && ControlPlane.existingEtcd(fleet).isEmpty();
        boolean awaitsDns = StepId.DNS_READY.isAmong(plan.steps());
        return Lists.concat(
                Overlaps.problems(fleet, bare, founding),
                NameServers.problems(fleet, awaitsDns ? nodes : bare, founding && awaitsDns),
                SharedResolver.refusals(fleet, bare),
                TakenPorts.refusals(plan),
                hostNames(fleet, bare),
                issuers(plan, founding));
    }

    /** Only while one of them can be renamed without a reboot. */
    private static List<Diagnostic> hostNames(Fleet fleet, List<Host> bare) {
        var byName = Lists.grouped(
                fleet.answering(fleet.cluster().masters()),
                master -> fleet.seen(master).get(HOST_NAME).toLowerCase(Locale.ROOT));
        return byName.entrySet().stream()
                .filter(named -> named.getValue().size() > 1 && !named.getKey().isEmpty())
                .filter(named -> named.getValue().stream().anyMatch(bare::contains))
                .map(named -> Diagnostic.warning(
                        names(named.getValue()),
                        "these masters have the same host name, " + Shown.quoted(named.getKey())
                                + ", so leases and events will not tell them apart",
                        "give each new master a unique host name with `hostnamectl set-hostname`"))
                .toList();
    }

    /** Only when apiservers start or change: masters may well reach an issuer directly. */
    private static List<Diagnostic> issuers(Draft plan, boolean founding) {
        var cluster = plan.fleet().cluster();
        if (cluster.kubeadm().hasApiserverProxy() || !(founding || Trait.SETS_CONTROL_PLANE.isAmong(plan.steps()))) {
            return List.of();
        }
        return TokenIssuer.of(cluster).stream()
                .filter(issuer -> ApiserverProxy.wouldCarry(issuer, cluster))
                .map(issuer -> Reported.warning(
                        plan.fleet(),
                        "kubeadm",
                        "the hosts have a proxy, but apiservers connect to the OIDC issuer " + issuer.url()
                                + " without it",
                        Remedies.of("set ", Remedy.APISERVER_PROXY)
                                .or("or, if masters reach the issuer directly, add its name to the proxy's noProxy")))
                .toList();
    }

    /** Hosts for a message, which stays short in a large cluster. */
    static String names(List<Host> hosts) {
        return Lists.first(3, hosts.stream().map(Host::name).toList());
    }
}
