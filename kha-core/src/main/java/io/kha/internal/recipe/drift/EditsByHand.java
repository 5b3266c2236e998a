package io.kha.internal.recipe.drift;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.adoption.InForce;
import io.kha.internal.adoption.NodeFiles;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.components.ServingCertificate;
import io.kha.internal.recipe.etcdmember.StackedFlags;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.kubeadm.InitDocument;
import io.kha.internal.recipe.kubeadm.SettingNotes;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.render.Patches;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.internal.util.YamlTrees;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The edits by hand of the files that kubeadm writes. */
final class EditsByHand implements Comparison {
    static boolean areCompared(Host host, Cluster cluster) {
        return NodeFile.areKnown(cluster) && Where.isNode(cluster, host);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        if (!areCompared(scope.host(), scope.cluster())) {
            return List.of();
        }
        var reads = new ArrayList<Read<?>>(List.of(NodeFiles.KUBELET, NodeFiles.FLAGS));
        reads.addAll(Pending.DOCUMENTS);
        reads.addAll(SettingNotes.reads(scope));
        SettingNotes.groups(scope.host(), scope.cluster())
                .forEach(group -> reads.add(Unfinished.of(group).read()));
        return scope.cluster().masters().contains(scope.host())
                ? Lists.concat(
                        reads,
                        Pending.MANIFESTS,
                        StackedFlags.READS,
                        List.of(ServingCertificate.FILE, InForce.CERTIFICATE))
                : reads;
    }

    /** Those in the manifests and in the kubelet's configuration. */
    static List<Edit> inDocuments(Baseline.Source source, Seen seen, Fleet fleet) {
        return Lists.concat(
                inManifests(Patches.TARGETS, source, seen, fleet), new KubeletEdits(seen, fleet).fields(source));
    }

    static List<Edit> inManifests(List<String> programs, Baseline.Source source, Seen seen, Fleet fleet) {
        return programs.stream()
                .flatMap(program -> ManifestEdits.of(program, source, seen, fleet).stream())
                .toList();
    }

    /** The SANs that only a master's certificate has. */
    static List<Edit> names(Seen seen, Fleet fleet) {
        return names(() -> InForce.names(seen), seen, fleet);
    }

    /** Those of some SANs that a master has from no definition. */
    static List<Edit> names(Supplier<List<String>> sans, Seen seen, Fleet fleet) {
        var group = SettingGroup.CERTIFICATE_NAMES;
        var cluster = fleet.cluster();
        if (!cluster.masters().contains(seen.host()) || Baseline.isChanging(group, seen)) {
            return List.of();
        }
        var names = new ArrayList<>(InForce.furtherNames(sans.get(), cluster));
        if (!names.isEmpty() && seen.get(Ownership.CLAIM).exists()) {
            var first = YamlTrees.ifReadable(InitDocument.text(fleet)).stream()
                    .flatMap(document -> Lists.stream(document.at("/apiServer/certSANs")))
                    .map(name -> InForce.plain(asText(name)))
                    .toList();
            var noted = SettingNotes.inForce(group, seen, fleet);
            var leaving = cluster.leaving().stream().flatMap(host -> Stream.of(host.name(), host.address()));
            names.removeAll(Lists.concat(first, noted.orElse(Set.of()), leaving.toList()));
            // Nothing records the masters and endpoints that came and went, which stay in certificates.
            var hadOthers = SettingNotes.isNoted(group, seen)
                    || !cluster.masters().stream().map(Host::address).allMatch(first::contains);
            names.removeIf(name -> noted.isEmpty() || (hadOthers && (!Ip.isDnsName(name) || !name.contains("."))));
        }
        return names.stream()
                .map(name -> new Edit(
                        InForce.CERTIFICATE.path(),
                        "the SAN " + name,
                        false,
                        Optional.of(Edit.Kept.plain(List.of(name), "kubeadm", "certSans"))))
                .toList();
    }

    /** Those in all files of a node. */
    static List<Edit> all(Baseline.Source source, Seen seen, Fleet fleet) {
        return Lists.concat(
                inDocuments(source, seen, fleet), new KubeletEdits(seen, fleet).flags(), names(seen, fleet));
    }

    /** The edits of one file on all nodes. */
    static Map<String, List<Edit>> byHost(String path, Fleet planned) {
        var fleet = planned.advisory();
        var programs = Patches.TARGETS.stream()
                .filter(it -> Apiservers.manifest(it).path().equals(path))
                .toList();
        return fleet.cached(List.of(EditsByHand.class, path), () -> {
            var all = new TreeMap<String, List<Edit>>();
            for (var node : fleet.answering(Where.nodes(fleet.cluster()))) {
                var seen = fleet.seen(node);
                all.put(
                        node.name(),
                        switch (path) {
                            case NodeFile.CONFIG -> new KubeletEdits(seen, fleet).fields(Baseline.Source.ANY);
                            case NodeFile.FLAGS -> new KubeletEdits(seen, fleet).flags();
                            default -> inManifests(programs, Baseline.Source.ANY, seen, fleet);
                        });
            }
            return all;
        });
    }

    @Override
    public List<Drift> drift(Seen seen, Fleet fleet) {
        if (!areCompared(seen.host(), fleet.cluster())) {
            return List.of();
        }
        var harmful = new HarmfulFlags(seen, fleet);
        var invalid = InvalidFiles.on(seen, fleet, LostFiles.APPLY);
        var dangerous = DangerousFlags.on(seen, fleet.cluster()).stream()
                .map(DangerousFlags::name)
                .toList();
        var copies = harmful.ofOtherMasters(LostFiles.APPLY).stream()
                .map(Drift::path)
                .toList();
        var edits = all(Baseline.Source.ANY, seen, fleet).stream()
                .filter(edit -> !copies.contains(edit.path()) && !dangerous.contains(edit.name()))
                .map(edit -> new Drift(
                        edit.path(),
                        Drift.Kind.EDITED,
                        "is edited: " + edit.name() + " " + edit.verb(),
                        new Keeping(edit, fleet)
                                .or(() -> new PutBack(edit.path(), seen, fleet).remedies("undo the edit in the file"))))
                .toList();
        return Lists.concat(invalid, harmful.ofDerived(), new KubeletOwnValues(seen, fleet).drift(), edits);
    }
}
