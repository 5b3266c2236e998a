package io.kha.internal.recipe.drift;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Kubeadm;
import io.kha.internal.adoption.Documents;
import io.kha.internal.adoption.NodeFiles;
import io.kha.internal.checks.Judgement;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.state.NodeIdentity;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.KubeadmDocuments;
import io.kha.internal.step.Fleet;
import io.kha.step.Seen;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds a name, an address or a runtime with which a kubelet cannot serve its node. No note has these values, so each is judged by its effect. */
record KubeletOwnValues(Seen seen, Fleet fleet) {
    private static final String ENDPOINT = "--container-runtime-endpoint";
    private static final String FIELD = "containerRuntimeEndpoint";

    List<Drift> drift() {
        var flags = new NodeFiles(seen).flagSettings().values();
        return Stream.of(
                        ofFlag(flags, "--hostname-override", this::otherName),
                        ofFlag(flags, "--address", this::otherAddress),
                        ofFlag(flags, ENDPOINT, this::absentSocket),
                        ofField(flags))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Drift> ofFlag(Map<String, String> flags, String flag, Function<String, Optional<String>> fault) {
        return Optional.ofNullable(flags.get(flag))
                .flatMap(fault)
                .map(why -> new Drift(NodeFile.FLAGS, Drift.Kind.BROKEN, "has " + flag + " with " + why, remedy(flag)));
    }

    /** The flag takes precedence over the field. */
    private Optional<Drift> ofField(Map<String, String> flags) {
        return Optional.of(asText(Documents.first(seen.text(NodeFile.CONFIG)).path(FIELD)))
                .filter(it -> !it.isEmpty() && !flags.containsKey(ENDPOINT))
                .flatMap(this::absentSocket)
                .map(why -> new Drift(
                        NodeFile.CONFIG,
                        Drift.Kind.BROKEN,
                        "has " + FIELD + " with " + why,
                        Remedies.manual(correction(FIELD)).on(seen.host())));
    }

    /** A clone and a host that the definition renames have their own findings, and no Node under the definition's name. */
    private Optional<String> otherName(String name) {
        var own = seen.host().name();
        return !name.replaceAll("[\"'\\\\]", "").equalsIgnoreCase(own)
                        && NodeIdentity.refusal(seen.host(), fleet).isEmpty()
                        && Known.asked(() -> ApiLists.nodes(fleet).containsKey(own))
                                .orElse(false)
                ? Optional.of("another name than " + own + ", so the kubelet would abandon its Node")
                : Optional.empty();
    }

    private Optional<String> otherAddress(String address) {
        return Judgement.listener("address", address, fleet.cluster().hosts())
                .filter(other -> !other.address().equals(seen.host().address()))
                .map(other -> "the address of " + other + ", so the kubelet cannot start");
    }

    /** The usual sockets are absent while their runtime is stopped, which other checks report. */
    private Optional<String> absentSocket(String endpoint) {
        var path = endpoint.replaceAll("[\"'\\\\]|unix://", "");
        return path.matches("(/var)?/run/(containerd/containerd|dockershim)\\.sock")
                        || (path.startsWith("/")
                                && Known.asked(() -> seen.file(path).exists()).orElse(true))
                ? Optional.empty()
                : Optional.of("a socket that does not exist, so the kubelet cannot start");
    }

    /** A new file has only the definition's flags, so a host with flags of its own, such as its node IP, keeps its file. */
    private Remedies remedy(String flag) {
        var file = new NodeFiles(seen).flagSettings();
        var defined = KubeadmDocuments.flags(fleet.cluster(), seen.host(), Kubeadm.Component.KUBELET);
        boolean hasOwn = file.values().entrySet().stream()
                .filter(it -> !it.getKey().equals(flag) && !file.own().contains(it.getKey()))
                .anyMatch(it -> !it.getValue().equals(defined.get(it.getKey().substring(2))));
        return hasOwn
                ? Remedies.manual(correction(flag)).on(seen.host())
                : new PutBack(NodeFile.FLAGS, seen, fleet).ofBroken(correction(flag), LostFiles.APPLY);
    }

    private static String correction(String setting) {
        return "correct " + setting + " in the file, and restart the kubelet";
    }
}
