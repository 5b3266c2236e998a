package io.kha.internal.objects;

import static io.kha.internal.util.JsonTrees.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import io.kha.Loss;
import io.kha.internal.step.ParseCache;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Urls;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;

/** Looks objects of any kind up in the API, and follows their owners. What the API does not answer is an {@link UnknownRead}. */
public record LiveObjects(Seen api) {
    public static final Read.Api CLAIMS = new Read.Api("/api/v1/persistentvolumeclaims");

    /** Where the API has these objects, if it serves their kinds. */
    public Map<ObjectName, Read.Api> paths(Collection<ObjectName> names) {
        var named = names.stream()
                .filter(name -> !name.name().isEmpty() && !name.apiVersion().isEmpty())
                .toList();
        var kinds = answers(named.stream().map(LiveObjects::kinds).toList());
        var paths = new LinkedHashMap<ObjectName, Read.Api>();
        for (var name : named) {
            for (var kind : kinds.getOrDefault(kinds(name), JSON.missingNode()).path("resources")) {
                var plural = kind.path("name").asText();
                if (kind.path("kind").asText().equals(name.kind()) && !plural.contains("/")) {
                    var namespace = kind.path("namespaced").asBoolean() ? "/namespaces/" + escaped(name.namespace()) : "";
                    paths.put(
                            name,
                            new Read.Api(kinds(name).path() + namespace + "/" + plural + "/" + escaped(name.name())));
                }
            }
        }
        return paths;
    }

    /** Those of the objects that exist. Takes two rounds of reads, however many they are. */
    public Map<ObjectName, JsonNode> of(Collection<ObjectName> names) {
        return at(paths(names));
    }

    /** The same for objects whose {@link #paths} are known. */
    public Map<ObjectName, JsonNode> at(Map<ObjectName, Read.Api> paths) {
        var objects = answers(paths.values());
        var found = new LinkedHashMap<ObjectName, JsonNode>();
        paths.forEach((name, path) -> found.compute(name, (key, none) -> objects.get(path)));
        return found;
    }

    /** The volume claims of all namespaces. */
    public List<JsonNode> claims() {
        var list = answers(List.of(CLAIMS)).get(CLAIMS);
        if (list == null) {
            throw new UnknownRead(Fleet.API, CLAIMS, UnknownRead.Why.UNANSWERED, "HTTP 404");
        }
        return Lists.stream(list.path("items")).toList();
    }

    /** The volume claims that Kubernetes deletes with the objects of these uids, also through owners in between. */
    public List<Loss> claimsLostWith(Set<String> uids, String step) {
        var claims = uids.isEmpty() ? List.<JsonNode>of() : claims();
        var owners = new HashMap<ObjectName, JsonNode>();
        for (Collection<JsonNode> below = claims; !below.isEmpty(); ) {
            var above = of(below.stream()
                    .flatMap(object -> owners(object).stream())
                    .filter(name -> !owners.containsKey(name))
                    .toList());
            owners.putAll(above);
            below = above.values();
        }
        return claims.stream()
                .filter(claim -> goes(claim, uids, owners, owners.size()))
                .map(claim -> Loss.of(
                        Loss.OBJECT,
                        Fleet.API.name(),
                        claim.at("/metadata/namespace").asText() + "/PersistentVolumeClaim/"
                                + claim.at("/metadata/name").asText(),
                        step,
                        "the claim is deleted with its owner " + owners(claim).get(0).kind() + "/"
                                + owners(claim).get(0).name() + ", and its volume may be too"))
                .toList();
    }

    /**
     * The volume claims that a StatefulSet with {@code whenScaled: Delete} loses if it gets this first ordinal and this number of replicas.
     *
     * @param json the StatefulSet as the API has it
     */
    public List<Loss> claimsScaledAway(String json, long first, long replicas, String step) {
        var set = JsonTrees.orMissing(json);
        var name = set.at("/metadata/name").asText();
        long from = set.at("/spec/ordinals/start").asLong();
        var claims = LongStream.range(from, from + set.at("/spec/replicas").asLong(1))
                .filter(ordinal -> ordinal < first || ordinal >= first + replicas)
                .boxed()
                .flatMap(ordinal -> Lists.stream(set.at("/spec/volumeClaimTemplates"))
                        .map(template -> template.at("/metadata/name").asText() + "-" + name + "-" + ordinal))
                .map(claim -> new ObjectName(
                        "v1",
                        "PersistentVolumeClaim",
                        set.at("/metadata/namespace").asText(),
                        claim));
        return of(claims.toList()).keySet().stream()
                .map(claim -> Loss.of(
                        Loss.OBJECT,
                        Fleet.API.name(),
                        claim.namespace() + "/" + claim.kind() + "/" + claim.name(),
                        step,
                        "the claim is deleted, and its volume may be too, because the StatefulSet " + name
                                + " loses its pod and has whenScaled: Delete"))
                .toList();
    }

    /** An object goes with the last of its owners. {@code depth} ends a circle of owners. */
    private static boolean goes(JsonNode object, Set<String> uids, Map<ObjectName, JsonNode> live, int depth) {
        var owners =
                owners(object).stream().filter(live::containsKey).map(live::get).toList();
        return depth > 0
                && !owners.isEmpty()
                && owners.stream().allMatch(owner -> uids.contains(uid(owner)) || goes(owner, uids, live, depth - 1));
    }

    /** Without pods: the claim of a pod is an ephemeral volume, which no rollout leaves either. */
    private static List<ObjectName> owners(JsonNode object) {
        return Lists.stream(object.at("/metadata/ownerReferences"))
                .map(owner -> new ObjectName(
                        owner.path("apiVersion").asText(),
                        owner.path("kind").asText(),
                        object.at("/metadata/namespace").asText(),
                        owner.path("name").asText()))
                .filter(owner -> !owner.kind().equals("Pod"))
                .toList();
    }

    public static String uid(JsonNode object) {
        return object.at("/metadata/uid").asText();
    }

    /** Makes sure that there are answers to reads which a step could not announce. Missing ones are asked for together. */
    public static void ask(Collection<? extends Read<?>> reads, Seen seen) {
        try {
            reads.forEach(seen::get);
        } catch (UnknownRead u) {
            throw u.with(reads);
        }
    }

    /** Without those that are not found. */
    private Map<Read.Api, JsonNode> answers(Collection<Read.Api> reads) {
        ask(reads, api);
        var answers = new HashMap<Read.Api, JsonNode>();
        for (var read : new LinkedHashSet<>(reads)) {
            var answer = api.get(read);
            var object = ParseCache.tree(api, read);
            if (answer.found() && !object.isMissingNode()) {
                answers.put(read, object);
            } else if (answer.status() != 404) {
                var why = answer.found() ? "the answer is not JSON" : "HTTP " + answer.status();
                throw new UnknownRead(Fleet.API, read, UnknownRead.Why.UNANSWERED, why);
            }
        }
        return answers;
    }

    private static Read.Api kinds(ObjectName name) {
        return new Read.Api((name.group().isEmpty() ? "/api/" : "/apis/")
                + escaped(name.apiVersion()).replace("%2F", "/"));
    }

    private static String escaped(String word) {
        return Urls.escaped(word).replace("%3A", ":");
    }
}
