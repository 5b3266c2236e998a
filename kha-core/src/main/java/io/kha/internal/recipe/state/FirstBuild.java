package io.kha.internal.recipe.state;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Host;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.pki.BadPemException;
import io.kha.internal.pki.Lifetimes;
import io.kha.internal.recipe.base.EtcdFolder;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/** Tells an interrupted first build from an interrupted later join, by the hosts that are left. */
final class FirstBuild {
    private FirstBuild() {}

    static boolean isUnfinished(Fleet fleet) {
        var cluster = fleet.cluster();
        var hosts = Where.withLeaving(cluster);
        // Workers can join before the other masters, so then only a waiting master counts.
        var candidates =
                any(seen -> seen.get(Roles.KUBELET).exists(), hosts, fleet) ? cluster.masters() : Where.nodes(cluster);
        var waiting = Repairs.having(seen -> Roles.awaitsJoin(seen, cluster), candidates, fleet);
        if (waiting.isEmpty()
                || any(seen -> seen.get(Read.text(Notes.RESTORE_BEGUN)).exists(), hosts, fleet)) {
            return false;
        }
        var runs = fleet.answering(cluster.masters()).stream()
                .flatMap(host -> HistoryFile.on(fleet.advisory().seen(host)).stream())
                .flatMap(file -> HistoryFile.entries(file, new TypeReference<List<JsonNode>>() {}).stream())
                .toList();
        if (!runs.isEmpty()) {
            return runs.stream()
                    .allMatch(run -> asText(run.path("operation")).equals("build")
                            && !run.path("ended").asBoolean(false));
        }
        // A run that is killed leaves no history on new hosts.
        boolean units = !cluster.etcd().isStacked() && !Runtimes.runsEtcd(cluster);
        if (units && cluster.etcdMembers().equals(cluster.masters())) {
            return any(
                    seen -> seen.get(EtcdFolder.read(cluster)).exists()
                            && !EtcdUnit.isAdded(seen.text(EtcdUnit.ENVIRONMENT)),
                    waiting,
                    fleet);
        }
        return Stream.of(PkiFiles.CLUSTER_CA, PkiFiles.ETCD_CA)
                .anyMatch(ca -> any(seen -> isNew(seen.text(ca + PkiFiles.CERTIFICATE), fleet), hosts, fleet));
    }

    private static boolean isNew(String ca, Fleet fleet) {
        try {
            return !ca.isBlank()
                    && Lifetimes.first(ca).begin().isAfter(fleet.now().minus(Duration.ofDays(1)));
        } catch (BadPemException _) {
            return false;
        }
    }

    private static boolean any(Predicate<Seen> sign, List<Host> hosts, Fleet fleet) {
        return !Repairs.having(sign, hosts, fleet).isEmpty();
    }
}
