package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.internal.releases.Release;
import io.kha.internal.util.FlagValues;
import java.util.LinkedHashMap;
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

    /** Extra flags in the form of this version. A map has only the first value of a flag; see {@link RepeatedFlags}. */
    Object extraArgs(Map<String, String> args) {
        if (!release.listsFlags()) {
            var first = new LinkedHashMap<>(args);
            first.replaceAll((_, joined) -> FlagValues.split(joined).getFirst());
            return first;
        }
        return args.entrySet().stream()
                .flatMap(flag -> FlagValues.split(flag.getValue()).stream()
                        .map(value -> new Tree()
                                .set("name", flag.getKey())
                                .set("value", value)
                                .fields()))
                .toList();
    }
}
