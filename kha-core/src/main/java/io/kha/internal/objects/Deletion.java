package io.kha.internal.objects;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Loss;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The rules for deleting objects of charts and manifests: in which order they go, and what is lost with them. */
public record Deletion(Seen api, String step) {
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

    /** Webhooks go first, because they fail without their pods. Custom resources follow while their operators still run. */
    public enum Turn {
        WEBHOOKS,
        CUSTOM_RESOURCES,
        OTHERS,
        CLAIMS,
        VOLUMES_AND_CRDS,
        NAMESPACES;

        public static Turn of(ObjectName object) {
            if (!Kinds.isOwn(object.apiVersion())) {
                return CUSTOM_RESOURCES;
            }
            return switch (object.kind()) {
                case "MutatingWebhookConfiguration", "ValidatingWebhookConfiguration" -> WEBHOOKS;
                case ObjectName.CLAIM -> CLAIMS;
                case ObjectName.NAMESPACE -> NAMESPACES;
                default -> object.holdsData() ? VOLUMES_AND_CRDS : OTHERS;
            };
        }
    }

    /** A step that uninstalls releases, and names all their losses. Helm cannot order objects across add-ons. */
    public interface Uninstalling {
        /** The live objects that have to go before any add-on's workloads, by their paths. */
        Map<String, JsonNode> first(Fleet fleet);
    }

    /** Tells whether an object is, or would go with, a live namespace or CRD. A purge must not delete one that a staying object needs. */
    public static Predicate<ObjectName> holds(JsonNode live) {
        var holder = ObjectName.of(live, "");
        return holder.isCrd()
                ? CrdChange.defines(live).or(it -> it.isCrd() && it.name().equals(holder.name()))
                : it -> holder.isNamespace() && it.namespace().equals(holder.name());
    }

    /**
     * These live objects, what is in those that are namespaces or CRDs, and the PVCs that any of them owns. Each is named once.
     *
     * @param addon the add-on that an object belongs to
     */
    public <K> List<Loss> losses(Map<K, JsonNode> deleted, Function<K, String> addon, Function<K, String> reason) {
        var byUid = new LinkedHashMap<String, Loss>();
        var lists = new LinkedHashMap<Contents, String>();
        deleted.forEach((key, live) -> {
            var name = ObjectName.of(live, "");
            var loss = loss(name.kind(), live, consequence(name) + ", " + reason.apply(key));
            byUid.put(LiveObjects.uid(live), loss.withAddon(addon.apply(key)));
            contents(live).forEach(list -> lists.put(list, addon.apply(key)));
        });
        var answers = new LiveObjects(api)
                .answers(lists.keySet().stream().map(Contents::read).toList());
        lists.forEach((list, owner) -> Lists.stream(answers.getOrDefault(list.read, JsonTrees.JSON.missingNode())
                        .path("items"))
                .filter(list::isNamed)
                .forEach(item -> byUid.putIfAbsent(
                        LiveObjects.uid(item),
                        loss(list.kind, item, "deleted with the " + list.holder).withAddon(owner))));
        // A PVC belongs to an add-on if the deletion of that add-on's objects is enough to delete it.
        var claims = new LinkedHashMap<Loss, Loss>();
        ownedClaims(byUid.keySet()).forEach(claim -> claims.put(claim, claim));
        if (!claims.isEmpty()) {
            byUid.keySet().stream()
                    .collect(Collectors.groupingBy(
                            uid -> Objects.requireNonNull(byUid.get(uid)).addon(), Collectors.toSet()))
                    .forEach((owner, uids) ->
                            ownedClaims(uids).forEach(claim -> claims.replace(claim, claim.withAddon(owner))));
        }
        return Lists.concat(byUid.values(), claims.values());
    }

    /** Whether no purge deletes a namespace. Kubernetes reserves the prefix. */
    public static boolean sparesNamespace(String name) {
        return name.equals("default") || name.startsWith("kube-");
    }

    private static String consequence(ObjectName object) {
        return switch (object.holdsData() ? object.kind() : "") {
            case ObjectName.CLAIM -> "the PVC is deleted, and its volume may be too";
            case "PersistentVolume" -> "the PV is deleted, and its data may be too";
            case ObjectName.NAMESPACE -> "the namespace is deleted with everything in it";
            case ObjectName.DEFINITION -> "the CRD is deleted with all its custom resources";
            default -> "deleted";
        };
    }

    /** The objects of one kind in a namespace or of a CRD. */
    private record Contents(String holder, String kind, Read.Api read, boolean allNamed) {
        boolean isNamed(JsonNode item) {
            return allNamed
                    || (item.at("/metadata/ownerReferences").isEmpty()
                            && !item.at("/metadata/labels").has("io.kha/chart")
                            && !name(item).equals("kube-root-ca.crt")
                            && !asText(item.path("type")).equals("kubernetes.io/service-account-token"));
        }
    }

    private static Stream<Contents> contents(JsonNode live) {
        if (Turn.of(ObjectName.of(live, "")) == Turn.NAMESPACES) {
            return NAMED.stream()
                    .map(line -> line.replace("%s", "namespaces/" + name(live)).split(" ", -1))
                    .map(it -> new Contents(
                            "namespace " + name(live), it[0], new Read.Api(it[1]), it[0].equals(ObjectName.CLAIM)));
        }
        return Lists.stream(live.at("/spec/versions"))
                .filter(it ->
                        ObjectName.of(live, "").isCrd() && it.path("served").asBoolean(false))
                .max(Comparator.comparing(it -> it.path("storage").asBoolean(false))) // needs no conversion webhook
                .map(it -> CrdChange.objects(live, asText(it.path("name"))))
                .map(read -> new Contents("CRD " + name(live), new Doc(live).text("spec", "names", "kind"), read, true))
                .stream();
    }

    /** The further PVCs that Kubernetes deletes with the objects of these uids, also through owners in between. */
    public List<Loss> ownedClaims(Set<String> uids) {
        var objects = new LiveObjects(api);
        var claims = uids.isEmpty() ? List.<JsonNode>of() : objects.claims();
        var owners = new HashMap<ObjectName, JsonNode>();
        for (Collection<JsonNode> below = claims; !below.isEmpty(); ) {
            var above = objects.of(below.stream()
                    .flatMap(object -> owners(object).stream())
                    .filter(name -> !owners.containsKey(name))
                    .toList());
            owners.putAll(above);
            below = above.values();
        }
        return claims.stream()
                .filter(claim -> !uids.contains(LiveObjects.uid(claim)) && goes(claim, uids, owners, owners.size()))
                .map(claim -> claimLoss(claim, "its owner " + owners(claim).getFirst() + " is deleted"))
                .toList();
    }

    /** An object goes with the last of its owners. {@code depth} ends a circle of owners. */
    private static boolean goes(JsonNode object, Set<String> uids, Map<ObjectName, JsonNode> live, int depth) {
        var owners =
                owners(object).stream().filter(live::containsKey).map(live::get).toList();
        return depth > 0
                && !owners.isEmpty()
                && owners.stream()
                        .allMatch(it -> uids.contains(LiveObjects.uid(it)) || goes(it, uids, live, depth - 1));
    }

    /** Without pods: the PVC of a pod is an ephemeral volume, which no rollout leaves either. */
    private static List<ObjectName> owners(JsonNode object) {
        return Lists.stream(object.at("/metadata/ownerReferences"))
                .map(owner -> new ObjectName(
                        asText(owner.path("apiVersion")),
                        asText(owner.path("kind")),
                        asText(object.at("/metadata/namespace")),
                        asText(owner.path("name"))))
                .filter(owner -> !owner.kind().equals("Pod"))
                .toList();
    }

    /**
     * The PVCs that a StatefulSet with {@code whenScaled: Delete} loses when it is changed.
     *
     * @param removed whether a field that {@code wanted} lacks is removed, by its JSON pointer; otherwise it keeps its live value
     */
    public List<Loss> scaledAway(JsonNode live, JsonNode wanted, Predicate<String> removed) {
        Function<String, JsonNode> after =
                field -> (wanted.at(field).isMissingNode() && !removed.test(field) ? live : wanted).at(field);
        var policy = "/spec/persistentVolumeClaimRetentionPolicy/whenScaled";
        if (!isStatefulSet(live) || !asText(after.apply(policy)).equals("Delete")) {
            return List.of();
        }
        var going = ordinals(live::at).and(ordinals(after).negate());
        var reason = "the StatefulSet " + name(live) + " is scaled down and has whenScaled: Delete";
        return claimsOf(live, "", going, api).map(it -> claimLoss(it, reason)).toList();
    }

    private static LongPredicate ordinals(Function<String, JsonNode> set) {
        long first = set.apply("/spec/ordinals/start").asLong(0);
        long end = first + set.apply("/spec/replicas").asLong(1);
        return ordinal -> ordinal >= first && ordinal < end;
    }

    /** The PVCs that an object has made for pods with these ordinals, if it is a StatefulSet. */
    public static Stream<JsonNode> claimsOf(JsonNode set, String defaultNamespace, LongPredicate ordinals, Seen api) {
        var namespace = ObjectName.of(set, defaultNamespace).namespace();
        return Lists.stream(set.at("/spec/volumeClaimTemplates"))
                .filter(_ -> isStatefulSet(set))
                .map(template -> name(template) + "-" + name(set) + "-")
                .flatMap(prefix -> new LiveObjects(api)
                        .claims().stream()
                                .filter(it ->
                                        asText(it.at("/metadata/namespace")).equals(namespace))
                                .filter(it -> name(it).matches(Pattern.quote(prefix) + "[0-9]{1,10}"))
                                .filter(it -> ordinals.test(Long.parseLong(name(it).substring(prefix.length())))));
    }

    private static boolean isStatefulSet(JsonNode object) {
        return asText(object.path("kind")).equals("StatefulSet");
    }

    private static String name(JsonNode object) {
        return asText(object.at("/metadata/name"));
    }

    private Loss claimLoss(JsonNode claim, String reason) {
        return loss(ObjectName.CLAIM, claim, "the PVC is deleted, and its volume may be too, because " + reason);
    }

    /** The kind is given, because the items of a list have none. */
    private Loss loss(String kind, JsonNode live, String what) {
        return new ObjectName("", kind, new Doc(live).namespace(), name(live)).loss(Loss.OBJECT, step, what);
    }
}
