package io.kha.internal.recipe.etcd;

import io.kha.internal.adoption.StaticPod;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.Etcdctl;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.recipe.etcdmember.StackedFlags;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.remedy.Retry;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Refuses to change between a stacked, an external and an existing etcd, and to move the data or the probes of a stacked one. */
public final class StackedEtcdKept extends FixedReadsStep implements MaintenanceStep {
    private static final Read.File EXISTING = Read.file(Names.EXISTING_ETCD);
    private static final Pattern PROBED =
            Pattern.compile("http://(127\\.0\\.0\\.1|localhost|0\\.0\\.0\\.0|\\[::1?]):2381(,.*)?");

    public StackedEtcdKept() {
        super(
                StepId.STACKED_KIND,
                "etcd keeps the layout that it was built with",
                Lists.with(StackedFlags.READS, Apiservers.MANIFEST, Ownership.CLAIM, EXISTING));
    }

    /** Refuses only another kind of etcd. */
    public static Decision kind(Seen seen, Fleet fleet) {
        if (!Ownership.isOurs(seen.host(), fleet)) {
            return Decision.satisfied();
        }
        var etcd = fleet.cluster().etcd();
        if (seen.get(EXISTING).exists()) {
            return etcd.existing().isPresent()
                    ? Decision.satisfied()
                    : Reported.refused(
                            fleet,
                            seen.host().name(),
                            "the cluster uses an existing etcd that kha does not manage, but the definition does not say so",
                            Remedies.of("define ", Remedy.EXISTING_ETCD.mention(), Remedies.set("etcd"))
                                    .or(
                                            "to change the etcd layout, you must first destroy the cluster with ",
                                            Remedy.RESET));
        }
        if (etcd.existing().isPresent()) {
            return Roles.isMaster(seen) || seen.file(Notes.ETCD_FORMED).exists()
                    ? otherKind(seen, fleet, seen.get(StackedEtcd.MANIFEST).exists() ? "stacked" : "external")
                    : Decision.satisfied();
        }
        var servers = EtcdServersCheck.servers(seen);
        var own = Etcdctl.url(EtcdMember.loopback(seen.host()), fleet.cluster());
        if (!seen.get(StackedEtcd.MANIFEST).exists()) {
            // An interrupted upgrade leaves a stacked member without its manifest, too.
            return etcd.isStacked() && !servers.isEmpty() && !servers.contains(own)
                    ? otherKind(seen, fleet, "external")
                    : Decision.satisfied();
        }
        if (!etcd.isStacked()
                && !servers.isEmpty()
                && !servers.contains(own)
                && StaticPod.of(seen, "etcd").flags().isEmpty()) {
            return Retry.after(Decision.refused(
                    seen.host().name(),
                    StackedEtcd.MANIFEST.path() + " defines no etcd, and the cluster's etcd is not stacked",
                    "delete the file, and plan again"));
        }
        return etcd.isStacked() ? Decision.satisfied() : otherKind(seen, fleet, "stacked");
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var kind = kind(seen, fleet);
        var etcd = fleet.cluster().etcd();
        if (kind instanceof Decision.Refused
                || !etcd.isStacked()
                || !Ownership.isOurs(seen.host(), fleet)
                || !seen.get(StackedEtcd.MANIFEST).exists()) {
            return kind;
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
        if (!has.isEmpty() && !etcd.dataDir().equals(has.get("data-dir"))) {
            return byHand(seen, "the definition changes the data-dir of a stacked etcd");
        }
        var metrics = StackedFlags.changes(seen, fleet).getOrDefault(StackedFlags.METRICS, Optional.empty());
        return metrics.isEmpty()
                        || Stream.of(metrics.get(), has.getOrDefault(StackedFlags.METRICS, "http://localhost:2381"))
                                .allMatch(PROBED.asMatchPredicate())
                ? Decision.satisfied()
                : byHand(
                        seen,
                        "the definition changes the first URL in a stacked etcd's " + StackedFlags.METRICS
                                + ", which the kubelet probes. kha can only switch this URL between http://0.0.0.0:2381 and the loopback address");
    }

    private static Decision byHand(Seen seen, String what) {
        return Decision.refused(
                seen.host().name(),
                what,
                "keep etcd's settings; or change them by hand first, in the ConfigMap kubeadm-config and on one master after the other in "
                        + StackedEtcd.MANIFEST.path());
    }

    private static String plain(String folder) {
        return (folder + "/").replaceAll("/+", "/");
    }

    private static Decision otherKind(Seen seen, Fleet fleet, String has) {
        return Reported.refused(
                fleet,
                seen.host().name(),
                "the cluster's etcd is " + has + ", but the definition's is not",
                Remedies.of(has.equals("stacked") ? Remedy.DEFINE_STACKED : Remedy.DEFINE_EXTERNAL)
                        .line(". ", "kha does not convert a running etcd")
                        .orAfter(". ", "If that is not your cluster, take the host out of the definition"));
    }
}
