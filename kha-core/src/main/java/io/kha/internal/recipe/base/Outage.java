package io.kha.internal.recipe.base;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;

/** What a step does to the cluster's users, with the plan's warning. Warnings come in this order. */
@SuppressWarnings("ImmutableEnumChecker") // Remedies is immutable
public enum Outage {
    RESTORE(
            "this plan stops the API, and reverts every change since the backup",
            "power off all former hosts of the cluster that are not in the definition"),
    /** In place of that where no master has an apiserver. */
    RESTORE_WITHOUT_API("this plan reverts every change since the backup", RESTORE.remedy),
    UNDO(
            "this plan stops the API while etcd returns to its data from before the restore",
            "apply in a maintenance window"),
    PODS_READDRESSED(
            "pods whose addresses are newer than the restored data restart, because Calico has no record of them. This happens on all nodes at once and ignores PodDisruptionBudgets. Pods with restartPolicy Never fail permanently",
            "apply in a maintenance window, and afterwards reboot the nodes that this plan leaves out"),
    RESET(
            "this plan destroys the cluster and all its data",
            "check that the definition lists all hosts, because other hosts are not reset"),
    PODS_ENDED(
            "pods are stopped without an eviction, because kha needs Kubernetes 1.15 or later to drain nodes",
            "run `kubectl drain` before the apply"),
    /** Felt only if no other node takes the pods: each has a taint that the host has not. */
    EVICTION(
            "evicted pods have no other worker to go to",
            "add a worker first, or accept that these pods do not run meanwhile"),
    ENDPOINT_MOVED(
            "clients and nodes outside of the definition keep the former endpoint",
            "give them the new address, because this plan removes any former VIP or node proxy"),
    /** In place of that where the former endpoint is a master's apiserver. */
    MASTER_STILL_USED(
            "clients outside of the definition keep using one master's address",
            "give them the new endpoint, because that address works only while its master does"),
    WORKLOADS_RESTARTED(
            "this plan restarts every Deployment, StatefulSet and DaemonSet whose pods mount a service account token",
            "apply in a maintenance window; to exempt a pod, annotate it with io.kha/reloads-credentials=true"),
    NEW_SIGNER(
            "external clients that trust only the old CA lose their connection",
            Remedies.of("first give them the old and the new CA. The kubeconfig from ", Remedy.ACCESS)
                    .and(Remedies.manual(" contains both"))),
    OLD_KEYS_DISTRUSTED(
            "certificates and tokens signed with the old keys stop working",
            Remedies.of("give external clients new kubeconfigs first, from ", Remedy.ANY_ACCESS, Remedies.manual(""))),
    /** Felt only if the host has the only apiserver. */
    APISERVER_RESTART("the API is unavailable while the only apiserver restarts", "apply in a maintenance window"),
    /** No step declares this: it follows from the restart of an apiserver that has siblings. */
    ENDPOINT_RESTART(
            "the endpoint is unavailable while the only master behind it restarts", "apply in a maintenance window"),
    /** Felt only if the other members are no quorum. */
    ETCD_RESTART(
            "the API is unavailable while an etcd member restarts, because the others are too few for a quorum",
            "apply in a maintenance window"),
    /** Felt only if the other members are no quorum. */
    ETCD_DEFRAGMENTED(
            "API requests wait while an etcd member is defragmented, because the others are too few for a quorum",
            "apply in a maintenance window");

    private final String what;
    private final Remedies remedy;

    Outage(String what, String remedy) {
        this(what, Remedies.of(remedy));
    }

    Outage(String what, Remedies remedy) {
        this.what = what;
        this.remedy = remedy;
    }

    public Diagnostic warning(Cluster cluster) {
        return remedy.to(Diagnostic.warning(cluster.name(), what, ""), cluster.wording());
    }
}
