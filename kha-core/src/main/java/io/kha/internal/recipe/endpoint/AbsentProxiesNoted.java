package io.kha.internal.recipe.endpoint;

import io.kha.Host;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.render.NginxConfig;
import io.kha.internal.render.ReadyApiservers;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Notes on the masters which masters the proxy of an absent node knows, because the node misses their changes. Refuses to let the last of
 * these leave: the node would not find the cluster when it comes back.
 */
public final class AbsentProxiesNoted extends FixedReadsStep {
    /** A line for each node: its name, and the addresses of the masters that it knows. */
    static final String NOTE = ReadyApiservers.FOLDER + "/absent";

    public AbsentProxiesNoted() {
        super(
                StepId.ENDPOINT_ABSENT_PROXIES,
                "the API proxies of absent nodes still list a master that stays",
                Lists.with(Roles.reads(), Read.text(NOTE), Read.text(NginxConfig.ALL)));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var masters = cluster.masters().stream().map(Host::address).sorted().toList();
        var note = new StringBuilder();
        for (var node : Where.nodes(cluster)) {
            var known = fleet.answers(node) ? masters : known(node, fleet).orElse(masters);
            if (Collections.disjoint(known, masters)) {
                return Reported.refused(
                        fleet,
                        node.name(),
                        Repairs.absence(List.of(node), fleet) + ", and its API proxy lists only the masters "
                                + String.join(", ", known) + ", which are all being removed",
                        Repairs.wayBack(List.of(node), fleet));
            }
            if (!known.equals(masters)) {
                note.append(node.name() + " " + String.join(" ", known) + "\n");
            }
        }
        if (seen.text(NOTE).contentEquals(note)) {
            return Decision.satisfied();
        }
        return Decision.change(
                "the record of which absent nodes missed a change of masters is out of date",
                note.isEmpty() ? new Op.Remove(NOTE) : NeededOps.written(NOTE, "0644", Content.of(note.toString())));
    }

    /** A node without a line in the note has missed nothing, and knows what the masters' own proxies know. */
    private static Optional<List<String>> known(Host node, Fleet fleet) {
        var masters = Apiservers.existing(fleet).stream().map(fleet::seen).toList();
        var noted = masters.stream()
                .flatMap(master -> master.text(NOTE).lines())
                .map(line -> List.of(line.split(" ", -1)))
                .filter(words -> words.size() > 1 && words.getFirst().equals(node.name()))
                .map(words -> words.subList(1, words.size()));
        return Stream.concat(noted, masters.stream().map(master -> NginxConfig.masters(master.text(NginxConfig.ALL))))
                .filter(known -> !known.isEmpty())
                .findFirst();
    }
}
