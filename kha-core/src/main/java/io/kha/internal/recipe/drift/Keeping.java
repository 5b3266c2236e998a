package io.kha.internal.recipe.drift;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.InvalidClusterException;
import io.kha.Pool;
import io.kha.internal.adoption.Documents;
import io.kha.internal.checks.Judgement;
import io.kha.internal.checks.KubeletFieldsCheck;
import io.kha.internal.checks.OwnAddresses;
import io.kha.internal.definition.NormalForm;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.etcd.EtcdFlagsKnown;
import io.kha.internal.recipe.etcd.FullEtcd;
import io.kha.internal.recipe.host.FlagFiles;
import io.kha.internal.recipe.settings.FixedSettings;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.upgrade.StaticPolicies;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.KubeletState;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.internal.util.SecretRule;
import io.kha.step.Decision;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Advises how to keep an edit by hand. It offers only settings that have passed the checks of a definition and of a plan. */
final class Keeping {
    private final Edit edit;
    private final Fleet fleet;

    /** The edits of the same file, by their hosts. */
    private final Map<String, List<Edit>> edits;

    private final List<String> owners;

    /**
     * @param obstacle why the edit should not go to all hosts as it is; empty if it may
     * @param way keeps the edit, or its effect; may be empty
     */
    private record Advice(String obstacle, Remedies way) {}

    Keeping(Edit edit, Fleet fleet) {
        this.edit = edit;
        this.fleet = fleet;
        edits = Known.orElse(() -> EditsByHand.byHost(edit.path(), fleet), Map.<String, List<Edit>>of());
        owners = edits.keySet().stream().filter(host -> on(host).contains(edit)).toList();
    }

    private List<Edit> on(String host) {
        return edits.getOrDefault(host, List.of());
    }

    /** For a message that is about losing the edit. */
    Remedies remedies() {
        var advice = advice();
        return advice.obstacle.isEmpty()
                ? advice.way
                : Remedies.of(advice.obstacle, advice.way.isEmpty() ? "" : "; ", advice.way);
    }

    /** Both ways out, of which the first one ends the drift. */
    Remedies or(Supplier<Remedies> undo) {
        var advice = advice();
        return advice.obstacle.isEmpty()
                ? advice.way.or("otherwise undo the edit in the file")
                : Remedies.of(advice.obstacle, ". Instead, ", undo.get()).or(advice.way);
    }

    /** Why no definition should give an edit to all hosts, whatever else it has. */
    static Optional<String> objection(Edit edit, List<String> owners, boolean allHaveIt, Fleet fleet) {
        if (edit.keptBy().isEmpty()) {
            return Optional.of("no setting of the definition can keep it");
        }
        var cluster = fleet.cluster();
        var first = cluster.masters().getFirst();
        var defined = cluster.node(first).kubeletArgs();
        var judgement = edit.judgement(cluster);
        String why = "";
        if (FixedSettings.differsBetweenNodes(edit.name(), edit.path(), fleet)) {
            why = "other nodes run with another value, which must not change";
        } else if (!judgement.mayGoToAll(allHaveIt)) {
            why = judgement.why();
        } else if (edit.path().equals(NodeFile.FLAGS)
                && KubeletState.moved(
                                first,
                                cluster,
                                flag -> Optional.ofNullable(flag.equals(edit.key()) ? edit.value() : defined.get(flag)))
                        .isPresent()) {
            why = "this directory of a running kubelet must not change";
        } else if (edit.keptBy().get().has(Judgement.ETCD) && EtcdFlagsKnown.refuses(edit.key(), cluster)) {
            why = "the etcd of Kubernetes " + cluster.kubernetes() + " does not start with it";
        } else if (!allHaveIt
                && edit.key().equals(FullEtcd.QUOTA)
                && FullEtcd.hasOutgrown(edit.value(), fleet.advisory())) {
            why = "etcd's database is larger than this quota, so it would accept no writes";
        } else if (!allHaveIt && failsOnAll(owners, edit, fleet)) {
            why = "the component does not run on " + Lists.few(owners) + ", and might not start elsewhere either";
        }
        return Optional.of(why).filter(it -> !it.isEmpty()).map(Keeping::because);
    }

    /** Why only a person can tell whether an edit of some hosts suits the others. */
    static Optional<String> doubt(Edit edit, List<String> owners, Cluster cluster) {
        if (edit.isMasked()) {
            return Optional.of("its value looks secret, so kha has not checked it for the other hosts");
        }
        return owners.size() == 1 && Judgement.hasAddress(edit.value(), cluster.host(owners.getFirst()))
                ? Optional.of("its value has this host's own address, which may not suit the other hosts")
                : Optional.empty();
    }

    private static boolean failsOnAll(List<String> owners, Edit edit, Fleet fleet) {
        return !owners.isEmpty()
                && owners.stream()
                        .map(name -> fleet.advisory().seen(fleet.cluster().host(name)))
                        .allMatch(seen -> Known.orElse(
                                () -> edit.isOfKubelet()
                                        ? !seen.unit(Names.KUBELET).isActive()
                                        : RunningFlags.failsAlone(edit.path(), seen),
                                false));
    }

    private static String because(String why) {
        return "the definition cannot keep it, because " + why;
    }

    private Advice advice() {
        if (edit.removed()) {
            return new Advice(
                    "",
                    Remedies.of("to keep this removal, also remove the setting from the definition if it is there"));
        }
        var objection = objection(edit, owners, allHave(edit), fleet);
        if (objection.isPresent()) {
            return inPool().map(way -> new Advice("", way))
                    .orElseGet(() -> new Advice(objection.get(), onAllAddresses()));
        }
        var kept = List.of(edit);
        var trouble = trouble(kept);
        if (trouble.isPresent() && !owners.isEmpty()) {
            // Some flags are valid only together, or with their volume.
            kept = on(owners.getFirst()).stream()
                    .filter(it -> objection(it, owners, allHave(it), fleet).isEmpty())
                    .toList();
            trouble = trouble(kept).isEmpty() ? Optional.empty() : trouble;
        }
        if (trouble.isPresent()) {
            return new Advice(because(trouble.get()), Remedies.NONE);
        }
        var doubt = doubt(edit, owners, fleet.cluster()).filter(_ -> !allHave(edit));
        var lead = defined().or(this::rivals).map(why -> why + "; to give all hosts this value instead, ");
        return new Advice(doubt.orElse(""), merge(lead.orElse("to keep it, "), settings(kept)));
    }

    private boolean allHave(Edit one) {
        var alike = edit.isOfKubelet()
                ? Where.nodes(fleet.cluster())
                : fleet.cluster().masters();
        return alike.stream().allMatch(host -> on(host.name()).contains(one));
    }

    /** What the checks have against the definition with these edits. A warning counts unless all hosts run that way. */
    private Optional<String> trouble(List<Edit> kept) {
        if (kept.stream().anyMatch(Edit::isMasked)) {
            return Optional.empty(); // only the user has the value
        }
        return trouble(kept, allHave(edit), () -> fleet.cluster().with(EditsImport.adding(kept, fleet.cluster())));
    }

    private Optional<String> trouble(Object key, boolean onlyErrors, Supplier<Cluster> edited) {
        return fleet.cached(List.of(Keeping.class, key, onlyErrors), () -> {
            try {
                var cluster = edited.get();
                var known = fleet.cluster().warnings().stream()
                        .map(Diagnostic::what)
                        .toList();
                return cluster.warnings().stream()
                        .filter(it -> !known.contains(it.what()))
                        .map(KubeletFieldsCheck::strict)
                        .filter(it -> it.isError() || !onlyErrors)
                        .map(Diagnostic::headline)
                        .findFirst()
                        .or(() -> ofPolicies(cluster))
                        .or(() -> FlagFiles.lackedWith(cluster, fleet.advisory()));
            } catch (InvalidClusterException e) {
                return e.problems().stream()
                        .filter(Diagnostic::isError)
                        .map(Diagnostic::headline)
                        .findFirst();
            }
        });
    }

    private static Optional<String> ofPolicies(Cluster edited) {
        return Where.nodes(edited).stream()
                .flatMap(node -> StaticPolicies.refusal(node, edited.node(node)).stream())
                .flatMap(it -> it instanceof Decision.Refused refused
                        ? Stream.of(refused.why().headline())
                        : Stream.empty())
                .findFirst();
    }

    private static JsonNode settings(List<Edit> kept) {
        var all = JsonTrees.JSON.createObjectNode();
        kept.forEach(it -> add(all, it.keptBy().orElseThrow()));
        return all;
    }

    private static void add(ObjectNode all, JsonNode more) {
        more.properties().forEach(field -> {
            switch (all.path(field.getKey())) {
                case ObjectNode section -> add(section, field.getValue());
                case ArrayNode list -> field.getValue().forEach(list::add);
                default -> all.set(field.getKey(), field.getValue().deepCopy());
            }
        });
    }

    /** A plan that adopts a node takes no change of its settings. */
    private Remedies merge(String lead, JsonNode settings) {
        var yaml = Edit.fields(settings);
        boolean adopts = fleet.adopts()
                || fleet.cached(
                        Keeping.class,
                        () -> fleet.answering(Where.nodes(fleet.cluster())).stream()
                                .anyMatch(node -> Known.orElse(
                                        () -> Roles.isUnadopted(fleet.advisory().seen(node)), false)));
        return Remedies.of(
                lead,
                Remedies.of(
                                Remedies.of(Remedy.ADOPT, Remedy.APPLY).as("first apply the definition that "),
                                Remedy.ADOPT.mention(),
                                " generates, then ")
                        .when(adopts),
                Remedy.MERGE_SETTINGS.of(yaml),
                yaml.contains(SecretRule.MASK) ? " with the file's value for the asterisks" : "",
                Remedy.APPLY.as(", and apply that before any other change"));
    }

    /** Gives the only kubelet that has a value of its own a pool, unless it is in one. */
    private Optional<Remedies> inPool() {
        var cluster = fleet.cluster();
        if (!edit.isOfKubelet()
                || edit.keptBy().isEmpty()
                || !edit.judgement(cluster).is(Judgement.Kind.OF_ONE_HOST)
                || owners.size() != 1
                || rivals().isPresent()
                || cluster.node(cluster.host(owners.getFirst())).pool().isPresent()) {
            return Optional.empty();
        }
        var host = owners.getFirst();
        boolean flag = edit.path().equals(NodeFile.FLAGS);
        var own = Map.of(edit.key(), edit.value());
        var empty = Pool.named(host).hosts(host);
        var pool = flag ? empty.kubeletArgs(own) : empty.kubelet(own);
        var entry = JsonTrees.JSON.createObjectNode().put("name", host);
        entry.putArray("hosts").add(host);
        entry.set(flag ? "kubeletArgs" : "kubelet", JsonTrees.JSON.valueToTree(own));
        return trouble(entry, false, () -> cluster.with(c -> c.pools(Lists.with(cluster.pools(), pool))))
                        .isPresent()
                ? Optional.empty()
                : Optional.of(merge("to keep it for this host alone, ", Edit.below(List.of(entry), "pools")));
    }

    /** Keeps the effect of listening on a host's own address. */
    private Remedies onAllAddresses() {
        var hosts = Lists.concat(fleet.cluster().hosts(), fleet.cluster().leaving());
        return Judgement.listener(edit.key(), edit.value(), hosts)
                .flatMap(host -> OwnAddresses.forAll(edit.key(), edit.value(), host))
                .map(all -> List.of(edit.withValue(all)))
                .filter(kept -> trouble(kept).isEmpty())
                .map(kept -> merge("to listen on all of each host's addresses instead, ", settings(kept)))
                .orElse(Remedies.NONE);
    }

    /** Tells the definition's own value of a flag or field, which a merge would replace. */
    private Optional<String> defined() {
        var definition = fleet.cached(
                Edit.class,
                () -> SecretRule.maskedTree(Documents.first(
                        NormalForm.of(fleet.cluster(), fleet.inventory()).yaml())));
        var kept = edit.keptBy().orElseThrow();
        while (!kept.has(edit.key()) && kept.isObject() && kept.size() == 1) {
            var section = kept.propertyNames().iterator().next();
            kept = kept.path(section);
            definition = definition.path(section);
        }
        return Optional.ofNullable(definition.get(edit.key())).map(value -> "the definition has " + Edit.line(value));
    }

    /** Names the hosts that were given another value, since a definition keeps only one. */
    private Optional<String> rivals() {
        var hosts = edits.keySet().stream()
                .filter(host -> on(host).stream()
                        .anyMatch(it ->
                                it.name().equals(edit.name()) && !it.keptBy().equals(edit.keptBy())))
                .toList();
        return hosts.isEmpty()
                ? Optional.empty()
                : Optional.of("another value was set on " + Lists.few(hosts) + ", so choose one");
    }
}
