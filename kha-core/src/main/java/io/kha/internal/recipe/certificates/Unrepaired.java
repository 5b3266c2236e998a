package io.kha.internal.recipe.certificates;

import io.kha.Host;
import io.kha.internal.step.Fleet;
import io.kha.step.Step;
import java.util.List;

/** Tells which files a node has lost that the plan does not write again. */
public interface Unrepaired {
    Unrepaired NONE = (_, _) -> List.of();

    /** A step that has another form in a renewal. */
    interface Renewing {
        Step inRenewal(Unrepaired skipped);
    }

    /** A step that skips such nodes. Its form for {@link #NONE} tells what is due there. */
    interface Skipping extends Renewing {}

    List<String> files(Host host, Fleet fleet);

    /** Whether the node's kubelet or apiserver would not come back from a restart. */
    default boolean stops(Host host, Fleet fleet) {
        return files(host, fleet).stream()
                .anyMatch(path -> !path.matches(".*/kube-(scheduler|controller-manager)\\.yaml"));
    }
}
