package io.kha.internal.recipe.drift;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.components.StaticPods;
import io.kha.internal.recipe.node.KubernetesPresent;
import io.kha.internal.recipe.node.NodeFilesWhole;
import io.kha.internal.recipe.pki.KeyFiles;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.render.Patches;
import io.kha.internal.shell.Words;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Matches;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.lang.module.ModuleDescriptor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the {@link NodeFile}s that are missing or empty, and manifests that exist twice. */
final class LostFiles implements Comparison {
    static final Remedies APPLY = Remedy.APPLY.as("apply a plan, which writes it again");
    static final Remedies COPY = Remedy.APPLY
            .as("apply a plan, which copies it from another master")
            .or("if none has it, take it from a backup");

    static final List<Read<?>> READS =
            Lists.with(NodeFile.READS, Pending.UPGRADE.read(), Credentials.FIELDS, KeyFiles.READ);

    @Override
    public List<Read<?>> reads(Scope scope) {
        return NodeFile.areKnown(scope.cluster())
                ? Lists.with(READS, KubernetesPresent.KUBELET, Apiservers.MANIFEST, Read.file(EncryptionConfig.PATH))
                : List.of();
    }

    /** What follows these words in the lines of {@link NodeFilesWhole#FILES}. */
    static List<String> listed(Seen seen, String words) {
        return CommandOutput.of(seen, NodeFilesWhole.FILES)
                .lines()
                .filter(line -> line.startsWith(words + " "))
                .map(line -> line.substring(words.length() + 1))
                .toList();
    }

    /** The files to write again: also keys and certificates that cannot be parsed, or do not match. */
    static List<NodeFile> on(Seen seen, Cluster cluster) {
        var missing = missing(seen, cluster);
        var damaged = Known.orElse(() -> KeyFaults.damaged(seen, cluster), List.<String>of());
        return NodeFile.of(seen, cluster).stream()
                .filter(file -> missing.contains(file) || damaged.contains(file.path()))
                .toList();
    }

    private static List<NodeFile> missing(Seen seen, Cluster cluster) {
        var whole = listed(seen, "whole");
        return NodeFile.of(seen, cluster).stream()
                .filter(file -> !whole.contains(file.path()) && isNeeded(file.path(), seen, cluster))
                // An upgrade moves files away, and takes them from its copy when it goes on.
                .filter(file -> !whole.contains(Notes.BEFORE_KUBEADM + file.path())
                        || !seen.get(Pending.UPGRADE.read()).exists())
                .toList();
    }

    private static boolean isNeeded(String path, Seen seen, Cluster cluster) {
        if (path.equals(StaticPods.INSTANCE_CONFIG)) {
            return Release.of(cluster).writesInstanceConfig()
                    && kubelet(seen, cluster).writesInstanceConfig();
        }
        return !path.equals(NodeFile.CLIENT)
                || seen.get(Credentials.FIELDS).out().contains(path);
    }

    static Release kubelet(Seen seen, Cluster cluster) {
        return KubeletSkew.version(KubernetesPresent.version(seen.get(KubernetesPresent.KUBELET)))
                .map(Release::new)
                .orElse(Release.of(cluster));
    }

    /** Moving a manifest away is the usual way to stop its pod, so kha does not undo that. */
    static Optional<Drift> moved(NodeFile file, Seen seen, Fleet fleet) {
        return listed(seen, "copy " + file.name()).stream()
                .findFirst()
                .map(copy -> new Drift(
                        file.path(),
                        Drift.Kind.BROKEN,
                        "is missing, and seems to have been moved to " + copy,
                        Known.asked(() -> outdated(copy, file, seen, fleet))
                                .flatMap(why -> why)
                                .map(why -> Remedies.of(why))
                                .orElse(Remedies.of(
                                                "if that is the manifest that ran last, run ",
                                                Remedies.command(seen.host(), move(copy, file.path())),
                                                " on the host")
                                        .or("or"))
                                .and(
                                        Remedies.manual(" delete that copy and "),
                                        Remedy.APPLY.as("apply a plan, which writes a new manifest"))));
    }

    /** Tells of a copy from before an upgrade. etcd is compared with the other members, the rest with the host's other pods. */
    private static Optional<String> outdated(String copy, NodeFile file, Seen seen, Fleet fleet) {
        var image = Pattern.compile("image: \\S*" + file.name() + ":v?([\\d.]+)");
        var others = file.name().equals("etcd")
                ? Apiservers.existing(fleet).stream()
                        .flatMap(it -> Matches.of(image, fleet.seen(it).text(file.path())))
                : Pending.imageVersions(seen);
        return oldest(others)
                .flatMap(running -> oldest(Matches.of(image, seen.text(copy)))
                        .filter(has -> has.compareTo(running) < 0)
                        .map(has -> "moving it back would downgrade " + file.name() + " from " + running + " to " + has
                                + ", so"));
    }

    private static Optional<ModuleDescriptor.Version> oldest(Stream<String> versions) {
        return versions.filter(it -> it.matches("\\d+(\\.\\d+)+"))
                .map(ModuleDescriptor.Version::parse)
                .min(Comparator.naturalOrder());
    }

    private static String move(String from, String to) {
        return "mv " + Words.shown(from) + " " + to;
    }

    static List<Drift> shadows(String pod, Seen seen) {
        var manifest = Apiservers.manifest(pod).path();
        return listed(seen, "copy " + pod).stream()
                .filter(_ -> listed(seen, "whole").contains(manifest))
                .map(copy -> new Drift(
                        copy,
                        Drift.Kind.BROKEN,
                        "also defines the static pod " + pod + ", so the kubelet may ignore " + manifest,
                        Remedies.of(
                                "run ",
                                Remedies.command(seen.host(), move(copy, "/root/")),
                                " on the host, which may restart the pod")))
                .toList();
    }

    @Override
    public List<Drift> drift(Seen seen, Fleet fleet) {
        var all = new ArrayList<Drift>();
        if (NodeFile.areKnown(fleet.cluster())) {
            for (var file : missing(seen, fleet.cluster())) {
                var kind = file.isOnlyForKubeadm() ? Drift.Kind.EDITED : Drift.Kind.LOST;
                var remedy = file.kind() == NodeFile.Kind.SHARED ? COPY : APPLY;
                if (Known.orElse(() -> FilesRewritten.needsFormerSettings(file, seen, fleet), false)) {
                    remedy = Remedies.of("the definition changes its settings, so first ", Remedy.WITHOUT_CHANGE);
                }
                all.add(moved(file, seen, fleet).orElse(new Drift(file.path(), kind, "is missing or damaged", remedy)));
            }
            if (ConfigsRewritten.lacksKubeconfig(seen, fleet.cluster())) {
                all.add(new Drift(Roles.KUBELET.path(), Drift.Kind.LOST, "is missing or damaged", APPLY));
            }
            if (seen.text(Apiservers.MANIFEST.path()).contains(EncryptionConfig.PATH)
                    && !seen.file(EncryptionConfig.PATH).exists()) {
                all.add(new Drift(EncryptionConfig.PATH, Drift.Kind.LOST, "is missing", APPLY));
            }
            Patches.TARGETS.forEach(pod -> all.addAll(shadows(pod, seen)));
        }
        return all;
    }

    /** The alternative of having a file written anew. */
    static Remedies orAnew(Host host, String path) {
        return orAnew(host, path, APPLY);
    }

    static Remedies orAnew(Host host, String path, Remedies rewrite) {
        var deletion = Remedies.command(host, "rm " + Words.quote(path));
        return Remedies.alternative("; ", deletion.as("or delete the file and "), rewrite);
    }
}
