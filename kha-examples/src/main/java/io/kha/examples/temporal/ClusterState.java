package io.kha.examples.temporal;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

/** The state of a cluster's workflow: the answer to its query, and the input when it continues with a new history. */
public final class ClusterState {
    /** Also in the workflow's memo, under {@link ClusterWorkflow#PHASE}. */
    public enum Phase {
        PLANNING,
        /** The plan for a new definition waits for an approval. */
        WAITING,
        /** The hosts no longer match the definition. The plan that repairs them waits for an approval. */
        DRIFTED,
        APPLYING,
        HEALTHY,
        FAILED,
        STOPPED
    }

    public ClusterSpec spec;
    public Phase phase = Phase.PLANNING;

    /** The plan that waits for an approval, or that is not fully applied yet. */
    public @Nullable Proposal proposal;

    /** Whether the next nightly run goes on with the proposal. */
    public boolean resume;

    /** Whether the hosts have matched this definition before. */
    public boolean converged;

    /** The change of an upgrade that is not fully applied yet; empty if there is none. */
    public String upgrading = "";

    /** The last report of {@code verify}. */
    public String report = "";

    /** The last failure or refused approval since the cluster was healthy. */
    public String problem = "";

    /** The report of the last drill, or why the drill did not run to its end. */
    public String drill = "";

    /** The time of the next nightly run, in milliseconds since 1970. */
    public long due;

    @JsonCreator
    public ClusterState(@JsonProperty("spec") ClusterSpec spec) {
        this.spec = spec;
    }
}
