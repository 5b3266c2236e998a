package io.kha.internal.recipe.etcdmember;

import io.kha.Host;
import io.kha.internal.adoption.StaticPod;
import io.kha.internal.model.ProtectiveValues;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.render.KubeadmSettings;
import io.kha.internal.render.OwnUrls;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Ip;
import io.kha.internal.util.YamlTrees;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Compares the flags of a stacked member with the definition's. Flags that no definition has ever named stay as they are. */
public final class StackedFlags {
    public static final String METRICS = "listen-metrics-urls";

    /** The names of the flags that definitions have set since the cluster was made. */
    private static final Read.File NOTE = Read.text(Notes.SETTINGS + "etcd-flags");

    public static final List<Read<?>> READS =
            List.of(StackedEtcd.MANIFEST, NOTE, Read.text(Names.INIT_DOCUMENT), Read.text(Names.INIT_COPY));

    private StackedFlags() {}

    /** The flags that an earlier definition had, and this one has not. */
    public static SortedSet<String> dropped(Fleet fleet) {
        var names = named(fleet);
        names.removeAll(fleet.cluster().etcd().extraArgs().keySet());
        return names;
    }

    /** The flags that the masters know to come from a definition. */
    public static SortedSet<String> named(Fleet fleet) {
        var names = new TreeSet<String>();
        var documents = new HashSet<String>();
        for (var master : fleet.answering(fleet.cluster().masters())) {
            fleet.seen(master).text(NOTE.path()).lines().forEach(names::add);
            var own = fleet.seen(master).text(Names.INIT_DOCUMENT);
            documents.add(own.isEmpty() ? fleet.advisory().seen(master).text(Names.INIT_COPY) : own);
        }
        for (var document : documents) {
            YamlTrees.ifReadable(document)
                    .forEach(made -> names.addAll(KubeadmSettings.arguments(made.at("/etcd/local/extraArgs"))
                            .keySet()));
        }
        return names;
    }

    /** Whether kha may have given a member's flag another value than the definition has now. */
    public static boolean mayHaveSet(String flag, Seen seen, Fleet fleet) {
        return seen.text(NOTE.path()).lines().anyMatch(flag::equals)
                || dropped(fleet).contains(flag);
    }

    /** The new value of each flag that differs in a master's manifest; empty for a flag that goes. */
    public static SortedMap<String, Optional<String>> changes(Seen seen, Fleet fleet) {
        var has = StaticPod.of(seen, "etcd").flags();
        var changes = new TreeMap<String, Optional<String>>();
        dropped(fleet).stream()
                .filter(has::containsKey)
                .forEach(flag -> changes.put(
                        flag, Optional.ofNullable(kubeadms(seen.host()).get(flag))));
        var defined = ProtectiveValues.etcd(fleet.cluster());
        defined.forEach((flag, value) -> changes.put(flag, Optional.of(OwnUrls.on(seen.host(), value))));
        changes.entrySet()
                .removeIf(flag -> has.isEmpty() || flag.getValue().equals(Optional.ofNullable(has.get(flag.getKey()))));
        return changes;
    }

    /** What kubeadm sets where a definition does not. */
    private static Map<String, String> kubeadms(Host master) {
        return Map.of(
                "snapshot-count",
                "10000",
                "experimental-initial-corrupt-check",
                "true",
                "feature-gates",
                "InitialCorruptCheck=true",
                "experimental-watch-progress-notify-interval",
                "5s",
                "watch-progress-notify-interval",
                "5s",
                METRICS,
                "http://" + Ip.bracketed(EtcdMember.loopback(master)) + ":2381");
    }

    /** Notes the definition's flags on a master, so that a later plan knows which ones were dropped. */
    public static List<Op> note(Seen seen, Fleet fleet) {
        var names = dropped(fleet);
        names.addAll(fleet.cluster().etcd().extraArgs().keySet());
        return NeededOps.text(seen, NOTE.path(), String.join("\n", names) + "\n");
    }
}
