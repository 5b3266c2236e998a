package io.kha.internal.step;

import io.kha.PlannedStep;
import io.kha.step.Recipe;
import java.util.List;

/** What a step is, for code that has only a plan's ids and must not know the steps of later chapters. {@link StepId} declares them. */
public enum Trait {
    /** Makes the host a node by kubeadm's init or join. */
    RUNS_KUBEADM,
    /** Needs the endpoint of a cluster that exists. */
    JOINS,
    /** Can change which nodes take ordinary pods. */
    CHANGES_NODES,
    DELETES_NODES,
    /** Its end tells that all nodes are Ready. */
    AWAITS_NODES,
    /** Refuses hosts that are unfit. */
    JUDGES_HOSTS,
    /** Leaving workers out does not lift its refusal: a worker may be all that shows an earlier cluster. */
    NEEDS_ALL_WORKERS,
    /** Writes the definition's files that flags of the control plane name. */
    PLACES_FILES_OF_FLAGS,
    /** Deletes the data of the add-ons that the definition purges. */
    PURGES,
    /** Puts Kubernetes' programs into /usr/bin. */
    INSTALLS_PROGRAMS,
    /** Gives the kubelet settings through kubeadm's files. */
    SETS_KUBELET,
    /** Gives a running control plane other flags. */
    SETS_CONTROL_PLANE,
    /** Would write files with one authority only, so it has to wait for the end of a rotation. */
    NEEDS_ONE_AUTHORITY,
    /** kubeadm signs with the first CA of a bundle and trusts only that, so all masters must have the same first one. */
    NEEDS_ONE_SIGNER,
    /** Plans by what etcd holds now, so a restore leaves it to the next plan. */
    NEEDS_PRESENT_DATA,
    /** Stops waiting for a step that a user leaves out, as a {@link MaintenanceStep} does. */
    DROPS_WAITS,
    /** Can let nodes that exist take pods which they do not take now. */
    OPENS_NODES,
    /** Can give a running control plane another version. */
    SETS_VERSION,
    /** Replaces all that etcd holds. */
    REPLACES_DATA,
    /** Repairs the cluster or makes way for a new host, so it does not wait for postponed steps. */
    REPAIRS,
    /** Restarts a program for its new certificate. */
    RENEWS,
    /** Waits for a postponed join, but not for postponed maintenance. */
    NEEDS_NEW_NODES,
    /** Waits for every postponed step. If it is postponed itself and sets no version, only its like wait for it. */
    MAINTAINS,
    /** New hosts may join before it. */
    YIELDS_TO_JOINS,
    /** Static pods keep running. The step declares their restart only to keep a quorum in case it fails. */
    KEEPS_STATIC_PODS,
    DRAINS_FOR_RESET,
    RESETS_HOST,
    DESTROYS_CLUSTER,
    ENDS_RESTORE;

    public boolean isOf(String id) {
        return StepId.of(id).filter(step -> step.has(this)).isPresent();
    }

    public boolean isIn(Recipe recipe) {
        return recipe.placements().stream()
                .anyMatch(placement -> isOf(placement.step().id()));
    }

    public boolean isAmong(List<PlannedStep> planned) {
        return planned.stream().anyMatch(step -> isOf(step.id()));
    }
}
