package io.kha.internal.recipe.drift;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.adoption.Documents;
import io.kha.internal.adoption.ExtraArgs;
import io.kha.internal.adoption.ForeignKubelet;
import io.kha.internal.adoption.NodeFiles;
import io.kha.internal.adoption.SettingValues;
import io.kha.internal.model.ProtectiveValues;
import io.kha.internal.releases.KubeletFields;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.PoolKubelet;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** Finds the definition's fields that the running kubelet takes from a flag or from a file of its {@code --config-dir} instead. */
final class KubeletOverrides implements Comparison {
    /** Prints the command line with a tab after each word, and then each of those files after a form feed and its path. */
    static final Read.Command PROCESS = Read.passing("bash", "-c", """
            LC_ALL=C; shopt -s globstar nullglob
            pid=$(systemctl show -p MainPID kubelet) && line=$(tr '\\0\\n' '\\t ' <"/proc/${pid#*=}/cmdline") || exit 0
            echo "$line"
            [[ $line =~ .*--config-dir[=[:space:]](/[^[:space:]]+) ]] || exit 0
            for file in "${BASH_REMATCH[1]}"/**/*.conf; do printf '\\f%s\\n%s\\n' "$file" "$(<"$file")"; done
            """, "kubelet-process");

    private static Map<String, Object> fields(Host host, Cluster cluster) {
        return EditsByHand.areCompared(host, cluster) ? cluster.node(host).kubelet() : Map.of();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(
                fields(scope.host(), scope.cluster()).isEmpty() ? List.of() : List.of(PROCESS, NodeFiles.FLAGS),
                EditsByHand.areCompared(scope.host(), scope.cluster()) ? ExtraArgs.READS : List.of());
    }

    /** The definition's flags, also those that it drops, for which {@link ExtraArgs} have a value that no apply takes out. */
    static List<Drift> ofFlags(Seen seen, Fleet fleet) {
        if (!EditsByHand.areCompared(seen.host(), fleet.cluster())) {
            return List.of();
        }
        var defined = ProtectiveValues.kubeletArgs(
                fleet.cluster(), fleet.cluster().node(seen.host()).kubeletArgs());
        var noted = Baseline.noted(SettingGroup.KUBELET_FLAGS, seen, fleet).orElse(Map.of());
        var extra = new ExtraArgs(seen);
        var flags = defined.isEmpty() && noted.isEmpty() ? Map.<String, String>of() : extra.flags(defined);
        var all = new ArrayList<Drift>();
        flags.forEach((flag, value) -> {
            var wanted = defined.get(flag);
            var was = noted.get("--" + flag);
            var differs = wanted == null
                    ? was != null && !flag.equals(PoolKubelet.TAINTS)
                    : !ExtraArgs.both(wanted, value).equals(wanted);
            var goes = was != null
                    && !was.equals(wanted)
                    && !extra.without(Map.of("--" + flag, was)).isEmpty();
            if (differs && !goes && !new ForeignKubelet(seen).exists()) { // its drop-in is replaced
                all.add(overridden(NodeFile.FLAGS, "--" + flag, extra.place(flag), seen));
            }
        });
        return List.copyOf(all);
    }

    @Override
    public List<Drift> drift(Seen seen, Fleet fleet) {
        return Lists.concat(ofFields(seen, fleet), ofFlags(seen, fleet));
    }

    static List<Drift> ofFields(Seen seen, Fleet fleet) {
        JsonNode fields = JsonTrees.JSON.valueToTree(fields(seen.host(), fleet.cluster()));
        if (fields.isEmpty()) {
            return List.of();
        }
        var parts = List.of(seen.get(PROCESS).out().split("\f", -1));
        var defined = NodeFiles.fieldSettings(fields).values();
        var overridden = new TreeMap<String, String>();
        for (var part : parts.subList(1, parts.size())) {
            var file = part.split("\n", 2);
            NodeFiles.fieldSettings(Documents.first(file[1])).values().forEach((name, value) -> {
                overridden.remove(name); // the last file wins
                if (!file[0].startsWith(PoolKubelet.FOLDER)
                        && !SettingValues.same(defined.getOrDefault(name, value), value)) {
                    overridden.put(name, file[0]);
                }
            });
        }
        var flags = Documents.flags(List.of(parts.getFirst().strip().split("\t", -1)));
        // Those in kubeadm's file are the definition's own, or count as edits of that file.
        new NodeFiles(seen).flagSettings().values().forEach((flag, value) -> flags.remove(flag.substring(2), value));
        flags.forEach((flag, value) -> fields.properties().stream()
                .filter(field -> KubeletFields.isFlagOf(flag, field.getKey()) && !agrees(flag, value, field.getValue()))
                .forEach(field -> overridden.put(field.getKey(), "the running kubelet's flag --" + flag)));
        return overridden.entrySet().stream()
                .map(it -> overridden(NodeFile.CONFIG, it.getKey(), it.getValue(), seen))
                .toList();
    }

    private static Drift overridden(String path, String setting, String by, Seen seen) {
        return new Drift(
                path,
                Drift.Kind.NOT_IN_FORCE,
                "cannot put the definition's " + setting + " into effect, because " + by + " overrides it",
                Remedies.of(
                        "remove that setting on the host, and restart the kubelet (",
                        Remedies.inspect(seen.host(), "systemctl cat kubelet"),
                        " shows the files with its flags)"));
    }

    /** A flag replaces a whole field, but feature gates are merged. */
    private static boolean agrees(String flag, String value, JsonNode field) {
        if (field.isValueNode()) {
            return SettingValues.same(asText(field), value);
        }
        var items = List.of(value.split(",", -1));
        if (field.isArray()) {
            return Lists.stream(field).allMatch(item -> item.isObject() || items.contains(asText(item)));
        }
        return field.properties().stream()
                .allMatch(entry -> items.stream()
                        .map(item -> item.split("[=<]", 2))
                        .filter(pair -> pair.length == 2 && pair[0].equals(entry.getKey()))
                        .findFirst()
                        .map(pair -> SettingValues.same(pair[1], asText(entry.getValue())))
                        .orElse(flag.equals("feature-gates")));
    }
}
