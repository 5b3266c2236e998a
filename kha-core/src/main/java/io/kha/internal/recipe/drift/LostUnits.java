package io.kha.internal.recipe.drift;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.adoption.KubeletCommand;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.binaries.HostUnit;
import io.kha.internal.recipe.node.KubernetesFiles;
import io.kha.internal.recipe.state.KeptPrograms;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the components that run as units, and whose unit files would not start them again. */
final class LostUnits implements Comparison {
    private static final String FOLDER = "/etc/systemd/system/";
    private static final Read.File ENVIRONMENT = Read.text(EtcdUnit.ENVIRONMENT);

    /** The names of the binaries, by their units. */
    private static Map<String, String> units(Host host, Cluster cluster) {
        var units = new TreeMap<String, String>();
        HostUnit.programs(host, cluster).forEach(program -> units.put(program.unit(), program.toString()));
        if (cluster.etcdMembers().contains(host) && !cluster.etcd().isStacked()) {
            units.put(EtcdUnit.NAME, "etcd");
        }
        return units;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = units(scope.host(), scope.cluster()).keySet().stream()
                .<Read<?>>flatMap(unit -> Stream.of(new Read.Unit(unit), Read.text(FOLDER + unit), ENVIRONMENT))
                .distinct()
                .toList();
        return isOfKubeadm(scope.host(), scope.cluster())
                ? Lists.concat(reads, KeptPrograms.READS, List.of(KubeletCommand.UNIT, KubeletOverrides.PROCESS))
                : reads;
    }

    private static boolean isOfKubeadm(Host host, Cluster cluster) {
        return cluster.binaries().isEmpty() && Where.isNode(cluster, host);
    }

    @Override
    public List<Drift> drift(Seen seen, Fleet fleet) {
        return Lists.concat(ofOwnUnits(seen, fleet), ofEtcd(seen, fleet.cluster()), ofKubelet(seen, fleet.cluster()));
    }

    /** etcd needs nothing from its environment file once it has data, but systemd does not start it without the file. */
    private static List<Drift> ofEtcd(Seen seen, Cluster cluster) {
        return units(seen.host(), cluster).containsKey(EtcdUnit.NAME)
                        && seen.unit(EtcdUnit.NAME).isActive()
                        && seen.text(EtcdUnit.PATH).contains("EnvironmentFile=" + EtcdUnit.ENVIRONMENT)
                        && !seen.get(ENVIRONMENT).isFile()
                ? List.of(new Drift(
                        EtcdUnit.ENVIRONMENT,
                        Drift.Kind.LOST,
                        "is missing, so etcd would not start again",
                        LostFiles.APPLY))
                : List.of();
    }

    /** kubeadm's kubelet may be a package's or another installer's, so systemd is asked for its files. Its flags are in a drop-in. */
    private static List<Drift> ofKubelet(Seen seen, Cluster cluster) {
        if (!isOfKubeadm(seen.host(), cluster)
                || !seen.unit(Names.KUBELET).isActive()
                || seen.get(KubeletCommand.UNIT).exit() > 1) {
            return List.of();
        }
        var next = KubeletCommand.of(seen);
        boolean hasFlags = seen.get(KubeletOverrides.PROCESS).out().contains("\t--kubeconfig");
        if (next.startsKubelet() && (next.hasArguments() || !hasFlags)) {
            return List.of();
        }
        var what = next.startsKubelet()
                ? "has lost the drop-in with its flags, so the kubelet would start without them"
                : "is missing or damaged, so the kubelet would not start again";
        var byHand = Remedies.manual(
                        "reinstall the kubelet and kubeadm packages at their present version, or copy the unit's files from another node, and run ")
                .on(seen.host())
                .and(Remedies.command(seen.host(), "systemctl daemon-reload"), " on the host");
        return List.of(
                KubernetesFiles.sent(cluster) && !KeptPrograms.on(seen, cluster)
                        ? new Drift(Names.KUBELET, Drift.Kind.LOST, what, LostFiles.APPLY)
                        : new Drift(Names.KUBELET, Drift.Kind.BROKEN, what, byHand));
    }

    private static List<Drift> ofOwnUnits(Seen seen, Fleet fleet) {
        return units(seen.host(), fleet.cluster()).entrySet().stream()
                .filter(unit -> seen.unit(unit.getKey()).isActive()
                        && seen.text(FOLDER + unit.getKey())
                                .lines()
                                .noneMatch(line -> line.matches("\\s*ExecStart=\\S*/" + unit.getValue() + "\\b.*")))
                .map(unit -> new Drift(
                        FOLDER + unit.getKey(),
                        Drift.Kind.LOST,
                        "is missing or damaged, so " + unit.getValue() + " would not start again",
                        LostFiles.APPLY))
                .toList();
    }
}
