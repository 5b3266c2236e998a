package io.kha.internal.recipe.rotation;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Rotation;
import io.kha.internal.model.ObjectConditions;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.step.BuiltInStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Base64Text;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Brings the authorities in ConfigMaps and Secrets to a stage. An annotation notes the end, so that no decision reads a Secret. */
record AuthoritiesPublished(Rotation stage, String title) implements BuiltInStep {
    /** Apiservers add their authorities to this ConfigMap, but never take one out. */
    private static final Read.Api EXTENSIONS =
            new Read.Api("/api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication");

    private static final Read.Api CLUSTER_INFO = new Read.Api("/api/v1/namespaces/kube-public/configmaps/cluster-info");
    private static final String ANNOTATION = "io.kha/authorities";
    private static final String CLIENTS = "client-ca-file";
    private static final Map<Rotation.Key, String> ENTRIES =
            Map.of(Rotation.Key.CLUSTER_CA, CLIENTS, Rotation.Key.FRONT_PROXY_CA, "requestheader-client-ca-file");

    @Override
    public String id() {
        return StepId.STAGE_OBJECTS.in(stage);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return List.of(EXTENSIONS, CLUSTER_INFO);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var data = new TreeMap<String, String>();
        RotationNote.keysIn(stage, fleet).stream()
                .filter(ENTRIES::containsKey)
                .forEach(key -> data.put(ENTRIES.get(key), new RotatedKey(key).trustedAfter(stage, fleet)));
        var entries = ApiLists.json(Map.of("data", data));
        if (data.isEmpty()
                || ApiLists.object(fleet, EXTENSIONS)
                        .filter(map -> asText(map.at("/metadata/annotations").path(ANNOTATION))
                                .equals(entries.sha256()))
                        .isPresent()) {
            return Decision.satisfied();
        }
        var ops = new ArrayList<>(List.of(extensions(entries)));
        var authorities = data.get(CLIENTS);
        if (authorities != null) {
            var encoded = Base64Text.encode(authorities);
            ApiLists.object(fleet, CLUSTER_INFO)
                    .map(map -> asText(map.at("/data/kubeconfig")))
                    .filter(kubeconfig -> !kubeconfig.isEmpty())
                    .map(kubeconfig ->
                            kubeconfig.replaceAll("(certificate-authority-data: )[A-Za-z0-9+/=]+", "$1" + encoded))
                    .ifPresent(kubeconfig ->
                            ops.add(clusterInfo(ApiLists.json(Map.of("data", Map.of("kubeconfig", kubeconfig))))));
            ops.addAll(published(authorities, encoded));
        }
        ops.add(noted(ApiLists.json(Map.of("metadata", Map.of("annotations", Map.of(ANNOTATION, entries.sha256()))))));
        return Decision.change("this rotation stage has not been applied here yet", ops);
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        var later = new Content.Later("the CAs of the stage");
        var ops = new ArrayList<>(List.of(extensions(later)));
        if (RotationNote.keysIn(stage, fleet).contains(Rotation.Key.CLUSTER_CA)) {
            ops.add(clusterInfo(later));
            ops.addAll(published("", ""));
        }
        ops.add(noted(later));
        return Decision.change("this rotation stage has not been applied here yet", ops);
    }

    private static Op extensions(Content patch) {
        return ApiLists.merge(
                "write the CAs into the ConfigMap extension-apiserver-authentication",
                EXTENSIONS.path(),
                patch,
                EXTENSIONS);
    }

    private static Op clusterInfo(Content patch) {
        return ApiLists.merge(
                "write the CAs into the ConfigMap cluster-info", CLUSTER_INFO.path(), patch, CLUSTER_INFO);
    }

    private static Op noted(Content patch) {
        return ApiLists.merge("record that the API has these CAs", EXTENSIONS.path(), patch, EXTENSIONS);
    }

    private static List<Op> published(String authorities, String encoded) {
        return List.of(
                await(
                        "each ConfigMap kube-root-ca.crt",
                        "configmaps?fieldSelector=metadata.name%3Dkube-root-ca.crt",
                        authorities),
                await(
                        "each Secret with a token",
                        "secrets?fieldSelector=type%3Dkubernetes.io/service-account-token",
                        encoded));
    }

    private static Op await(String where, String list, String value) {
        return new Op.AwaitCondition(
                "controller-manager has published the CAs in " + where,
                "/api/v1/" + list,
                List.of(),
                0,
                ObjectConditions.authority(value),
                Duration.ofMinutes(15),
                Duration.ofSeconds(2));
    }
}
