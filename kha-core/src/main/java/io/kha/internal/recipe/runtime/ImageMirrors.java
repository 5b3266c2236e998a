package io.kha.internal.recipe.runtime;

import io.kha.Cluster;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.Distribution;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.OsRelease;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Retry;
import io.kha.internal.render.ContainerdConfig;
import io.kha.internal.render.ContainerdRegistries;
import io.kha.internal.render.DockerSettings;
import io.kha.internal.render.RegistryHosts;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Engine;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Writes the mirrors of registries into the container runtime's settings, before {@code runtime/ready} installs or starts the runtime. So a
 * new host starts with its mirrors. {@link MirrorsUsed} tells a runtime that runs already.
 */
public final class ImageMirrors extends NamedStep {
    private static final String CONFIGURATION = ContainerdConfig.PATH;

    public ImageMirrors() {
        super(StepId.IMAGES_MIRRORS, "registry mirrors are configured");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var cluster = scope.cluster();
        if (cluster.images().mirrors().isEmpty()) {
            return List.of();
        }
        if (cluster.runtime().engine() == Engine.DOCKER) {
            return List.of(Read.text(DockerSettings.PATH), MirrorsUsed.DOCKER);
        }
        var reads = new ArrayList<Read<?>>(OsRelease.READS);
        reads.addAll(List.of(
                Read.text(CONFIGURATION),
                RuntimeCheck.CONTAINERD,
                Roles.KUBELET,
                new Read.Unit(Runtimes.unit(cluster.runtime()))));
        cluster.images()
                .mirrors()
                .keySet()
                .forEach(registry -> reads.add(Read.text(RegistryHosts.path(ContainerdRegistries.FOLDER, registry))));
        return List.copyOf(reads);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (cluster.images().mirrors().isEmpty()) {
            return Decision.satisfied();
        }
        var docker = cluster.runtime().engine() == Engine.DOCKER;
        return notRegular(seen, docker ? DockerSettings.PATH : CONFIGURATION)
                .orElseGet(() -> docker ? docker(seen, cluster) : containerd(seen, fleet));
    }

    static Optional<Decision> notRegular(Seen seen, String path) {
        var file = seen.get(Read.text(path));
        return file.exists() && !file.isFile()
                ? Optional.of(Decision.refused(
                        seen.host().name(),
                        path + " is not a regular file, and kha would overwrite the link",
                        "replace the link by a regular file with the same content"))
                : Optional.empty();
    }

    static Decision withoutVersion(Seen seen, String what) {
        return Decision.refused(
                seen.host().name(),
                CONFIGURATION
                        + " has `imports` or fully qualified plugin names (io.containerd.*) but no `version`, so with "
                        + what + " in it containerd may not start or may lose settings",
                "write the file with its version and that version's names of plugins, as `containerd config default` does");
    }

    /** The mirrors of Docker Hub, the only registry for which Docker has some. */
    static List<String> ofDockerHub(Cluster cluster) {
        return cluster.images().mirrors().values().stream()
                .flatMap(List::stream)
                .toList();
    }

    private static Decision docker(Seen seen, Cluster cluster) {
        var mirrors = ofDockerHub(cluster);
        var settings = DockerSettings.read(seen.text(DockerSettings.PATH));
        if (settings.isEmpty()) {
            return notJson(seen);
        }
        var now = settings.get().mirrors();
        var used = MirrorsUsed.usedByDocker(seen).orElse(now);
        if (now.equals(mirrors) || now.isEmpty() && used.equals(mirrors)) {
            return Decision.satisfied();
        }
        return now.isEmpty() && !used.isEmpty()
                ? Retry.after(
                        Decision.refused(
                                seen.host().name(),
                                "Docker has the mirrors " + String.join(", ", used)
                                        + " from a flag, and would not start if " + DockerSettings.PATH
                                        + " had some too",
                                "remove --registry-mirror from Docker's unit or its environment file, restart Docker, and plan again"))
                : Decision.change(
                        "the mirrors are missing or differ",
                        NeededOps.rewritten(
                                seen, DockerSettings.PATH, settings.get().with(mirrors)));
    }

    /** The refusal to change settings that cannot be read whole. */
    public static Decision notJson(Seen seen) {
        return Retry.after(Decision.refused(
                seen.host().name(),
                DockerSettings.PATH + " is not valid JSON, so kha cannot edit it, and Docker may not start with it",
                "correct the file at or before line " + DockerSettings.faultyLine(seen.text(DockerSettings.PATH))
                        + ", then plan again"));
    }

    /** A node that had all these mirrors before kha came keeps them in its own way, which needs no restart. */
    private static boolean hasItsOwn(Seen seen, Cluster cluster) {
        var text = seen.text(CONFIGURATION);
        var folder = ContainerdRegistries.folder(text).orElse(ContainerdRegistries.FOLDER);
        var older = ContainerdRegistries.mirrors(text);
        return seen.get(Roles.KUBELET).exists()
                && cluster.images().mirrors().entrySet().stream()
                        .allMatch(it -> older.isEmpty()
                                ? RegistryHosts.hasOfOthers(
                                        seen.text(RegistryHosts.path(folder, it.getKey())), it.getValue())
                                : it.getValue().equals(older.get(it.getKey())));
    }

    private static Decision containerd(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var text = seen.text(CONFIGURATION);
        if (hasItsOwn(seen, cluster)) {
            return Decision.satisfied();
        }
        var effective = seen.get(RuntimeCheck.CONTAINERD).out();
        var old = (effective.isEmpty() && Distribution.of(seen).isDebianUpTo(11))
                || (effective.contains("io.containerd.grpc.v1.cri") && !effective.contains("config_path"));
        if (old && !ContainerdNeed.isFromKha(seen, cluster)) {
            return Reported.refused(
                    fleet,
                    seen.host().name(),
                    (effective.isEmpty() ? "the distribution's containerd" : "containerd")
                            + " is older than 1.5, the first version that reads mirrors from "
                            + ContainerdRegistries.FOLDER,
                    Remedies.either(
                            "install containerd 1.5 or later on the host",
                            KeyEdits.remove("the mirrors from the definition", "images.mirror")));
        }
        var ops = new ArrayList<Op>();
        var named = ContainerdRegistries.folder(text).or(() -> ContainerdRegistries.folder(effective));
        var folder = named.orElse(ContainerdRegistries.FOLDER);
        cluster.images().mirrors().forEach((registry, mirrors) -> {
            var path = RegistryHosts.path(folder, registry);
            var merged = RegistryHosts.merge(seen.text(path), mirrors);
            if (!merged.equals(seen.text(path))) {
                ops.add(NeededOps.rewritten(seen, path, merged));
            }
        });
        var wanted = ContainerdRegistries.underBothNames(named.isEmpty() ? ContainerdRegistries.named(text) : text);
        if (!wanted.equals(text) && !RuntimeReady.hasNoConfiguration(seen, cluster)) {
            if (named.isEmpty() && ContainerdRegistries.needsVersion(text)) {
                return withoutVersion(seen, "mirrors");
            }
            var other = ContainerdRegistries.otherWay(text);
            if (other.isPresent()) {
                return Decision.refused(
                        seen.host().name(),
                        CONFIGURATION + " has " + other.get()
                                + ", and containerd accepts no other mirrors together with that setting",
                        "move these settings to files in " + ContainerdRegistries.FOLDER
                                + " (containerd's documentation: registry configuration), and remove them from "
                                + CONFIGURATION);
            }
            if (seen.unit(Runtimes.unit(cluster.runtime())).isActive()) {
                ops.addAll(NeededOps.text(seen, Notes.CONTAINERD_UNREAD, ""));
            }
            ops.add(NeededOps.rewritten(seen, CONFIGURATION, wanted));
        }
        return Decision.of("mirrors are missing or differ", ops);
    }
}
