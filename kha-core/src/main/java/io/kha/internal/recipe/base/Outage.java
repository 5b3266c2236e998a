package io.kha.internal.recipe.base;

import io.kha.Cluster;
import io.kha.Problem;
import io.kha.internal.remedy.Remedy;

/** What a step does to the cluster's users, with the plan's warning. Warnings come in this order. */
public enum Outage {
    RESTORE(
            "this plan stops the API, and takes back every change since the backup",
            "switch off all former hosts of the cluster that the definition does not name"),
    /** In place of that where no master has an apiserver. */
    RESTORE_WITHOUT_API("this plan takes back every change since the backup", RESTORE.remedy),
    UNDO("this plan stops the API while etcd gets its former data back", "choose the time of the apply"),
    PODS_READDRESSED(
            "pods whose addresses are newer than the restored data restart, because Calico forgets them: on all nodes at once, regardless of PodDisruptionBudgets; those with restartPolicy Never fail for good",
            "choose the time of the apply, and afterwards reboot the nodes that this plan leaves out"),
    RESET(
            "this plan destroys the cluster and all its data",
            "check that the definition names all hosts; others are not reset"),
    PODS_ENDED(
            "pods end without an eviction, because kha drains nodes from Kubernetes 1.15 on",
            "run `kubectl drain` before the apply"),
    /** Felt only if no other node takes the pods: each has a taint that the host has not. */
    EVICTION(
            "evicted pods have no other worker to go to",
            "add a worker first, or accept that these pods do not run meanwhile"),
    ENDPOINT_MOVED(
            "clients and nodes outside of the definition keep the former endpoint",
            "give them the new address; a former VIP ends with this plan"),
    WORKLOADS_RESTARTED(
            "this plan restarts every Deployment, StatefulSet and DaemonSet whose pods have a token",
            "choose the time of the apply; the annotation io.kha/reloads-credentials=true spares a pod"),
    NEW_SIGNER(
            "clients elsewhere that trust only an old authority lose their connection",
            "give them both authorities first; %s has those of the API"),
    OLD_KEYS_DISTRUSTED(
            "certificates and tokens that the old keys have signed end with this plan",
            "give clients elsewhere new kubeconfigs first, from %s"),
    /** Felt only if the host has the only apiserver. */
    APISERVER_RESTART("the API is away while the only apiserver restarts", "choose the time of the apply"),
    /** Felt only if the other members are no quorum. */
    ETCD_RESTART(
            "the API is away while a member of etcd restarts, because the others are too few for a quorum",
            "choose the time of the apply"),
    /** Felt only if the other members are no quorum. */
    ETCD_DEFRAGMENTED(
            "the API waits while a member of etcd is defragmented, because the others are too few for a quorum",
            "choose the time of the apply");

    private final String what;
    private final String remedy;

    Outage(String what, String remedy) {
        this.what = what;
        this.remedy = remedy;
    }

    public Problem warning(Cluster cluster) {
        return Problem.warning(
                cluster.name(),
                what,
                remedy.formatted((this == NEW_SIGNER ? Remedy.ACCESS : Remedy.ANY_ACCESS).in(cluster)));
    }
}
