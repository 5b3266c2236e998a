package io.kha.internal.recipe;

import io.kha.Highlight;
import io.kha.Host;
import io.kha.Loss;
import io.kha.PlannedStep;
import io.kha.internal.recipe.addons.AddonRecipe;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.restore.Restore;
import io.kha.internal.recipe.restore.RestoredSettings;
import io.kha.internal.recipe.system.SystemPorts;
import io.kha.internal.render.PodRoutes;
import io.kha.internal.render.ReadyApiservers;
import io.kha.internal.step.Area;
import io.kha.internal.step.Declaration;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.Harmless;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Placement;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a cluster's users will feel of a plan: from its operations, the headers of its scripts, and the outages that its steps declare. */
final class Effects {
    private static final String APISERVER = "kube-apiserver";

    /** The gravest first; other verbs follow. */
    private static final List<String> ORDER = List.of("unknown", "drain", "wipe", "reboot", "stop", "restart");

    /** These are felt on a host too, but have no pace worth telling. All others are about the cluster, whichever host runs them. */
    private static final Set<String> INSTANT = Set.of("close", "sysctl-back");

    /** Their restart is nothing to a node that is drained. */
    private static final Set<String> UNDER_PODS = Set.of("kubelet", "containerd", "docker", "kube-proxy");

    /** These units of kha's only keep routes and lists up to date. */
    private static final Set<String> UNFELT = Set.of(PodRoutes.UNIT, ReadyApiservers.UNIT);

    private static final Set<Area> SYSTEM = Set.of(Area.DNS, Area.KUBE_PROXY, Area.NETWORK);

    private static final Read.Api DNS_PODS =
            new Read.Api("/api/v1/namespaces/kube-system/pods?labelSelector=k8s-app%3Dkube-dns");

    private static final Pattern WORKLOAD =
            Pattern.compile("/apis/apps/\\w+/namespaces/([^/]+)/(?:deployment|daemonset|statefulset)s/([^/?]+).*");

    /** @param again whether it is a restart that follows the one of a restore, and so has a line of its own */
    private record Act(String verb, String object, boolean again) {
        Act(String verb, String object) {
            this(verb, object, false);
        }

        /** A program has one name, as a unit, a container or a pod. */
        Act {
            object =
                    verb.equals("restart") || verb.equals("stop") ? object.replaceAll("^kha-|\\.service$", "") : object;
        }
    }

    private final Draft plan;
    private final PlanHosts hosts;
    private final Set<Outage> outages;
    private final boolean apiDown;
    private final boolean restores;
    private final Map<Act, Set<String>> places = new LinkedHashMap<>();
    private final Map<Act, Integer> atOnce = new HashMap<>();
    private final Set<String> newWorkloads = new HashSet<>();

    private Effects(Draft plan, PlanHosts hosts) {
        this.plan = plan;
        this.hosts = hosts;
        this.outages = Outages.felt(plan);
        this.apiDown = Availability.isApiDown(plan.fleet());
        this.restores = Stream.of(Outage.RESTORE, Outage.RESTORE_WITHOUT_API, Outage.UNDO)
                .anyMatch(outages::contains);
    }

    static List<Highlight> of(Draft plan, PlanHosts hosts) {
        var effects = new Effects(plan, hosts);
        var placements = plan.recipe().placements().stream()
                .collect(Collectors.toMap(placement -> placement.step().id(), placement -> placement));
        Lists.grouped(plan.steps(), PlannedStep::id).forEach((id, steps) -> effects.add(placements.get(id), steps));
        return effects.highlights();
    }

    /**
     * The operations that users may feel. Most plans show the most that kha's own add-ons could need, which is seldom needed. For those, the
     * rollouts count that their steps would start on the cluster as it is, or as a restore brings it back.
     */
    static List<Op> likelyOps(PlannedStep step, Draft plan) {
        var bound = step.open()
                && step.host().equals(Fleet.API.name())
                && StepId.of(step.id()).isPresent();
        if (Trait.KEEPS_PODS.isOf(step.id())) {
            return List.of();
        }
        return bound && !followsOlderBackup(step, plan)
                ? Known.orElse(() -> rolloutsDue(step.id(), plan), List.of())
                : plan.ops().apply(step);
    }

    private static boolean followsOlderBackup(PlannedStep step, Draft plan) {
        return Restore.by(plan.recipe())
                .filter(restore -> new RestoredSettings(restore, plan.fleet()).mayRollOut(step))
                .isPresent();
    }

    private static List<Op> rolloutsDue(String id, Draft plan) {
        var now = plan.fleet().advisory();
        if (!SYSTEM.contains(Declaration.of(id).area()) || !now.answers(Fleet.API)) {
            return List.of();
        }
        return plan.recipe().placements().stream()
                .filter(placement -> placement.step().id().equals(id))
                .flatMap(placement ->
                        placement.step().decide(now.seen(Fleet.API), now) instanceof Decision.Change change
                                ? change.ops().stream()
                                : Stream.empty())
                .filter(op -> op instanceof Op.Api api
                        && api.body() instanceof Content.Text(var text)
                        && text.contains("\"template\""))
                .toList();
    }

    private boolean isRolled(String workload) {
        return places.keySet().stream()
                .anyMatch(it -> it.verb().equals("roll") && workload.equalsIgnoreCase("kube-system/" + it.object()));
    }

    /** Whether the DNS pods may be on one node when the apply comes to spread them. No plan knows where evicted pods go. */
    private boolean maySpreadDns() {
        var now = plan.fleet().advisory();
        return plan.steps().stream().anyMatch(step -> step.open() && StepId.DNS_SPREAD.is(step))
                && hosts.runs(Fleet.API)
                && !isRolled("kube-system/coredns")
                && (restores
                        || places.containsKey(new Act("drain", ""))
                        || Known.orElse(
                                () -> ApiLists.items(now, DNS_PODS).stream()
                                                .map(pod -> pod.at("/spec/nodeName"))
                                                .distinct()
                                                .count()
                                        == 1,
                                false));
    }

    /** The steps of add-ons have no placement of their own. */
    private void add(@Nullable Placement placement, List<PlannedStep> steps) {
        var found = new LinkedHashMap<Act, Set<String>>();
        boolean again = restores && placement != null && placement.rolling();
        for (var step : steps) {
            var host = hosts.named(step.host());
            var ops = likelyOps(step, plan);
            Lists.only(Op.Api.class, ops).forEach(this::noteIfNew);
            var undecided = step.open()
                    && StepId.behind(step.id())
                            .filter(id -> id == StepId.MANIFESTS || id == StepId.MANIFESTS_OBJECTS)
                            .isPresent();
            Stream.concat(ops.stream().flatMap(op -> acts(op, host)), declared(placement, host, ops))
                    .filter(act -> hosts.runs(host) || act.verb().equals("wipe"))
                    .map(act -> undecided && act.verb().equals("apply") && !newWorkloads.contains(act.object())
                            ? new Act("compare", act.object())
                            : act)
                    .map(act -> new Act(
                            act.verb(), act.object(), again && act.verb().equals("restart")))
                    .forEach(act -> {
                        if (act.verb().equals("delete")) { // an earlier change only prepares the deletion
                            found.remove(new Act("apply", act.object()));
                        }
                        found.computeIfAbsent(act, _ -> new LinkedHashSet<>())
                                .addAll(affected(act, placement, host, ops));
                    });
        }
        found.forEach((act, where) -> {
            places.computeIfAbsent(act, _ -> new LinkedHashSet<>()).addAll(where);
            int most = act.verb().equals("defragment") ? 1 : atOnce(placement);
            atOnce.merge(act, Math.min(where.size(), most), Math::max);
        });
    }

    private List<String> affected(Act act, @Nullable Placement placement, Host host, List<Op> ops) {
        if (act.verb().equals("defragment")) {
            return HostScript.subjects("etcd-defragment", ops); // one host does it for the others
        }
        return act.verb().equals("drain") && placement != null && placement.step() instanceof Destructive step
                ? step.drained(host, plan.fleet()).stream()
                        .filter(node -> !hasLeft(node))
                        .map(Host::name)
                        .toList()
                : List.of(host.name());
    }

    /** Whether a leaving host has no Node object to drain. A restore may bring the object back. */
    private boolean hasLeft(Host host) {
        var now = plan.fleet().advisory();
        return now.cluster().leaving().contains(host)
                && Restore.by(plan.recipe()).isEmpty()
                && Known.orElse(() -> !ApiLists.nodes(now).containsKey(host.name()), false);
    }

    private void noteIfNew(Op.Api request) {
        var workload = WORKLOAD.matcher(request.path());
        var read = new Read.Api(request.path().replaceFirst("\\?.*", ""));
        if (workload.matches()
                && Known.orElse(
                        () -> ApiLists.object(plan.fleet().advisory(), read).isEmpty(), false)) {
            newWorkloads.add(workload.group(1) + "/" + workload.group(2));
        }
    }

    private int atOnce(@Nullable Placement placement) {
        if (placement == null) {
            return Integer.MAX_VALUE;
        }
        var cluster = plan.fleet().cluster();
        if (!placement.rolling()) { // a gate has the pace of the rolling step that waits for it
            return plan.recipe().placements().stream()
                    .filter(it ->
                            it.rolling() && it.gate().equals(placement.step().id()))
                    .filter(it -> it.where()
                            .apply(cluster)
                            .containsAll(placement.where().apply(cluster)))
                    .mapToInt(this::atOnce)
                    .min()
                    .orElse(Integer.MAX_VALUE);
        }
        return placement.step() instanceof MaintenanceStep step
                ? step.groups(List.copyOf(placement.where().apply(cluster)), cluster).stream()
                        .mapToInt(
                                group -> Math.min(group.atOnce(), group.hosts().size() - 1))
                        .reduce(1, Math::max)
                : 1;
    }

    private Stream<Act> acts(Op op, Host host) {
        return switch (op) {
            // A step uses the command where the restart also changes objects of the API.
            case Op.Exec exec
            when exec.argv().size() == 3 && exec.argv().subList(0, 2).equals(List.of("systemctl", "restart")) ->
                unitActs(new Op.Unit(exec.argv().getLast(), Op.Unit.Action.RESTART), host);
            case Op.Exec exec -> commandActs(exec);
            case Op.Unit unit -> unitActs(unit, host);
            case Op.RunContainer(var spec) -> Stream.of(new Act("restart", spec.name()));
            case Op.Api api ->
                WORKLOAD.matcher(api.path())
                        .results()
                        .map(it -> new Act(
                                api.method().equals("DELETE") ? "delete" : "apply", it.group(1) + "/" + it.group(2)));
            case Op.WriteFile _,
                    Op.MakeDirectory _,
                    Op.Remove _,
                    Op.Sysctl _,
                    Op.LoadModule _,
                    Op.Install _,
                    Op.LoadImages _,
                    Op.Await _,
                    Op.AwaitGate _,
                    Op.AwaitCondition _ -> Stream.empty();
        };
    }

    private Stream<Act> commandActs(Op.Exec exec) {
        var closed = SystemPorts.closedBy(exec);
        if (closed.isPresent()) {
            return Stream.of(new Act("close", closed.get()));
        }
        return HostScript.effect(exec).stream().flatMap(line -> {
            var words = List.of(line.split(" ", -1));
            return (words.size() == 1 ? Stream.of("") : words.stream().skip(1))
                    .filter(object -> !UNFELT.contains(object))
                    .flatMap(object -> scripted(words.getFirst(), object));
        });
    }

    private Stream<Act> unitActs(Op.Unit unit, Host host) {
        if (unit.name().endsWith(".timer")
                || UNFELT.contains(unit.name())
                || !Known.orElse(() -> plan.fleet().seen(host).unit(unit.name()).isActive(), true)) {
            return Stream.empty();
        }
        return switch (unit.action()) {
            case RESTART, RESTART_NO_WAIT -> Stream.of(new Act("restart", unit.name()));
            case STOP -> Stream.of(new Act("stop", unit.name()));
            default -> Stream.empty();
        };
    }

    /** Helm has one command for both. A plan that cannot know all has it for a release that is as defined, too. */
    private Stream<Act> scripted(String verb, String object) {
        if (verb.equals("helm-upgrade") && Known.orElse(() -> AddonRecipe.isAsDefined(object, plan.fleet()), false)) {
            return Stream.empty();
        }
        boolean installs =
                verb.equals("helm-upgrade") && !Known.orElse(() -> AddonRecipe.upgrades(object, plan.fleet()), true);
        return Stream.of(new Act(installs ? "helm-install" : verb, object));
    }

    /** A step that drains declares what may happen on the drained node; its operations tell what does. */
    private Stream<Act> declared(@Nullable Placement placement, Host host, List<Op> ops) {
        if (placement == null || (placement.step() instanceof Destructive it && it.drains())) {
            return Stream.empty();
        }
        var step = placement.step();
        if (step instanceof Disruptive disruptive) {
            var outages = disruptive.outages(host, plan.fleet().cluster(), ops);
            return Stream.of(Outage.APISERVER_RESTART, Outage.ETCD_RESTART)
                    .filter(outages::contains)
                    .map(outage -> new Act("restart", outage == Outage.ETCD_RESTART ? "etcd" : APISERVER));
        }
        var commands = ops.stream().anyMatch(op -> op instanceof Op.Exec || op instanceof Op.Api);
        return commands && !Harmless.isOwn(step) ? Stream.of(new Act("unknown", step.id())) : Stream.empty();
    }

    private List<Highlight> highlights() {
        var all = new ArrayList<Highlight>();
        outages.forEach(outage -> all.add(effect(
                "outage", List.of(), outage.warning(plan.fleet().cluster()).what())));
        var total = outages.contains(Outage.RESET); // who loses the cluster need not hear of each program
        var alike = new LinkedHashMap<List<Object>, List<Act>>();
        places.keySet().stream()
                .filter(act -> !where(act).isEmpty()
                        && (!total || List.of("wipe", "drain").contains(act.verb())))
                .sorted(Comparator.comparingInt(
                                (Act act) -> ORDER.contains(act.verb()) ? ORDER.indexOf(act.verb()) : ORDER.size())
                        .thenComparing(Act::again)
                        // A summary has few lines, and these tell whether the API stays.
                        .thenComparing(act ->
                                !act.object().equals(APISERVER) && !act.object().equals("etcd")))
                .forEach(act -> alike.computeIfAbsent(
                                List.of(act.verb(), act.again(), where(act), pace(act), remark(act)),
                                _ -> new ArrayList<>())
                        .add(act));
        for (var acts : alike.values()) {
            var first = acts.getFirst();
            var objects = acts.stream().map(Act::object).toList();
            var paced = ORDER.contains(first.verb()) || first.verb().equals("defragment");
            all.add(effect(
                    first.verb(),
                    objects.stream().filter(object -> !object.isEmpty()).toList(),
                    paced || INSTANT.contains(first.verb()) ? where(first) : List.of(),
                    (first.again() ? "afterwards " : "")
                            + text(first, Lists.few(objects))
                            + (paced ? pace(first) : "")
                            + remark(first)));
        }
        if (maySpreadDns()) {
            all.add(effect(
                    "spread",
                    List.of("CoreDNS"),
                    List.of(),
                    "replaces the pods of CoreDNS if they end up on one node"));
        }
        all.addAll(new NodeEffects(plan, hosts).highlights());
        if (!endingPods().isEmpty()) {
            all.add(effect("end", List.of("pods"), endingPods(), "terminates the pods that are listed below"));
        }
        var none = hosts.runs(Fleet.API)
                ? "no drain, no reboot; all components keep running"
                : "no downtime, because these hosts do not run the cluster yet";
        return all.isEmpty() ? List.of(effect("none", List.of(), none)) : all;
    }

    /** The nodes whose pods end without a drain, as by a taint. */
    private List<String> endingPods() {
        return places.containsKey(new Act("drain", ""))
                ? List.of()
                : plan.steps().stream()
                        .filter(StepId.NODES_MARKS::is)
                        .flatMap(step -> step.losses().stream())
                        .filter(loss ->
                                loss.kind().equals(Loss.POD) || loss.kind().equals(Loss.EMPTY_DIR))
                        .map(Loss::host)
                        .distinct()
                        .toList();
    }

    /** The hosts of an act, without those on which a graver one hides it. */
    private List<String> where(Act act) {
        var where = new LinkedHashSet<>(places.getOrDefault(act, Set.of()));
        if (List.of("restart", "stop", "sysctl-back").contains(act.verb())) {
            where.removeAll(places.getOrDefault(new Act("wipe", ""), Set.of()));
            if (UNDER_PODS.contains(act.object())) {
                where.removeAll(places.getOrDefault(new Act("drain", ""), Set.of()));
            }
        }
        if (act.verb().equals("apply") && isRolled(act.object())) {
            return List.of();
        }
        if (act.verb().equals("stop")) {
            where.removeAll(places.getOrDefault(new Act("restart", act.object()), Set.of()));
        }
        var absent = act.object().equals("kube-proxy")
                && !plan.fleet().cluster().serviceProxy().isKubeProxy();
        return absent ? List.of() : List.copyOf(where);
    }

    private String text(Act act, String objects) {
        var where = where(act);
        return switch (act.verb()) {
            case "drain" -> "drains " + hosts.counted(where, "node");
            case "wipe" -> "wipes " + hosts.counted(where, "host");
            case "reboot" -> "updates the packages of " + hosts.counted(where, "host") + " and reboots if needed";
            case "close" -> "closes the port " + objects + " in the firewall of " + hosts.counted(where, "host");
            case "sysctl-back" -> "restores the earlier sysctl values on " + hosts.counted(where, "host");
            case "roll" -> "replaces the pods of " + objects + ", by a rolling update";
            case "roll-system" ->
                "replaces the pods of kube-system, and any of flannel, Calico or Cilium, by a rolling update";
            case "apply" -> (newWorkloads.contains(act.object()) ? "creates" : "changes") + " the workloads " + objects;
            case "compare" ->
                "compares the workloads " + objects
                        + " during the apply; pods are replaced only if their template differs";
            case "delete" -> "deletes the workloads " + objects;
            case "helm-install" -> "Helm installs " + objects;
            case "helm-upgrade" -> "Helm upgrades " + objects + "; pods that it changes are replaced";
            case "helm-uninstall" -> "Helm uninstalls " + objects;
            case "unknown" ->
                "runs " + objects + ", whose effects kha does not know, on " + hosts.counted(where, "host");
            default ->
                act.verb() + "s "
                        + (objects.equals(APISERVER) && where.size() > 1
                                ? where.size() + " apiservers"
                                : objects.replace("kubelet", "the kubelet") + " on "
                                        + hosts.counted(where, UNDER_PODS.contains(act.object()) ? "node" : "host"));
        };
    }

    private String pace(Act act) {
        int most = atOnce.getOrDefault(act, 1);
        int count = where(act).size();
        return count == 1
                ? ""
                : most == 1 ? ", one at a time" : most >= count ? ", all at once" : ", up to " + most + " at a time";
    }

    private String remark(Act act) {
        var away = apiDown
                || restores
                || Stream.of(Outage.APISERVER_RESTART, Outage.ENDPOINT_RESTART, Outage.ETCD_RESTART)
                        .anyMatch(outages::contains);
        var stays = !away && atOnce.getOrDefault(act, 1) == 1 ? "; the API stays available" : "";
        return switch (act.verb().equals("restart") ? act.object() : act.verb()) {
            case "apply" -> newWorkloads.contains(act.object()) ? "" : "; pods are replaced if their template changes";
            case "reboot" -> away ? "" : "; the API stays available";
            case APISERVER, "etcd" -> stays;
            case "kubelet", "containerd" -> endingPods().isEmpty() ? "; pods keep running" : "";
            case "keepalived" -> "; the VIP may move";
            case "nginx" -> "; API clients have to reconnect";
            case "docker" -> "; its containers may restart";
            default -> "";
        };
    }

    static Highlight effect(String action, List<String> hosts, String text) {
        return effect(action, List.of(), hosts, text);
    }

    private static Highlight effect(String action, List<String> components, List<String> hosts, String text) {
        var subject = (action + " " + String.join(" ", components)).strip();
        return Highlight.of(Highlight.EFFECT, subject, "", "", hosts, text).withAction(action, components);
    }
}
