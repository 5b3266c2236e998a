package io.kha.k8s.internal.cluster;

import io.kha.Host;
import io.kha.internal.nodes.NodeRoles;
import io.kha.internal.objects.Doc;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.k8s.internal.objects.ObjectOps;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** {@code binaries/labels}: the nodes of masters have their role as a label, which a kubelet may not give itself. */
final class MastersLabelled extends ApiStep {
    MastersLabelled() {
        super(StepId.BINARIES_LABELS, "the masters have their role label", new Read.Api(NodesReady.NODES));
    }

    @Override
    Decision decideOnAnswers(Seen seen, Fleet fleet) {
        var label = NodeRoles.masterLabel(fleet.cluster().kubernetes());
        var without = Doc.list(seen, NodesReady.NODES).stream()
                .filter(node -> !node.at("metadata", "labels").texts().containsKey(label))
                .map(Doc::name)
                .toList();
        return Decision.of("the label is missing", ops(fleet, without::contains));
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return Decision.of(OPEN, ops(fleet, _ -> true));
    }

    private static List<Op> ops(Fleet fleet, Predicate<String> which) {
        var label = NodeRoles.masterLabel(fleet.cluster().kubernetes());
        var body = Doc.of(Map.of("metadata", Map.of("labels", Map.of(label, ""))));
        return fleet.cluster().masters().stream()
                .map(Host::name)
                .filter(which)
                .<Op>map(name -> ObjectOps.merge(
                        "label " + name + " as " + label, NodesReady.NODES + "/" + name, Content.of(body.toString())))
                .toList();
    }
}
