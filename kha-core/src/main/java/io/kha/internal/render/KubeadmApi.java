package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.internal.releases.Release;
import java.util.Map;

/** The API version of kubeadm's documents. Clusters before 1.13 have their settings in that of 1.13, see {@link OlderDocuments}. */
record KubeadmApi(Release release) {

    static KubeadmApi of(Cluster cluster) {
        return new KubeadmApi(Release.of(cluster));
    }

    Tree document(String kind) {
        var own = release.documents();
        return Tree.of("kubeadm.k8s.io/" + (own.startsWith("v1alpha") ? "v1beta1" : own), kind);
    }

    /** Extra flags in the form of this version. */
    Object extraArgs(Map<String, String> args) {
        if (!release.listsFlags()) {
            return args;
        }
        return args.entrySet().stream()
                .map(e -> new Tree()
                        .set("name", e.getKey())
                        .set("value", e.getValue())
                        .fields())
                .toList();
    }
}
