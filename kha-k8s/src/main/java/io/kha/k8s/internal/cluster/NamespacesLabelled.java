package io.kha.k8s.internal.cluster;

import io.kha.Addon;
import io.kha.Cluster;
import io.kha.Loss;
import io.kha.internal.objects.Doc;
import io.kha.internal.step.AllAddons;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.k8s.internal.objects.ObjectOps;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code addons/pod-security}: the namespace of each add-on that names a pod security standard exists, and has that label. A record has a
 * line for each such namespace, with the label that it had before and the add-ons that ask for another.
 */
final class NamespacesLabelled extends ApiStep implements MaintenanceStep, Destructive {
    private static final String RECORD = "pod-security";
    private static final String NOTE = "record which namespaces have an add-on's pod security standard";
    private static final String LABEL = "pod-security.kubernetes.io/enforce";
    /** The standard that kha has set, by which it tells a change by hand. */
    private static final String SET = "io.kha/pod-security";
    /** Not the manager of manifests, whose next apply would remove the label. */
    private static final String MANAGER = "kha-pod-security";

    private static final String NONE = "-";

    NamespacesLabelled() {
        super(StepId.ADDONS_POD_SECURITY, "the namespaces of add-ons have their pod security standards");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Stream.<Read<?>>concat(
                        Stream.of(Records.ALL),
                        wanted(scope.cluster()).keySet().stream().map(name -> new Read.Api(path(name))))
                .toList();
    }

    /** The add-ons that name a standard, by their namespaces. Those of one namespace agree. */
    private static Map<String, List<Addon>> wanted(Cluster cluster) {
        return AllAddons.of(cluster).stream()
                .filter(addon -> !addon.podSecurity().isEmpty())
                .collect(Collectors.groupingBy(Addon::namespace, TreeMap::new, Collectors.toList()));
    }

    private static String path(String namespace) {
        return "/api/v1/namespaces/" + namespace;
    }

    private static Doc live(String namespace, Seen api) {
        return Doc.object(api, path(namespace)).orElse(Doc.NOTHING);
    }

    @Override
    Decision decideOnAnswers(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var wanted = wanted(cluster);
        var noted = Records.all(seen).getOrDefault(RECORD, List.of());
        var earlier = new HashMap<String, String>();
        var lines = new TreeSet<String>();
        var reasons = new ArrayList<String>();
        var ops = new ArrayList<Op>();
        for (var line : noted) {
            var words = List.of(line.split(" ", -1));
            var name = words.get(0);
            earlier.put(name, words.get(1));
            if (!wanted.containsKey(name)
                    && words.stream().skip(2).anyMatch(cluster.addons().kept()::contains)) {
                lines.add(line);
            } else if (!wanted.containsKey(name)) {
                reasons.add("no add-on gives the namespace " + name + " a pod security standard any more");
                ops.addAll(givenBack(name, words.get(1), live(name, seen)));
            }
        }
        var labelling = new ArrayList<Op>();
        wanted.forEach((name, addons) -> {
            var level = addons.getFirst().podSecurity();
            var there = live(name, seen).at("metadata");
            var label = there.has("labels", LABEL) ? there.text("labels", LABEL) : NONE;
            lines.add(name + " " + earlier.getOrDefault(name, label) + " "
                    + addons.stream().map(Addon::name).collect(Collectors.joining(" ")));
            if (!label.equals(level) || !there.text("annotations", SET).equals(level)) {
                reasons.add(
                        "the namespace " + name + " gets " + level + (label.equals(NONE) ? "" : ", and has " + label));
                labelling.add(labelled(name, level));
            }
        });
        // In between, so that the record has each namespace for as long as that may have kha's label.
        if (!noted.equals(List.copyOf(lines))) {
            ops.add(Records.write(NOTE, RECORD, lines, true, cluster));
        }
        return Decision.of(
                reasons.isEmpty()
                        ? "different add-ons now set these pod security standards"
                        : String.join("; ", reasons),
                Lists.concat(ops, labelling));
    }

    private static Op labelled(String name, String level) {
        var metadata =
                "\"labels\":{\"" + LABEL + "\":\"" + level + "\"},\"annotations\":{\"" + SET + "\":\"" + level + "\"}";
        return applied("give the namespace " + name + " the standard " + level, name, metadata);
    }

    private static Op applied(String what, String name, String metadata) {
        var body = "{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"metadata\":{\"name\":\"" + name + "\"," + metadata
                + "}}";
        return ObjectOps.apply(what, path(name), MANAGER, Content.of(body));
    }

    /** A label that somebody else has set since, or that a manifest has too, stays. */
    private static List<Op> givenBack(String name, String earlier, Doc there) {
        var ops = new ArrayList<Op>();
        var metadata = there.at("metadata");
        if (metadata.has("annotations", SET)) {
            ops.add(applied(
                    "remove kha's pod security standard from the namespace " + name,
                    name,
                    "\"uid\":" + metadata.at("uid")));
        }
        if (there.has()
                && !earlier.equals(NONE)
                && metadata.text("labels", LABEL).equals(metadata.text("annotations", SET))) {
            var patch = Doc.of(Map.of("metadata", Map.of("labels", Map.of(LABEL, earlier))));
            ops.add(ObjectOps.merge(
                    "give the namespace " + name + " its earlier pod security standard",
                    path(name),
                    Content.of(patch.toString())));
        }
        return ops;
    }

    /** What a restore brings back is taken back by the next plan. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        var now = fleet.advisory();
        var wanted = wanted(fleet.cluster());
        var known =
                Records.ifKnown(() -> decideOnAnswers(now.seen(Fleet.API), now)).orElse(Decision.satisfied());
        if (wanted.isEmpty()) {
            return known;
        }
        var ops = new LinkedHashSet<Op>(known instanceof Decision.Change change ? change.ops() : List.of());
        ops.add(Records.writeLater(NOTE, RECORD, true, fleet.cluster()));
        wanted.forEach(
                (name, addons) -> ops.add(labelled(name, addons.getFirst().podSecurity())));
        return Decision.change(OPEN, List.copyOf(ops));
    }

    @Override
    public List<Loss> losses(Seen seen, Fleet fleet) {
        var losses = new ArrayList<Loss>();
        wanted(fleet.cluster()).forEach((name, addons) -> {
            var there =
                    Records.ifKnown(() -> live(name, seen)).orElse(Doc.NOTHING).at("metadata");
            var label = there.text("labels", LABEL);
            if (there.has("annotations", SET)
                    && !List.of(
                                    "",
                                    there.text("annotations", SET),
                                    addons.getFirst().podSecurity())
                            .contains(label)) {
                losses.add(Loss.of(
                        Loss.CHANGE_BY_HAND,
                        Fleet.API.name(),
                        "Namespace/" + name,
                        id(),
                        "the pod security standard " + label + ", which was set by hand, is overwritten"));
            }
        });
        return losses;
    }
}
