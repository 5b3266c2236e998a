package io.kha.internal.recipe.drift;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Kubeadm.Component;
import io.kha.Kubeadm.Volume;
import io.kha.internal.adoption.Documents;
import io.kha.internal.adoption.FoundNodes;
import io.kha.internal.checks.OwnAddresses;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.settings.KubeProxyEdits;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.KubeadmSettings;
import io.kha.internal.step.ClassifyingCheck;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** Puts the edits that {@link DriftCheck} reports into a definition. It is a check, so that the engine reads what it asks for. */
public final class EditsImport extends NamedCheck implements ClassifyingCheck {
    /** A definition with its warnings, which also say what it lacks of the cluster. */
    public record Result(Cluster cluster, List<Diagnostic> warnings) {}

    private final Cluster given;
    private final boolean managed;
    private Optional<Result> result = Optional.empty();

    /** @param managed false in an adoption, which takes only the control plane's edits that need no restart, and lists the rest itself */
    public EditsImport(Cluster given, boolean managed) {
        super("adopt/edits", it -> managed ? Lists.with(Where.nodes(it), Fleet.API) : it.masters());
        this.given = given;
        this.managed = managed;
    }

    /** Empty until the check has read all its hosts. */
    public Optional<Result> result() {
        return result;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        if (scope.host().equals(Fleet.API)) {
            return List.of(ApiLists.KUBEADM_CONFIG);
        }
        return Lists.concat(Roles.reads(), new EditsByHand().reads(scope), new RunningFlags().reads(scope));
    }

    @Override
    public List<Finding> classified(Fleet fleet) {
        // A silent host may have other values, and only the ConfigMap tells etcd's edits. Both throw.
        if (managed) {
            fleet.seen(Fleet.API).get(ApiLists.KUBEADM_CONFIG);
        }
        var nodes = hosts(fleet.cluster()).stream()
                .filter(host -> !host.equals(Fleet.API))
                .map(fleet::seen)
                .filter(seen -> seen.get(Roles.KUBELET).exists())
                .toList();
        var masters = nodes.stream()
                .filter(it -> fleet.cluster().masters().contains(it.host()))
                .toList();
        // An adopted definition is what the ConfigMap says, so the API need not answer again.
        var source = managed ? Baseline.Source.ANY : Baseline.Source.CONFIG_MAP;
        var owners = new LinkedHashMap<Edit, List<String>>();
        var warnings = new ArrayList<Diagnostic>();
        for (var seen : nodes) {
            var host = seen.host().name();
            if (EditsByHand.areCompared(seen.host(), fleet.cluster())) {
                EditsByHand.all(source, seen, fleet).stream()
                        .distinct()
                        .forEach(edit -> owners.computeIfAbsent(edit, _ -> new ArrayList<>())
                                .add(host));
            }
        }
        var taken = new ArrayList<>(owners.keySet());
        taken.removeIf(edit -> !suits(edit, owners, edit.isOfKubelet() ? nodes : masters, fleet));
        var imported = with(taken);
        var cluster = masters.stream()
                .filter(master -> managed && EditsByHand.areCompared(master.host(), given))
                .findFirst()
                .map(master -> new KubeProxyEdits(master, fleet).keptIn(imported))
                .orElse(imported);
        owners.forEach((edit, hosts) -> {
            var what = edit.name() + " in " + edit.path();
            if (!managed) {
                return;
            }
            if (!taken.contains(edit)) {
                warnings.add(warning(Lists.few(hosts), "not imported: " + what, edit.howToKeep(fleet)));
            } else if (isPatch(edit) || hosts.size() < masters.size()) {
                var effect = "the next apply gives all masters " + what + ", with a restart";
                warnings.add(warning(Lists.few(hosts), effect, Remedies.of("read the plan")));
            }
        });
        result = Optional.of(new Result(cluster, warnings));
        return List.of();
    }

    private Diagnostic warning(String where, String what, Remedies remedy) {
        return remedy.to(Diagnostic.warning(where, what, "").withCode(ErrorCode.DRIFT), given.wording());
    }

    private static boolean isPatch(Edit edit) {
        return edit.keptBy().orElseThrow().path("kubeadm").has("patches");
    }

    /** Masters are meant to be alike, but one kubelet's edit may be for its hardware. */
    private boolean suits(Edit edit, Map<Edit, List<String>> owners, List<Seen> alike, Fleet fleet) {
        var hosts = owners.getOrDefault(edit, List.of());
        var shared = hosts.size() == alike.size();
        if (Keeping.objection(edit, hosts, shared, fleet).isPresent()
                || edit.isMasked()
                || (!shared && Keeping.doubt(edit, hosts, fleet.cluster()).isPresent())) {
            return false;
        }
        if (!managed) {
            return shared
                    && !edit.isOfKubelet()
                    && !isPatch(edit)
                    && !edit.keptBy().get().has("images");
        }
        return shared
                || (!edit.isOfKubelet()
                        && owners.keySet().stream()
                                .filter(it -> it.path().equals(edit.path())
                                        && it.name().equals(edit.name()))
                                .allMatch(edit::equals));
    }

    /** The definition with these edits. Those that would make it invalid are taken out of the list. */
    private Cluster with(List<Edit> edits) {
        // Some flags are valid only together.
        return ifValid(given, edits).orElseGet(() -> {
            var cluster = given;
            for (var edit : List.copyOf(edits)) {
                var next = ifValid(cluster, List.of(edit));
                cluster = next.orElse(cluster);
                edits.removeIf(it -> it.equals(edit) && next.isEmpty());
            }
            return cluster;
        });
    }

    private static Optional<Cluster> ifValid(Cluster cluster, List<Edit> edits) {
        return FoundNodes.ifValid(cluster, adding(edits, cluster));
    }

    /** Gives a cluster's builder the settings that keep these edits. */
    static Consumer<Cluster.Builder> adding(List<Edit> edits, Cluster cluster) {
        var settings = edits.stream().map(edit -> edit.keptBy().orElseThrow()).toList();
        var etcd = new TreeMap<String, String>();
        settings.forEach(kept -> etcd.putAll(KubeadmSettings.arguments(kept.at("/etcd/extraArgs"))));
        return c -> {
            settings.forEach(kept -> merge(kept, c));
            if (!etcd.isEmpty()) {
                c.etcd(cluster.etcd().extraArgs(etcd));
            }
        };
    }

    private static void merge(JsonNode kept, Cluster.Builder cluster) {
        var kubeadm = kept.path("kubeadm");
        if (kept.has("images")) {
            cluster.images(images -> images.repository(asText(kept.at("/images/repository"))));
        }
        for (var component : Component.values()) {
            var key = OwnAddresses.key(component);
            var flags = KubeadmSettings.arguments(kubeadm.path("extraArgs").path(key));
            if (!flags.isEmpty()) {
                cluster.kubeadm(k -> k.extraArgs(component, flags));
            }
            for (var volume : kubeadm.path("extraVolumes").path(key)) {
                var path = asText(volume.path("mountPath"));
                var added = new Volume(
                        asText(volume.path("hostPath")),
                        path,
                        volume.path("readOnly").asBoolean(false));
                cluster.kubeadm(k -> {
                    var others = k.extraVolumes(component).stream()
                            .filter(it -> !it.mountPath().equals(path));
                    return k.extraVolumes(component, Lists.with(others.toList(), added));
                });
            }
        }
        kubeadm.path("certSans")
                .forEach(name -> cluster.kubeadm(
                        k -> k.certSans(Lists.with(k.certSans(), asText(name)).toArray(String[]::new))));
        if (kubeadm.has("kubeProxy")) {
            cluster.kubeadm(
                    k -> k.kubeProxy(Documents.fields(kubeadm.path("kubeProxy").toString())));
        }
        if (kubeadm.has("patches")) {
            cluster.kubeadm(k -> k.patches(KubeadmSettings.arguments(kubeadm.path("patches"))));
        }
        if (kubeadm.has("kubelet")) { // the file has the whole field
            var fields = Documents.fields(kubeadm.path("kubelet").toString());
            cluster.kubeadm(k -> k.withoutKubeletFields(fields.keySet()).kubelet(fields));
        }
    }
}
