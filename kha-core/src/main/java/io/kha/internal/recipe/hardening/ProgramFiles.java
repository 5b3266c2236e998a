package io.kha.internal.recipe.hardening;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm.Component;
import io.kha.internal.adoption.Documents;
import io.kha.internal.adoption.StaticPod;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.releases.Benchmark;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.render.UnitFiles;
import io.kha.internal.render.UnitProgram;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Where a host has the settings of a program.
 *
 * @param definedFlags the flags that the definition gives the program
 */
record ProgramFiles(String name, List<String> paths, Map<String, String> definedFlags, Map<String, ?> definedFields) {
    private static final String KUBELET = "/var/lib/kubelet/config.yaml";
    private static final Pattern FLAG = Pattern.compile("--([a-z0-9-]+)(?:=([^\\s\"'\\\\]*))?");
    private static final Pattern VARIABLE = Pattern.compile("(?m)^ETCD_(\\w+)=\"?([^\"\n]*)");

    static List<ProgramFiles> of(Host host, Cluster cluster) {
        var all = new ArrayList<ProgramFiles>();
        var units = cluster.binaries().isPresent();
        for (var program : cluster.masters().contains(host) ? UnitProgram.CONTROL_PLANE : List.<UnitProgram>of()) {
            var path = units
                    ? UnitFiles.flagFile(program, cluster)
                    : Apiservers.manifest(program.toString()).path();
            var defined = cluster.kubeadm().extraArgs(Component.valueOf(program.name()));
            all.add(new ProgramFiles(program.toString(), List.of(path), defined, Map.of()));
        }
        if (cluster.etcdMembers().contains(host)) {
            var paths =
                    cluster.etcd().isStacked() ? List.of(Drift.member(cluster).path()) : EtcdUnit.paths(cluster);
            all.add(new ProgramFiles(Benchmark.ETCD, paths, cluster.etcd().extraArgs(), Map.of()));
        }
        if (Where.isNode(cluster, host)) {
            var flags = units ? UnitFiles.flagFile(UnitProgram.KUBELET, cluster) : "/var/lib/kubelet/kubeadm-flags.env";
            var node = cluster.node(host);
            all.add(new ProgramFiles(Benchmark.KUBELET, List.of(flags, KUBELET), node.kubeletArgs(), node.kubelet()));
        }
        return all;
    }

    List<Read.File> reads() {
        return paths.stream().map(Read::text).toList();
    }

    boolean isDefinedAgainst(Benchmark.Rule rule) {
        return rule.isContradicted(definedFlags, definedFields);
    }

    /** Empty if the host does not have the program. */
    Map<String, String> flags(Seen seen) {
        if (paths.contains(Apiservers.manifest(name).path())) {
            return StaticPod.of(seen, name).flags();
        }
        var flags = new TreeMap<String, String>();
        for (var path : paths) {
            var text = path.equals(KUBELET) ? "" : seen.text(path).replaceAll("(?m)^\\s*#.*", "");
            VARIABLE.matcher(text)
                    .results()
                    .forEach(found ->
                            flags.put(found.group(1).toLowerCase(Locale.ROOT).replace('_', '-'), found.group(2)));
            FLAG.matcher(text)
                    .results()
                    .forEach(found -> flags.put(found.group(1), found.group(2) == null ? "true" : found.group(2)));
        }
        return flags;
    }

    Map<String, Object> fields(Seen seen) {
        return paths.contains(KUBELET) ? Documents.fields(seen.text(KUBELET)) : Map.of();
    }
}
