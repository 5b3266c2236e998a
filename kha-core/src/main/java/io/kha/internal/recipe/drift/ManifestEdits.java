package io.kha.internal.recipe.drift;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.internal.adoption.InForce;
import io.kha.internal.adoption.SettingValues;
import io.kha.internal.adoption.StaticPod;
import io.kha.internal.model.KubeletServing;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.components.ServingCertificate;
import io.kha.internal.recipe.etcdmember.StackedFlags;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.releases.Release;
import io.kha.internal.render.AccountIssuers;
import io.kha.internal.render.AdmissionPlugins;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.render.Extras;
import io.kha.internal.render.OwnUrls;
import io.kha.internal.render.Patches;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.FlagValues;
import io.kha.internal.util.Ip;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Matches;
import io.kha.internal.util.YamlTrees;
import io.kha.step.Seen;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** Finds what was changed by hand in the manifest of a static pod. */
record ManifestEdits(StaticPod pod, Seen seen, Fleet fleet) {
    private static final String REPOSITORY = "imageRepository";
    private static final Pattern ADVERTISED = Pattern.compile("advertise-address\\.endpoint: ['\"]?([^\\s'\"]+)");

    static List<Edit> of(String program, Baseline.Source source, Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (!Lists.concat(cluster.masters(), cluster.leaving()).contains(seen.host())
                || (program.equals("etcd") && !cluster.etcd().isStacked())) {
            return List.of();
        }
        var manifest = new ManifestEdits(StaticPod.of(seen, program), seen, fleet);
        if (source == Baseline.Source.ANY && Patches.areUnknown(seen.text(manifest.path()), cluster, program)) {
            return List.of(); // an earlier patch may have set anything, so only the plan that loses a flag names it
        }
        return Lists.concat(
                manifest.edits(source, () -> Baseline.document(() -> ApiLists.clusterConfiguration(fleet))),
                manifest.keys(source),
                manifest.image(),
                manifest.subnet("service-cluster-ip-range", "serviceSubnet"),
                manifest.subnet("cluster-cidr", "podSubnet"));
    }

    /** The flags and volumes of a stored ClusterConfiguration that are neither in force on a master nor defined. */
    static List<Edit> stored(String program, JsonNode stored, Seen master, Fleet fleet) {
        var manifest = new ManifestEdits(StaticPod.given(program, stored), master, fleet);
        var etcd = manifest.group().isEmpty();
        if (etcd && !fleet.cluster().etcd().isStacked()) {
            return List.of();
        }
        // No note has etcd's values, so they are compared with the definition alone.
        return manifest.edits(etcd ? Baseline.Source.CONFIG_MAP : Baseline.Source.DEFINITION, Optional::empty).stream()
                .filter(edit -> !edit.name().startsWith(StaticPod.VARIABLE)) // among the fields that no definition has
                .filter(edit -> !manifest.hasFirstNotedValue(edit.name()))
                .filter(edit -> !(manifest.isBound() && edit.name().equals("--" + OwnUrls.BIND)))
                .toList();
    }

    /** Before v1beta4, kubeadm-config has only the first value of a repeated flag. */
    private boolean hasFirstNotedValue(String name) {
        return group().flatMap(group -> Baseline.noted(group, seen, fleet))
                .map(noted -> noted.get(name))
                .filter(joined -> FlagValues.isRepeated(joined)
                        && pod.values(name.substring(2))
                                .equals(FlagValues.split(joined).subList(0, 1)))
                .isPresent();
    }

    /** kubeadm derives these flags from networks that the definition of a running cluster cannot change. */
    private List<Edit> subnet(String flag, String field) {
        var has = pod.flags().get(flag);
        Predicate<JsonNode> differs =
                given -> !StaticPod.given(pod.program(), given).flags().containsKey(flag)
                        && !asText(given.path("networking").path(field)).equals(has);
        return has != null
                        && differs.test(Baseline.document("ClusterConfiguration", fleet))
                        && Baseline.document(() -> ApiLists.clusterConfiguration(fleet))
                                .filter(differs)
                                .isPresent()
                ? List.of(new Edit(path(), "--" + flag, false, Optional.empty()))
                : List.of();
    }

    /** Whether the apiserver needs a setting to read its encryption keys. */
    static boolean decrypts(StaticPod apiserver, String name) {
        var file = apiserver.flags().getOrDefault(EncryptionConfig.FLAG, "");
        return !file.isEmpty()
                && (name.equals("--" + EncryptionConfig.FLAG)
                        || (StaticPod.VOLUME + file + "/").startsWith(name.replaceFirst("/?$", "/")));
    }

    /** If nothing tells what kubeadm was given, a flag or volume for the keys that the definition lacks is an edit. This needs no API. */
    private List<Edit> keys(Baseline.Source source) {
        var file = pod.flags().getOrDefault(EncryptionConfig.FLAG, EncryptionConfig.PATH);
        if (source == Baseline.Source.ANY || file.equals(EncryptionConfig.PATH)) {
            return List.of();
        }
        var defined = StaticPod.given(pod.program(), Baseline.document("ClusterConfiguration", fleet));
        var untold = Baseline.isChanging(SettingGroup.APISERVER, seen)
                || Patches.areUnknown(seen.text(path()), fleet.cluster(), pod.program())
                || (source == Baseline.Source.DEFINITION
                        && Baseline.noted(SettingGroup.APISERVER, seen, fleet).isEmpty());
        if (!untold
                || !defined.flags().getOrDefault(EncryptionConfig.FLAG, file).equals(file)) {
            return List.of();
        }
        var kept = defined.settings(PkiFiles.USUAL).values().keySet();
        var mounted = kept.stream().anyMatch(name -> name.startsWith(StaticPod.VOLUME) && decrypts(pod, name));
        var patches = String.join("", Patches.texts(fleet.cluster(), pod.program()));
        return pod.settings(PkiFiles.USUAL).differences(Map.of()).stream()
                .filter(name -> decrypts(pod, name) && !patches.contains(subject(name)))
                .filter(name -> name.startsWith(StaticPod.VOLUME) ? !mounted : !kept.contains(name))
                .map(name -> new Edit(path(), name, false, keptBy(name)))
                .toList();
    }

    /** Any version is right, since upgrades compare that. etcd keeps its image when the repository changes, so nothing tells its own. */
    private List<Edit> image() {
        var image = asText(pod.container().path("image"));
        var from = image.replaceFirst("/(hyperkube|" + pod.program() + "):v1\\.[\\w.-]+$", "");
        Predicate<String> gives = repository ->
                repository.isEmpty() ? from.matches("registry\\.k8s\\.io|k8s\\.gcr\\.io") : repository.equals(from);
        return group().filter(group -> !image.isEmpty() && !Baseline.isChanging(group, seen))
                .filter(_ -> !gives.test(
                        asText(Baseline.document("ClusterConfiguration", fleet).path(REPOSITORY))))
                .flatMap(group -> Baseline.noted(group, seen, fleet))
                .filter(noted -> !gives.test(noted.getOrDefault(REPOSITORY, "")) && !isPatched("image", image))
                .flatMap(_ -> Baseline.document(() -> ApiLists.clusterConfiguration(fleet)))
                .filter(stored -> !gives.test(asText(stored.path(REPOSITORY))))
                .map(_ -> Optional.of(Edit.Kept.plain(from, "images", "repository"))
                        .filter(_ -> !from.equals(image)))
                .map(keptBy -> List.of(new Edit(path(), "the image", false, keptBy)))
                .orElse(List.of());
    }

    /** Whether kubeadm gives a flag the host's address, and it has another. The annotation tells the address of a host that has moved. */
    private boolean hasOtherAddress(String name) {
        if (!name.matches("--(advertise-address|(initial-)?(advertise|listen)-(client|peer)-urls)")) {
            return false;
        }
        UnaryOperator<String> host = url -> Ip.canonical(url.replaceFirst(".*//\\[?(.*?)]?:\\d+$", "$1"));
        var has = host.apply(pod.flags().getOrDefault(name.substring(2), ""));
        return !has.equals(seen.host().address())
                && (fleet.cluster().masters().stream().map(Host::address).anyMatch(has::equals)
                        || Matches.of(ADVERTISED, seen.text(Apiservers.MANIFEST.path()))
                                .anyMatch(
                                        endpoint -> !host.apply("//" + endpoint).equals(has)));
    }

    private String path() {
        return Apiservers.manifest(pod.program()).path();
    }

    /** Empty for etcd, whose values are not noted. */
    private Optional<SettingGroup> group() {
        return Stream.of(SettingGroup.values())
                .filter(group -> pod.program().equals("kube-" + group))
                .findFirst();
    }

    private boolean isBound() {
        return OwnUrls.bound(fleet.cluster()).stream().anyMatch(it -> it == InForce.COMPONENTS.get(pod.program()));
    }

    private List<Edit> edits(Baseline.Source source, Supplier<Optional<JsonNode>> stored) {
        if (pod.flags().isEmpty()
                || group().filter(group -> Baseline.isChanging(group, seen)).isPresent()) {
            return List.of();
        }
        var noted = group().flatMap(group -> Baseline.noted(group, seen, fleet));
        // The definition's certificatesDir may have changed since.
        var folder = asText(
                        item(
                                        pod.container().path("volumeMounts"),
                                        "name",
                                        group().isEmpty() ? "etcd-certs" : "k8s-certs")
                                .path("mountPath"),
                        PkiFiles.USUAL)
                .replaceFirst("/(etcd)?$", "");
        Function<JsonNode, Map<String, String>> given = document -> {
            var values = new TreeMap<>(
                    StaticPod.given(pod.program(), document).settings(folder).values());
            if (isBound()) {
                values.replace("--" + OwnUrls.BIND, OwnUrls.ANY, seen.host().address());
            }
            // Before v1beta4 a document has only the first value, and kha's patch adds the others.
            Optional.ofNullable(InForce.COMPONENTS.get(pod.program()))
                    .map(component -> Extras.flags(fleet.cluster(), component))
                    .ifPresent(flags -> flags.forEach((name, joined) ->
                            values.replace("--" + name, FlagValues.split(joined).getFirst(), joined)));
            return values;
        };
        var baseline = new Baseline(
                noted.map(this::renamed),
                given.apply(Baseline.document("ClusterConfiguration", fleet)),
                () -> stored.get().map(given));
        var all = pod.settings(folder);
        var own = all.own().stream().filter(name -> !hasOtherAddress(name)).collect(Collectors.toSet());
        var file = new SettingValues(all.values(), own, all.lacking());
        return baseline
                .edits(
                        file,
                        source,
                        name -> isKhas(name)
                                || group().filter(group -> baseline.isMissed(name, group, fleet))
                                        .isPresent()
                                || hasGivenPlugins(name, noted.orElse(Map.of()))
                                || hasDefinedIssuers(name, source, noted.orElse(Map.of()))
                                || isPatched(name, file.values().get(name)))
                .stream()
                // kubeadm copies these from the shell in which it runs.
                .filter(name -> source != Baseline.Source.ANY || !name.matches(StaticPod.VARIABLE + "(?i).*_proxy"))
                .map(name -> file.values().containsKey(name)
                        ? new Edit(path(), name, false, keptBy(name))
                        : new Edit(path(), name, true, Optional.empty()))
                .toList();
    }

    private Map<String, String> renamed(Map<String, String> note) {
        var values = new TreeMap<String, String>();
        note.forEach((name, value) -> values.put(
                name.replaceFirst("^volume ", StaticPod.VOLUME),
                OwnUrls.on(seen.host(), value.replaceFirst(" read-only$", ""))));
        return values;
    }

    /** An API server has NodeRestriction beside the given plugins only since its last restart by kha. */
    private boolean hasGivenPlugins(String name, Map<String, String> noted) {
        var has = pod.flags().get(AdmissionPlugins.ENABLE);
        var defined = fleet.cluster().kubeadm().extraArgs(Kubeadm.Component.APISERVER);
        return name.equals("--" + AdmissionPlugins.ENABLE)
                && Stream.concat(
                                Stream.ofNullable(noted.get(name)),
                                Stream.ofNullable(defined.get(AdmissionPlugins.ENABLE)))
                        .anyMatch(given -> given.equals(has)
                                || AdmissionPlugins.completed(given).equals(has));
    }

    /** kha appends the former issuers, so a manifest with the definition's own loses nothing. If only those are missing, that is drift. */
    private boolean hasDefinedIssuers(String name, Baseline.Source source, Map<String, String> noted) {
        var defined = fleet.cluster().kubeadm().extraArg(Kubeadm.Component.APISERVER, AccountIssuers.FLAG);
        return name.equals("--" + AccountIssuers.FLAG)
                && !defined.isEmpty()
                && pod.values(AccountIssuers.FLAG).equals(defined)
                && (source != Baseline.Source.ANY
                        || !FlagValues.split(noted.getOrDefault(name, "")).containsAll(defined));
    }

    /** The flags that steps compare and set in the manifest itself. */
    private boolean isKhas(String name) {
        if (group().isEmpty()) {
            var flag = name.replaceFirst("^--", "");
            var defined = fleet.cluster().etcd().extraArgs().getOrDefault(flag, "");
            var hasOwnUrls = defined.contains(OwnUrls.ADDRESS)
                    && OwnUrls.on(seen.host(), defined).equals(pod.flags().get(flag));
            return hasOwnUrls || (name.startsWith("--") && StackedFlags.mayHaveSet(flag, seen, fleet));
        }
        return (name.equals("--etcd-servers") && !fleet.cluster().etcd().isStacked())
                || (name.equals("--" + KubeletServing.FLAG)
                        && seen.get(ServingCertificate.FILE).exists());
    }

    /** kha does not apply patches. It compares the plain values of strategic ones, and otherwise trusts a patch that names the setting. */
    private boolean isPatched(String name, @Nullable String value) {
        var flag = name.startsWith("--");
        if (Patches.areUnknown(seen.text(path()), fleet.cluster(), pod.program())) {
            return !flag || pod.container().path("args").toString().contains(name);
        }
        return Patches.texts(fleet.cluster(), pod.program()).stream()
                .flatMap(text -> YamlTrees.ifReadable(text).stream())
                .anyMatch(patch -> {
                    if (patch.isObject()
                            && value != null
                            && (name.startsWith(StaticPod.VARIABLE) || name.startsWith(StaticPod.RESOURCES))) {
                        var set = new StaticPod(pod.program(), patch.path("spec"))
                                .settings(PkiFiles.USUAL)
                                .values()
                                .get(name);
                        return set != null && SettingValues.same(set, value);
                    }
                    var text = patch.toString();
                    return text.contains(subject(name)) || (flag && value == null && text.contains("/command/"));
                });
    }

    /** A setting's name as the manifest spells it. */
    private static String subject(String name) {
        return name.replaceFirst("^(the \\w+ |spec\\.|resources\\.\\w+\\.)", "");
    }

    private Optional<Edit.Kept> keptBy(String name) {
        var subject = subject(name);
        var key = group().map(group -> group.toString().replace("-m", "M"));
        if (name.startsWith("--")) {
            var values = pod.values(name.substring(2));
            var portable = Release.of(fleet.cluster()).takesPatches();
            var has = pod.value(name.substring(2)).orElseThrow();
            var value = portable ? OwnUrls.portable(name.substring(2), has, seen.host()) : has;
            var flag = Edit.below(FlagValues.written(value), name.substring(2));
            var keys =
                    key.map(it -> new String[] {"kubeadm", "extraArgs", it}).orElse(new String[] {"etcd", "extraArgs"});
            return Optional.of(Edit.Kept.masking(flag, it -> Edit.below(it, keys)))
                    .filter(_ -> (key.isPresent() || values.size() == 1) && !hasOtherAddress(name));
        }
        var spec = JsonTrees.JSON.createObjectNode();
        var container = spec.putArray("containers").addObject().put("name", pod.program());
        if (name.startsWith(StaticPod.VOLUME)) {
            var mount = item(pod.container().path("volumeMounts"), "mountPath", subject);
            var hostPath = pod.hostPath(subject).orElse("");
            if (key.isPresent() && !hostPath.isEmpty() && !mount.has("subPath")) {
                var volume = spec.objectNode().put("hostPath", hostPath).put("mountPath", subject);
                volume.put("readOnly", mount.path("readOnly").asBoolean(false));
                return Optional.of(Edit.Kept.plain(List.of(volume), "kubeadm", "extraVolumes", key.get()));
            }
            container.putArray("volumeMounts").add(mount);
            spec.putArray("volumes").add(item(pod.spec().path("volumes"), "name", asText(mount.path("name"))));
        } else if (name.startsWith(StaticPod.VARIABLE)) {
            container.putArray("env").add(item(pod.container().path("env"), "name", subject));
        } else if (name.startsWith(StaticPod.RESOURCES)) {
            var kind = name.split("\\.", 3)[1];
            container.set(
                    "resources",
                    Edit.below(pod.container().path("resources").path(kind).path(subject), kind, subject));
        } else if (name.startsWith(StaticPod.PROBE)) {
            // A probe has only one handler, and the patch is for all masters.
            var probe = container.putObject(subject).putNull("httpGet");
            pod.container()
                    .path(subject)
                    .properties()
                    .forEach(it -> probe.set(it.getKey(), it.getValue().deepCopy()));
            probe.findParents("host").stream()
                    .filter(handler ->
                            asText(handler.path("host")).equals(seen.host().address()))
                    .forEach(handler -> ((ObjectNode) handler).remove("host"));
        } else if (name.startsWith(StaticPod.CONTAINER)) {
            spec.withArray("/containers").add(item(pod.spec().path("containers"), "name", subject));
        } else {
            spec.removeAll().set(subject, pod.spec().path(subject));
        }
        // With the underscore, kubeadm applies it after patches with the usual names.
        var suffix = name.replaceFirst("^the ", "").replaceAll("\\W+", "-");
        var file = pod.program() + "_" + suffix.substring(Math.max(0, suffix.length() - 60)) + ".yaml";
        return Optional.of(
                Edit.Kept.masking(spec, it -> Edit.below("spec: " + Edit.line(it) + "\n", "kubeadm", "patches", file)));
    }

    private static JsonNode item(JsonNode list, String field, String value) {
        return Lists.stream(list)
                .filter(item -> asText(item.path(field)).equals(value))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }
}
