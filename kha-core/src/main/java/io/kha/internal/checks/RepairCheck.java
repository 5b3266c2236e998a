package io.kha.internal.checks;

import io.kha.Host;
import io.kha.internal.model.Draft;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.util.IndexedList;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.util.List;

/** Checks that the hosts that are out for repair exist, and that the cluster can do without them. */
final class RepairCheck implements Check {
    private static final String WHERE = "outForRepair";

    @Override
    public void check(Draft draft, Findings findings) {
        var out = draft.outForRepair();
        if (out.isEmpty()) {
            return;
        }
        var names = new IndexedList<>(draft.hosts().stream().map(Host::name).toList());
        out.stream()
                .filter(name -> !names.contains(name))
                .forEach(name -> findings.error(
                        WHERE,
                        Shown.quoted(name) + " is not a master, a worker or an etcd member",
                        "give the name or the address of one of them (" + Lists.few(names)
                                + "); name a host that will not come back only in `leaving`"));
        if (VersionCheck.lacks(draft, Release::isMaintained)) {
            findings.error(
                    WHERE, "nodes before Kubernetes 1.15 cannot be drained by kha", KeyEdits.remove("the setting"));
        }
        if (lacksMajority(draft.etcdMembers(), out)) {
            findings.error(
                    WHERE,
                    "etcd would have no quorum: more than half of its members must stay in service",
                    "repair one member at a time; with fewer than three, add members first");
        } else if (lacksMajority(draft.masters(), out)) {
            findings.error(
                    WHERE,
                    "more than half of the masters must stay in service, because an apply has to lock them",
                    "repair one master at a time; with fewer than three, add masters first");
        } else {
            draft.effectiveEndpoint()
                    .ifPresent(endpoint -> draft.masters().stream()
                            .filter(master -> out.contains(master.name())
                                    && master.address().equals(endpoint.address()))
                            .forEach(master -> findings.error(
                                    WHERE,
                                    "all nodes reach the API at the address of " + Shown.plain(master.name()),
                                    "first apply an endpoint that leads to all masters")));
        }
    }

    private static boolean lacksMajority(List<Host> hosts, List<String> out) {
        return !hosts.isEmpty()
                && 2 * hosts.stream().map(Host::name).filter(out::contains).count() >= hosts.size();
    }
}
