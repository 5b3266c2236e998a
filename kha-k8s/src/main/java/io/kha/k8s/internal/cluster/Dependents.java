package io.kha.k8s.internal.cluster;

import io.kha.Loss;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.LiveObjects;
import io.kha.internal.objects.UnexpectedAnswer;
import io.kha.k8s.internal.objects.ManagedFields;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What Kubernetes deletes because an object of a manifest goes or changes. */
final class Dependents {
    /** The kinds in a namespace that a plan names one by one: they have data, or run programs. */
    private static final List<String> NAMED = List.of(
            "PersistentVolumeClaim /api/v1/%s/persistentvolumeclaims",
            "Secret /api/v1/%s/secrets",
            "ConfigMap /api/v1/%s/configmaps",
            "Pod /api/v1/%s/pods",
            "Deployment /apis/apps/v1/%s/deployments",
            "StatefulSet /apis/apps/v1/%s/statefulsets",
            "DaemonSet /apis/apps/v1/%s/daemonsets",
            "CronJob /apis/batch/v1/%s/cronjobs");

    private Dependents() {}

    /** The other objects in these namespaces and of these CRDs, and the claims that any of them owns. */
    static List<Loss> goingWith(Map<Installed, Doc> deleted, Seen api, String step) {
        Doc.ask(
                api,
                deleted.entrySet().stream()
                        .flatMap(each -> lists(each.getKey(), each.getValue()))
                        .map(Map.Entry::getValue)
                        .toList());
        var uids = new HashSet<String>();
        deleted.values().forEach(object -> uids.add(object.text("metadata", "uid")));
        var losses = new ArrayList<Loss>();
        deleted.forEach((each, object) -> lists(each, object).forEach(list -> items(api, list.getValue()).stream()
                .filter(item -> list.getKey().equals("PersistentVolumeClaim")
                        || !each.kind().equals("Namespace")
                        || !isDerived(item))
                .filter(item -> uids.add(item.text("metadata", "uid")))
                .forEach(item -> losses.add(loss(list.getKey(), item, step, "deleted with the " + each)))));
        new LiveObjects(api)
                .claimsLostWith(uids, step).stream()
                        .filter(claim ->
                                losses.stream().noneMatch(other -> other.name().equals(claim.name())))
                        .forEach(losses::add);
        return losses;
    }

    private static boolean isDerived(Doc object) {
        return !object.at("metadata", "ownerReferences").items().isEmpty()
                || object.name().equals("kube-root-ca.crt")
                || object.text("type").equals("kubernetes.io/service-account-token");
    }

    /** The lists of what an object has in it, by their kinds. */
    private static Stream<Map.Entry<String, String>> lists(Installed each, Doc object) {
        if (each.kind().equals("Namespace")) {
            return NAMED.stream()
                    .map(line -> line.replace("%s", "namespaces/" + each.name()).split(" ", -1))
                    .map(words -> Map.entry(words[0], words[1]));
        }
        var spec = object.at("spec");
        return spec.at("versions").items().stream()
                .filter(version -> each.kind().equals("CustomResourceDefinition")
                        && version.text("served").equals("true"))
                .limit(1)
                .map(version -> Map.entry(
                        spec.text("names", "kind"),
                        "/apis/" + spec.text("group") + "/" + version.text("name") + "/"
                                + spec.text("names", "plural")));
    }

    /** The claims of the pods that a StatefulSet loses, if its policy deletes them. */
    static List<Loss> scaledAway(Doc wanted, Doc there, Seen api, String step) {
        if (!there.text("kind").equals("StatefulSet")) {
            return List.of();
        }
        var dropped = ManagedFields.dropped(wanted, there);
        var policy = after(wanted, there, dropped, "persistentVolumeClaimRetentionPolicy", "whenScaled");
        if (!policy.text().equals("Delete")) {
            return List.of();
        }
        var replicas = after(wanted, there, dropped, "replicas");
        long first = after(wanted, there, dropped, "ordinals", "start").number();
        return new LiveObjects(api)
                .claimsScaledAway(there.toString(), first, replicas.has() ? replicas.number() : 1, step);
    }

    /** A field of the spec after an apply. */
    private static Doc after(Doc wanted, Doc there, List<List<String>> dropped, String... keys) {
        var field = Stream.concat(Stream.of("spec"), Stream.of(keys))
                .map(key -> "f:" + key)
                .toList();
        return ManagedFields.at(wanted.at("spec").has(keys) || dropped.contains(field) ? wanted : there, field);
    }

    private static List<Doc> items(Seen api, String list) {
        try {
            return Doc.list(api, list);
        } catch (UnexpectedAnswer e) {
            throw new UnknownRead(Fleet.API, new Read.Api(list), UnknownRead.Why.UNANSWERED, "HTTP " + e.status());
        }
    }

    private static Loss loss(String kind, Doc object, String step, String what) {
        var namespace = object.text("metadata", "namespace");
        var name = (namespace.isEmpty() ? "" : namespace + "/") + kind + "/" + object.name();
        return Loss.of(Loss.OBJECT, Fleet.API.name(), name, step, what);
    }
}
