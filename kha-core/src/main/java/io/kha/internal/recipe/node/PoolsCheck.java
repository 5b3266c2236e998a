package io.kha.internal.recipe.node;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.adoption.Documents;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.releases.KubeletFields;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.ClassifyingCheck;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NeedsControlPlane;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** {@code nodes/pools}: nodes have the definition's labels and taints, and kubelets say that they run with their pool's fields. */
public final class PoolsCheck extends NamedCheck implements ClassifyingCheck, NeedsControlPlane {
    private static final String DURATION = "([0-9]+(\\.[0-9]+)?(h|ms|m|s|us|µs|ns))+";

    public PoolsCheck() {
        super("nodes/pools", PoolsCheck::checked, List.of(ApiLists.NODES));
    }

    private static List<Host> checked(Cluster cluster) {
        return cluster.pools().isEmpty() && !cluster.mastersRunPods() ? List.of() : List.of(Fleet.API);
    }

    @Override
    public List<Read<?>> furtherReads(Fleet fleet) {
        return hosts(fleet.cluster()).isEmpty()
                        || !fleet.seen(Fleet.API).get(ApiLists.NODES).found()
                ? List.of()
                : asked(fleet).stream().<Read<?>>map(PoolsCheck::configz).toList();
    }

    /** Leaves out the nodes that are silent or not Ready: other checks tell of them, and a question to a dead one would only wait. */
    private static List<Host> asked(Fleet fleet) {
        var nodes = ApiLists.nodes(fleet);
        return fleet.answering(PoolFieldsPlaced.nodes(fleet.cluster())).stream()
                .filter(host -> Stream.ofNullable(nodes.get(host.name())).anyMatch(ApiLists::isReady))
                .toList();
    }

    private static Read.Api configz(Host host) {
        return new Read.Api(ApiLists.node(host).path() + "/proxy/configz");
    }

    @Override
    public List<Finding> classified(Fleet fleet) {
        var cluster = fleet.cluster();
        if (hosts(cluster).isEmpty()) {
            return List.of();
        }
        var findings = new ArrayList<Diagnostic>();
        var nodes = ApiLists.nodes(fleet);
        for (var host : Where.nodes(cluster)) {
            var node = nodes.get(host.name());
            if (node != null) {
                var marks = new Marks(node, host, cluster);
                Stream.concat(
                                marks.lacking().stream().map("the node lacks "::concat),
                                marks.surplus().stream()
                                        .map(mark ->
                                                "the node has " + mark + ", which the definition does not give it"))
                        .forEach(what ->
                                findings.add(error(fleet, host.name(), what, Remedy.APPLY.as("apply the definition"))));
            }
        }
        asked(fleet).forEach(host -> fields(host, fleet, findings));
        return Finding.differences(findings, Diagnostic::isError);
    }

    private void fields(Host host, Fleet fleet, List<Diagnostic> findings) {
        var answer = fleet.seen(Fleet.API).get(configz(host));
        if (!answer.found()) {
            findings.add(
                    warning(
                            host.name(),
                            "the kubelet does not report its configuration, so the pool's fields are not checked (HTTP "
                                    + answer.status() + ")",
                            "see the result of the check nodes/kubelets. A kubelet with enableDebuggingHandlers: false never reports its configuration"));
            return;
        }
        var running = Documents.object(fleet.seen(Fleet.API), configz(host)).path("kubeletconfig");
        var settings = fleet.cluster().node(host);
        var pool = settings.pool().orElseThrow();
        var other = pool.kubelet().keySet().stream()
                .filter(field ->
                        settings.kubeletArgs().keySet().stream().noneMatch(flag -> KubeletFields.isFlagOf(flag, field)))
                .filter(field -> !agrees(pool.kubelet().getOrDefault(field, ""), running.path(field)))
                .toList();
        if (!other.isEmpty()) {
            findings.add(
                    error(
                            fleet,
                            host.name(),
                            "the kubelet does not run with these fields of the " + pool + ": "
                                    + String.join(", ", other),
                            Remedy.APPLY
                                    .as("apply the definition")
                                    .or(
                                            "if the plan has no changes, check the fields' spelling, and look for flags in the host's /etc/default/kubelet or /etc/sysconfig/kubelet, which override fields")));
        }
    }

    /** A kubelet adds its defaults, takes a zero for "not set", and writes durations and the items of lists in its own way. */
    static boolean agrees(Object wanted, JsonNode running) {
        if (wanted instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .allMatch(field ->
                            agrees(field.getValue(), running.path(field.getKey().toString())));
        }
        if (wanted instanceof List<?> list) {
            return list.isEmpty() || list.size() == running.size();
        }
        var text = wanted.toString();
        if (text.matches("|0|0s") || (text.equals("false") && running.isMissingNode())) {
            return true;
        }
        if (wanted instanceof Number number && running.isNumber()) {
            return number.doubleValue() == running.asDouble(0);
        }
        return text.equals(asText(running)) || (text.matches(DURATION) && seconds(text) == seconds(asText(running)));
    }

    /** The length of one of Go's durations; not a number for another text. */
    private static double seconds(String duration) {
        if (!duration.matches(DURATION)) {
            return Double.NaN;
        }
        var units = Map.of("h", 3.6e12, "m", 6e10, "s", 1e9, "ms", 1e6, "us", 1e3, "µs", 1e3, "ns", 1.0);
        return Math.rint(Stream.of(duration.split("(?<=[hms])(?=[0-9.])"))
                        .mapToDouble(part -> Double.parseDouble(part.replaceAll("[^0-9.]", ""))
                                * units.getOrDefault(part.replaceAll("[0-9.]", ""), Double.NaN))
                        .sum())
                / 1e9;
    }
}
