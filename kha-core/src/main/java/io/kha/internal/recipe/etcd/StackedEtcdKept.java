package io.kha.internal.recipe.etcd;

import io.kha.internal.adoption.Documents;
import io.kha.internal.adoption.StaticPod;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.Etcdctl;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.render.KubeadmSettings;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

/** Refuses to turn a stacked etcd into an external one or back, and to give a stacked one other settings than its quota. */
public final class StackedEtcdKept extends NamedStep implements MaintenanceStep {
    public StackedEtcdKept() {
        super("stacked/kind", "etcd stays as it was made");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return List.of(StackedEtcd.MANIFEST, Apiservers.MANIFEST, Read.text(Names.INIT_DOCUMENT), Ownership.CLAIM);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (!Ownership.isOurs(seen.host(), fleet)) {
            return Decision.satisfied();
        }
        var etcd = fleet.cluster().etcd();
        if (!seen.get(StackedEtcd.MANIFEST).exists()) {
            // An interrupted upgrade leaves a stacked member without its manifest, too.
            var servers = EtcdServersCheck.servers(seen);
            var own = Etcdctl.url(EtcdMember.loopback(seen.host()), fleet.cluster());
            return etcd.isStacked() && !servers.isEmpty() && !servers.contains(own)
                    ? otherKind(seen, "external")
                    : Decision.satisfied();
        }
        if (!etcd.isStacked()) {
            return otherKind(seen, "stacked");
        }
        var pod = StaticPod.of(seen, "etcd");
        var folder = pod.hostPath(etcd.dataDir()).orElse(etcd.dataDir());
        if (!plain(folder).equals(plain(etcd.dataDir()))) { // as after a restore by Kubernetes' documentation
            return Decision.refused(
                    seen.host().name(),
                    "etcd's data is in " + folder + ", but an upgrade or a restore would use " + etcd.dataDir(),
                    "on one master after the other: move " + StackedEtcd.MANIFEST.path()
                            + " away, put the data in the place of " + etcd.dataDir()
                            + ", and put the manifest back with this hostPath");
        }
        var has = pod.flags();
        var wanted = new TreeMap<>(etcd.extraArgs());
        wanted.put("data-dir", etcd.dataDir());
        var changed = new TreeSet<>(wanted.keySet());
        Documents.all(seen.text(Names.INIT_DOCUMENT))
                .forEach(noted -> changed.addAll(KubeadmSettings.arguments(noted.at("/etcd/local/extraArgs"))
                        .keySet()));
        if (wanted.containsKey(FullEtcd.QUOTA)) {
            changed.remove(FullEtcd.QUOTA); // StackedQuotaSet changes it
        }
        changed.removeIf(flag -> Objects.equals(has.get(flag), wanted.get(flag)));
        return has.isEmpty() || changed.isEmpty()
                ? Decision.satisfied()
                : Decision.refused(
                        seen.host().name(),
                        "the definition changes flags of a stacked etcd: " + String.join(", ", changed),
                        "keep etcd's settings; or change them by hand first, in the ConfigMap kubeadm-config and on one master after the other in "
                                + StackedEtcd.MANIFEST.path());
    }

    private static String plain(String folder) {
        return (folder + "/").replaceAll("/+", "/");
    }

    private static Decision otherKind(Seen seen, String has) {
        return Decision.refused(
                seen.host().name(),
                "the cluster's etcd is " + has + ", but the definition's is not",
                "define Etcd." + has + "(); kha does not convert a running etcd");
    }
}
