package io.kha.internal.recipe.endpoint;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.model.Balancer;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.NginxConfig;
import io.kha.internal.step.ClassifyingCheck;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NeedsControlPlane;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/** Checks that the proxy of every node runs, and that it knows the definition's masters and no others. */
public final class ProxyCheck extends NamedCheck implements ClassifyingCheck, NeedsControlPlane {
    public ProxyCheck() {
        super(StepId.ENDPOINT_PROXY.id(), ProxyCheck::nodes);
    }

    /** The hosts on which kha runs a proxy. */
    public static List<Host> nodes(Cluster cluster) {
        return Balancer.onEveryNode(cluster) ? Where.nodes(cluster) : List.of();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.with(NginxRuns.states(Balancer.of(scope.cluster()).orElseThrow()), Read.text(NginxConfig.ALL));
    }

    @Override
    public List<Finding> classified(Fleet fleet) {
        var cluster = fleet.cluster();
        var masters = cluster.masters().stream().map(Host::address).sorted().toList();
        var findings = new ArrayList<Diagnostic>();
        var outdated = new HashSet<String>();
        for (var node : fleet.answering(nodes(cluster))) {
            var seen = fleet.seen(node);
            var known = NginxConfig.masters(seen.text(NginxConfig.ALL));
            if (!NginxRuns.runs(seen, Balancer.of(cluster).orElseThrow())) {
                findings.add(error(
                        fleet,
                        node.name(),
                        "the node's proxy for the API does not run",
                        Remedy.APPLY.as("apply a plan").orAfter(", ", "or read the log of kha-nginx on the host")));
            } else if (!known.equals(masters)) {
                outdated.add(node.name());
                findings.add(error(
                        fleet,
                        node.name(),
                        "the node's local proxy for the Kubernetes API is configured with the masters " + known
                                + ", but the definition has " + masters,
                        Remedy.APPLY.as("apply a plan")));
            }
        }
        return Finding.differences(findings, it -> outdated.contains(it.host()));
    }

    @Override
    public boolean isOfEndpoint(Diagnostic finding) {
        return true;
    }
}
