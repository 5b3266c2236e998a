package io.kha.k8s.internal.application;

import io.kha.ErrorCode;
import io.kha.internal.objects.Doc;
import io.kha.k8s.internal.client.ApiRelease;
import io.kha.k8s.internal.objects.ObjectOps;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.util.Comparator;

/** The earlier versions of a Deployment's pods, which its ReplicaSets keep. */
public final class Revisions {
    private static final String REVISION = "deployment.kubernetes.io/revision";
    private static final String HASH = "pod-template-hash";

    private Revisions() {}

    /** The change to the pods that a Deployment had before its last rollout. */
    public static Op.Api back(Api api, Workload deployment, Doc now) {
        var current = revision(now);
        var before = api
                .list("/apis/" + new ApiRelease(api.version()).replicaSets() + "/namespaces/" + deployment.namespace()
                        + "/replicasets")
                .stream()
                .filter(set -> set.at("metadata", "ownerReferences").items().stream()
                        .anyMatch(owner -> owner.text("uid").equals(now.text("metadata", "uid"))))
                .filter(set -> revision(set) < current)
                .max(Comparator.comparingLong(Revisions::revision))
                .orElseThrow(() -> ErrorCode.NOT_FOUND.exception(deployment
                        + " has no earlier version: only one was rolled out, or its" + " revisionHistoryLimit is 0"));
        var next = now.copy();
        next.edit("spec").set("template", before.at("spec", "template").copy().node());
        next.edit("spec", "template", "metadata", "labels").remove(HASH);
        next.edit("metadata").remove("resourceVersion"); // the status changes all the time
        return ObjectOps.replace("roll " + deployment + " back", deployment.path(), Content.of(next.toString()));
    }

    private static long revision(Doc object) {
        var revision = object.annotation(REVISION);
        return revision.isEmpty() ? 0 : Long.parseLong(revision);
    }
}
