package io.kha.internal.recipe.runtime;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.releases.Release;
import io.kha.internal.render.DockerSettings;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;

/**
 * Lets containers of a pod share their IPC, for a Kubernetes that does not ask Docker for it. A Docker that runs reads the setting without
 * a restart; a marker file tells that it did.
 */
public final class DockerIpc extends FixedReadsStep {
    private static final String UNIT = "docker.service";
    private static final String MODE = "default-ipc-mode";
    private static final String SHAREABLE = "shareable";

    /** The hosts of a cluster that need the setting. */
    public static List<Host> nodes(Cluster cluster) {
        return Release.of(cluster).needsSharedIpc() ? Where.nodes(cluster) : List.of();
    }

    public DockerIpc() {
        super(
                StepId.RUNTIME_IPC,
                "Docker lets a pod's containers share an IPC namespace",
                List.of(Read.text(DockerSettings.PATH), Read.file(Notes.DOCKER_IPC), new Read.Unit(UNIT)));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var settings = DockerSettings.read(seen.text(DockerSettings.PATH));
        if (settings.isEmpty()) {
            return ImageMirrors.notJson(seen);
        }
        var ops = new ArrayList<Op>();
        if (!settings.get().has(MODE, SHAREABLE)) {
            ops.add(NeededOps.rewritten(
                    seen, DockerSettings.PATH, settings.get().with(MODE, SHAREABLE)));
        }
        if (!ops.isEmpty() || !seen.file(Notes.DOCKER_IPC).exists()) {
            if (seen.unit(UNIT).isActive()) {
                ops.add(NeededOps.reloaded(UNIT));
            }
            ops.add(NeededOps.written(Notes.DOCKER_IPC, "0644", Content.of("")));
        }
        return Decision.of("Docker's default IPC mode is not shareable", ops);
    }
}
