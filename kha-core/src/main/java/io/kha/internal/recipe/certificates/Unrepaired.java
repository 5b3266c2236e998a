package io.kha.internal.recipe.certificates;

import io.kha.Host;
import io.kha.step.Fleet;
import io.kha.step.Step;
import java.util.List;

/** Tells which files a node has lost that the plan does not write again. */
public interface Unrepaired {
    Unrepaired NONE = (host, fleet) -> List.of();

    /** A step that skips such nodes. */
    interface Skipping {
        /** The step that tells what is due there. */
        Step unskipped();
    }

    List<String> files(Host host, Fleet fleet);

    /** Whether the node's kubelet or apiserver would not come back from a restart. */
    default boolean stops(Host host, Fleet fleet) {
        return files(host, fleet).stream()
                .anyMatch(path -> !path.matches(".*/kube-(scheduler|controller-manager)\\.yaml"));
    }
}
