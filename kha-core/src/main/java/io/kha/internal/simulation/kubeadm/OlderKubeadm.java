package io.kha.internal.simulation.kubeadm;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.faults.OpFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The documents of kubeadm before 1.13, read as those of 1.13. A field that a release does not have is an error here, where the real one
 * ignores it: who wrote it meant something.
 */
final class OlderKubeadm {
    private static final Set<String> OF_1_7 = Set.of(
            "apiVersion",
            "kind",
            "api",
            "etcd",
            "networking",
            "kubernetesVersion",
            "token",
            "tokenTTL",
            "apiServerExtraArgs",
            "controllerManagerExtraArgs",
            "schedulerExtraArgs",
            "apiServerCertSANs",
            "certificatesDir");

    /** The minor version that a further field came with. */
    private static final Map<String, Integer> LATER = Map.of(
            "nodeName",
            8,
            "imageRepository",
            8,
            "featureGates",
            8,
            "kubeProxy",
            9,
            "bootstrapTokens",
            11,
            "nodeRegistration",
            11);

    private OlderKubeadm() {}

    /** The API versions that a kubeadm reads, the newest first. */
    static List<String> versions(int minor) {
        return switch (minor) {
            case 7, 8, 9, 10 -> List.of("v1alpha1");
            case 11 -> List.of("v1alpha2", "v1alpha1");
            case 12 -> List.of("v1alpha3", "v1alpha2");
            case 13 -> List.of("v1beta1", "v1alpha3");
            default -> List.of("v1beta1");
        };
    }

    /** The documents as those of 1.13; newer ones are refused as by the real kubeadm. */
    static List<ObjectNode> read(List<ObjectNode> documents, int minor) {
        var all = new ArrayList<ObjectNode>();
        for (var document : documents) {
            var version = asText(document.path("apiVersion"));
            var kind = asText(document.path("kind"));
            if (!version.startsWith("kubeadm.k8s.io/")) {
                all.add(document);
                continue;
            }
            var own = version.substring(version.indexOf('/') + 1);
            var known = kind.equals("MasterConfiguration") == (minor < 12) || !own.equals("v1beta1") && minor == 12;
            if (!versions(minor).contains(own) || !known) {
                throw new OpFailure(1, "no kind \"" + kind + "\" is registered for version \"" + version + "\"");
            }
            if (kind.equals("MasterConfiguration")) {
                all.addAll(master(document, own, minor));
            } else {
                all.add(own.equals("v1alpha3") ? of112(document, kind) : document);
            }
        }
        return all;
    }

    private static List<ObjectNode> master(ObjectNode document, String version, int minor) {
        for (var field : document.propertyNames()) {
            if (!OF_1_7.contains(field) && LATER.getOrDefault(field, Integer.MAX_VALUE) > minor) {
                throw new IllegalStateException("kubeadm 1." + minor + " has no field " + field);
            }
        }
        var life = document.path("tokenTTL");
        if (!life.isMissingNode() && life.isNumber() != (minor == 7)) {
            throw new OpFailure(1, "json: cannot unmarshal " + life + " into Go struct field tokenTTL");
        }
        var cluster = Json.object().put("kind", "ClusterConfiguration");
        cluster.set("kubernetesVersion", document.path("kubernetesVersion"));
        cluster.set("networking", document.path("networking"));
        copy(document, "imageRepository", cluster, "/imageRepository");
        programs(document, cluster);
        cluster.withObject("/etcd")
                .set("external", version.equals("v1alpha1") ? document.path("etcd") : document.at("/etcd/external"));
        var init = Json.object().put("kind", "InitConfiguration");
        init.set("localAPIEndpoint", document.path("api"));
        var api = document.path("api"); // kubeadm's clients on this host use its own apiserver
        cluster.put(
                "controlPlaneEndpoint",
                asText(api.path("advertiseAddress")) + ":"
                        + api.path("bindPort").asInt(6443));
        return List.of(init, cluster);
    }

    private static ObjectNode of112(ObjectNode document, String kind) {
        var newer = document.deepCopy();
        if (kind.equals("ClusterConfiguration")) {
            programs(document, newer);
        } else if (kind.equals("InitConfiguration")) {
            copy(document, "apiEndpoint", newer, "/localAPIEndpoint");
        } else {
            newer.remove("controlPlane");
            if (document.path("controlPlane").asBoolean(false)) {
                copy(document, "apiEndpoint", newer, "/controlPlane/localAPIEndpoint");
            }
            copy(document, "discoveryFile", newer, "/discovery/file/kubeConfigPath");
        }
        return newer;
    }

    private static void programs(ObjectNode from, ObjectNode to) {
        copy(from, "apiServerCertSANs", to, "/apiServer/certSANs");
        copy(from, "apiServerExtraArgs", to, "/apiServer/extraArgs");
        copy(from, "controllerManagerExtraArgs", to, "/controllerManager/extraArgs");
        copy(from, "schedulerExtraArgs", to, "/scheduler/extraArgs");
    }

    private static void copy(ObjectNode from, String field, ObjectNode to, String pointer) {
        JsonNode value = from.path(field);
        if (!value.isMissingNode()) {
            int slash = pointer.lastIndexOf('/');
            var parent = slash == 0 ? to : to.withObject(pointer.substring(0, slash));
            parent.set(pointer.substring(slash + 1), value);
        }
    }
}
