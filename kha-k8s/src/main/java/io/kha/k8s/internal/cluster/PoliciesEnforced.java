package io.kha.k8s.internal.cluster;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Manifests;
import io.kha.internal.model.SafeDefault;
import io.kha.internal.objects.Doc;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.KubeRouter;
import io.kha.internal.step.AllAddons;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.k8s.internal.client.Wait;
import io.kha.k8s.internal.json.Pods;
import io.kha.k8s.internal.objects.Desired;
import io.kha.k8s.internal.objects.ObjectOps;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * {@code network/policies}: installs the controller of NetworkPolicies, or removes it with its rules. Only a definition that says so removes
 * a controller that runs.
 */
final class PoliciesEnforced extends ApiStep implements Reviewer {
    static final String NAME = "kha-network-policies";
    static final String TITLE = "the NetworkPolicy controller";
    static final String DAEMON_SET = "/apis/apps/v1/namespaces/kube-system/daemonsets/" + NAME;
    static final String PODS = Pods.PATH + "?labelSelector=app%3D" + NAME;

    private final AddonObjects.Cache addons;

    PoliciesEnforced(AddonObjects.Cache addons) {
        super(StepId.NETWORK_POLICIES, "NetworkPolicies are enforced as defined");
        this.addons = addons;
    }

    /** The controller's DaemonSet, unless it is absent or is being removed. */
    static Optional<Doc> installed(Seen api) {
        return Doc.object(api, DAEMON_SET)
                .filter(it -> !it.has("spec", "template", "metadata", "labels", "io.kha/cleanup"));
    }

    private static boolean runs(Seen api, Fleet fleet) {
        return KubeRouter.isWanted(fleet)
                || (fleet.cluster().network().enforcePolicies().isEmpty()
                        && installed(api).isPresent());
    }

    private static List<Desired> objects(Fleet fleet) {
        return Desired.of(KubeRouter.manifest(fleet.cluster()));
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var paths = SafeDefault.NETWORK_POLICIES.isOn(scope.cluster())
                ? Desired.of(KubeRouter.manifest(scope.cluster())).stream()
                        .map(Desired::path)
                        .toList()
                : List.of(DAEMON_SET);
        return paths.stream().<Read<?>>map(Read.Api::new).toList();
    }

    @Override
    Decision decideOnAnswers(Seen seen, Fleet fleet) {
        if (!KubeRouter.isWanted(fleet) && fleet.leavesOut(id(), Fleet.API)) {
            return Decision.satisfied(); // a restore has brought a controller that the plan could not see
        }
        return runs(seen, fleet)
                ? new ManifestChanges(objects(fleet), false, seen, fleet).decision(TITLE)
                : Doc.object(seen, DAEMON_SET)
                        .map(it -> removal(it, seen, fleet))
                        .orElse(Decision.satisfied());
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        var now = fleet.advisory();
        if (KubeRouter.isWanted(fleet)
                || Records.ifKnown(() -> runs(now.seen(Fleet.API), now)).orElse(false)) {
            return Decision.change(OPEN, new ManifestChanges(objects(fleet), false, seen, fleet).bound());
        }
        return Records.ifKnown(() ->
                        Doc.object(now.seen(Fleet.API), DAEMON_SET).map(it -> removal(it, now.seen(Fleet.API), now)))
                .flatMap(decision -> decision)
                .orElse(Decision.satisfied());
    }

    /** While a host is absent the DaemonSet stays, to clean that node when it returns. It goes last, so an interrupted removal is resumed. */
    private static Decision removal(Doc daemonSet, Seen api, Fleet fleet) {
        var now = fleet.advisory().seen(Fleet.API);
        var pods = Doc.list(now, PODS);
        // The image of a pod that has started is one that the nodes can get.
        var image = pods.stream()
                .filter(pod -> pod.text("status", "phase").equals("Running"))
                .map(PoliciesEnforced::image)
                .findFirst()
                .orElse(image(daemonSet.at("spec", "template")));
        var ops = new ArrayList<Op>();
        var cleanup = Desired.of(KubeRouter.cleanup(image)).getFirst();
        if (installed(api).isPresent() || !image.equals(image(daemonSet.at("spec", "template")))) {
            ops.add(ObjectOps.apply(
                    "replace " + TITLE + " with pods that delete its rules",
                    DAEMON_SET,
                    ManifestChanges.body(cleanup, fleet)));
        }
        var hosts = fleet.cluster().hosts();
        if (fleet.answering(hosts).size() == hosts.size()) {
            cleaned(pods, image, fleet).ifPresent(ops::add);
            objects(fleet).forEach(it -> ops.add(ObjectOps.delete("delete " + it.name(), it.path())));
        }
        return Decision.of("NetworkPolicies will no longer be enforced", ops);
    }

    /** The wait for the nodes of the definition, except those that cannot pull the image and so have no rules. */
    private static Optional<Op> cleaned(List<Doc> pods, String image, Fleet fleet) {
        var others = new TreeSet<>(OtherNodes.of(pods, fleet.cluster()).names());
        pods.stream()
                .filter(pod -> image(pod).equals(image)
                        && pod.at("status").toString().matches(".*(ErrImage|ImagePullBackOff).*"))
                .forEach(pod -> others.add(pod.text("spec", "nodeName")));
        int count = (int) NodesReady.nodes(fleet.cluster()).stream()
                .filter(node -> !others.contains(node.name()))
                .count();
        var path = Pods.PATH + "?labelSelector=io.kha%2Fcleanup%3Dtrue" + new OtherNodes(others).selector();
        return count == 0
                ? Optional.empty()
                : Optional.of(Wait.ready("the rules of NetworkPolicies are deleted", path, List.of(), count));
    }

    private static String image(Doc pod) {
        return pod.at("spec", "containers").items().stream()
                .map(container -> container.text("image"))
                .findFirst()
                .orElse("");
    }

    @Override
    public Review review() {
        return new Review(Topic.NETWORK, ErrorCode.NETWORK_PROBLEM, plan -> {
            var fleet = plan.fleet();
            var now = fleet.advisory();
            if (!KubeRouter.isWanted(fleet)) {
                return unenforced(plan);
            }
            if (!StepId.NETWORK_POLICIES.isAmong(plan.steps())
                    || Records.ifKnown(() -> installed(now.seen(Fleet.API)).isPresent())
                            .orElse(false)) {
                return List.of();
            }
            return KubeRouter.hasImage(fleet) ? beginning(now, fleet) : List.of(withoutImage(fleet));
        });
    }

    /** The warning of policies that the plan's manifests bring, and that nothing will enforce. */
    private List<Diagnostic> unenforced(Draft plan) {
        var fleet = plan.fleet();
        var cluster = fleet.cluster();
        var policies = AllAddons.manifests(cluster).stream()
                .map(Manifests::name)
                .filter(addon ->
                        plan.steps().stream().anyMatch(step -> step.id().equals(StepId.MANIFESTS.ofAddon(addon))))
                .flatMap(addon -> addons.of(cluster).of(addon).stream()
                        .filter(it -> it.kind().equals("NetworkPolicy")
                                && it.apiVersion().startsWith("networking.k8s.io/"))
                        .map(it -> it.object().name() + " (add-on " + addon + ")"))
                .toList();
        return policies.isEmpty() || !PoliciesHold.nothingEnforces(daemonSetsAfter(fleet), cluster)
                ? List.of()
                : List.of(Reported.warning(
                                fleet,
                                cluster.name(),
                                "nothing will enforce these NetworkPolicies: " + Lists.few(policies),
                                PoliciesHold.install(cluster).or("or remove the policies from the manifests"))
                        .withDetail(". ", "All traffic stays allowed, and verify will fail"));
    }

    /** The cluster's DaemonSets without a controller that the plan removes, and those of the add-ons' manifests. */
    private List<Doc> daemonSetsAfter(Fleet fleet) {
        var now = fleet.advisory();
        var removes = fleet.cluster().network().enforcePolicies().isPresent();
        var live = Records.ifKnown(() -> Doc.list(now.seen(Fleet.API), PoliciesHold.DAEMON_SETS))
                .orElse(List.of());
        var given = addons.of(fleet.cluster()).all().map(AddonObjects.Item::object);
        return Stream.concat(
                        live.stream().filter(it -> !removes || !it.name().equals(NAME)),
                        given.filter(it -> it.kind().equals("DaemonSet")))
                .toList();
    }

    private static Diagnostic withoutImage(Fleet fleet) {
        return Reported.error(
                fleet,
                fleet.cluster().name(),
                "the hosts cannot get the image of " + TITLE + ", " + KubeRouter.IMAGE,
                Remedies.of("add it to the image archives")
                        .or("or name a copy that they can pull in ", Remedy.POLICY_IMAGE.mention()));
    }

    /** The warning that names every policy that will begin to drop traffic. */
    private static List<Diagnostic> beginning(Fleet now, Fleet fleet) {
        var policies = Records.ifKnown(() -> PoliciesHold.policies(now.seen(Fleet.API)))
                .orElse(List.of());
        return policies.isEmpty()
                ? List.of()
                : List.of(Reported.warning(
                                fleet,
                                fleet.cluster().name(),
                                "this plan begins to enforce NetworkPolicies, which drops the traffic that they do not allow",
                                Remedies.of(
                                        "check first that they allow all traffic that your pods need, including DNS"))
                        .withDetail(". ", "The cluster has these: " + String.join(", ", policies)));
    }
}
