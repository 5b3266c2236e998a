package io.kha.k8s.internal.cluster;

import io.kha.internal.objects.Doc;
import io.kha.internal.objects.Installed;
import io.kha.internal.objects.Kinds;
import io.kha.internal.objects.ManagedFields;
import io.kha.internal.objects.TakenOver;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Base64Text;
import io.kha.internal.util.Lists;
import io.kha.internal.util.TextDigest;
import io.kha.k8s.internal.objects.ObjectOps;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The objects that were there before manifests took them over. A Secret has a copy of each, because any of them may hold a password. */
final class FoundObjects {
    private static final String SECRETS = "/api/v1/namespaces/kube-system/secrets";
    private static final String NAME = "kha-found";
    static final Read.Api READ = new Read.Api(SECRETS + "?fieldSelector=metadata.name%3D" + NAME);
    private static final String NOTE = "record which objects existed before the add-ons";

    /** The manager of fields that were given back. With it, kha's next apply does not remove them. */
    private static final String MANAGER = "before-kha";

    /** In base64. A Secret holds 1 MiB, and further objects are noted without their content. */
    private static final int ROOM = 1_000_000;

    private FoundObjects() {}

    static String key(String path) {
        return TextDigest.of(Kinds.identity(path)).substring(0, 32);
    }

    /** The copies that the cluster has, by their keys. */
    static NavigableMap<String, String> stored(Seen api) {
        var all = new TreeMap<String, String>();
        Doc.list(api, READ.path())
                .forEach(secret -> all.putAll(secret.at("data").texts()));
        return all;
    }

    /** The same with those of these objects that are still to be taken over. */
    static NavigableMap<String, String> with(Collection<Installed> wanted, Seen api) {
        Doc.ask(api, wanted.stream().map(Installed::path).toList());
        var all = stored(api);
        for (var each : wanted) {
            Doc.object(api, each.path())
                    .filter(object -> !ObjectOps.isMarked(object))
                    .ifPresent(object -> {
                        if (noted(all, each.path()).has("chart")) { // its release may be gone by now
                            return;
                        }
                        var uid = "\"metadata\":{\"uid\":" + object.at("metadata", "uid") + "}";
                        if (hasRelease(object, "io.kha/chart,", api)) {
                            var origin = isFound(object, api) ? "found" : "made";
                            all.put(key(each.path()), Base64Text.encode("{\"chart\":\"" + origin + "\"," + uid + "}"));
                            return;
                        }
                        var copy = object.copy();
                        copy.edit().remove("status");
                        copy.edit("metadata").remove(List.of("managedFields", "resourceVersion"));
                        all.put(key(each.path()), Base64Text.encode("{" + uid + "}"));
                        var text = Base64Text.encode(copy.toString());
                        // The old content of a CRD or a claim would not fit the data that they have by then.
                        if (!each.holdsData()
                                && text.length()
                                                + all.values().stream()
                                                        .mapToInt(String::length)
                                                        .sum()
                                        < ROOM) {
                            all.put(key(each.path()), text);
                        }
                    });
        }
        return all;
    }

    /** Whether the release of Helm that an object names exists, with these further labels. */
    private static boolean hasRelease(Doc object, String labels, Seen api) {
        return !revisions(object, labels + "status!%3Dsuperseded", api).isEmpty();
    }

    private static List<Doc> revisions(Doc object, String labels, Seen api) {
        var name = object.annotation("meta.helm.sh/release-name");
        var namespace = object.annotation("meta.helm.sh/release-namespace");
        var list = "/api/v1/namespaces/" + namespace + "/secrets?labelSelector=owner%3Dhelm,name%3D" + name + ",";
        return (name + "/" + namespace).matches("[a-z0-9.-]+/[a-z0-9-]+") ? Doc.list(api, list + labels) : List.of();
    }

    /** Whether an object of one of kha's charts was there before kha. Earlier versions set no mark when they took a release over. */
    private static boolean isFound(Doc object, Seen api) {
        var made = object.text("metadata", "creationTimestamp");
        Predicate<Doc> later = ours -> made.compareTo(ours.text("metadata", "creationTimestamp")) < 0;
        return object.has("metadata", "annotations", TakenOver.MARK)
                || (!revisions(object, "!io.kha/chart", api).isEmpty()
                        && revisions(object, "io.kha/chart", api).stream().allMatch(later));
    }

    private static Doc noted(Map<String, String> all, String path) {
        var text = all.getOrDefault(key(path), Base64Text.encode("null"));
        return Doc.parse(Base64Text.decode(text));
    }

    /** What an object had when kha came, if that is known. */
    static Optional<Doc> copy(String path, Doc there, Seen api) {
        return !ObjectOps.isMarked(there)
                ? Optional.of(there)
                : Optional.of(noted(stored(api), path))
                        .filter(copy -> copy.text("apiVersion").equals(there.text("apiVersion")));
    }

    /** Whether an object that kha has applied was there before, or is a release's too. Earlier versions of kha noted nothing, so the object is asked too. */
    static boolean includes(String path, Doc there, Seen api) {
        var noted = noted(stored(api), path);
        var recorded = Records.made(api, Installed.RECORD).toString();
        return hasRelease(there, "", api)
                || (noted.has() ? !noted.text("chart").equals("made") : TakenOver.shows(there, recorded));
    }

    /** Gives these fields the values of the copy, as far as it has them. */
    static Optional<Op> givingBack(
            String name, String path, Doc there, Doc copy, List<List<String>> fields, Fleet fleet) {
        if (fields.stream().noneMatch(field -> ManagedFields.at(copy, field).has())) {
            return Optional.empty();
        }
        var earlier = ManagedFields.of(there, entry -> entry.text("manager").equals(MANAGER));
        var known = Lists.concat(fields, earlier.toList()).stream()
                .filter(field -> ManagedFields.at(copy, field).has())
                .toList();
        var body = named(new Doc(ManagedFields.part(copy, known)), there);
        return Optional.of(ObjectOps.apply(
                "give " + name + " its earlier values",
                path,
                MANAGER,
                there.kind().equals("Secret") ? ManifestChanges.hidden(body, fleet) : Content.of(body)));
    }

    /** An apply without fields takes away all that only kha has set. */
    static Op leaving(Installed each, Doc there) {
        return ObjectOps.apply(
                "remove kha's fields from " + each, each.path(), Content.of(named(Doc.parse("{}"), there)));
    }

    /** With the uid, an apply does not make anew what has been deleted since. */
    private static String named(Doc fields, Doc there) {
        fields.edit().put("apiVersion", there.text("apiVersion")).put("kind", there.kind());
        fields.edit("metadata").put("name", there.name()).put("uid", there.text("metadata", "uid"));
        return fields.toString();
    }

    static String secret(String name, Map<String, String> data) {
        return Doc.of(new TreeMap<>(
                        Map.of("apiVersion", "v1", "kind", "Secret", "metadata", Map.of("name", name), "data", data)))
                .toString();
    }

    static Op write(NavigableMap<String, String> copies, Fleet fleet) {
        return copies.isEmpty()
                ? ObjectOps.delete(NOTE, SECRETS + "/" + NAME)
                : ObjectOps.apply(NOTE, SECRETS + "/" + NAME, ManifestChanges.hidden(secret(NAME, copies), fleet));
    }

    static Op writeLater() {
        return ObjectOps.apply(NOTE, SECRETS + "/" + NAME, new Content.Later("copies, if there are such objects"));
    }
}
