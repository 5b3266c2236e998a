package io.kha.internal.recipe;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.internal.recipe.addons.ChartPorts;
import io.kha.internal.recipe.addons.ChartsCheck;
import io.kha.internal.recipe.addons.OlderCharts;
import io.kha.internal.recipe.addons.Purge;
import io.kha.internal.recipe.addons.RefusedPods;
import io.kha.internal.recipe.agents.NetworkProblems;
import io.kha.internal.recipe.drift.DriftReview;
import io.kha.internal.recipe.drift.FilesFirst;
import io.kha.internal.recipe.drift.LostEdits;
import io.kha.internal.recipe.drift.NewHosts;
import io.kha.internal.recipe.foreign.BoundApiservers;
import io.kha.internal.recipe.foreign.ExistingEtcdLimits;
import io.kha.internal.recipe.foreign.OtherInstallers;
import io.kha.internal.recipe.host.ClosedPorts;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.recipe.kubeadm.NodeAdopted;
import io.kha.internal.recipe.node.NoWorkers;
import io.kha.internal.recipe.node.PulledImages;
import io.kha.internal.recipe.node.VersionSkew;
import io.kha.internal.recipe.node.WorkersBehind;
import io.kha.internal.recipe.removal.ProvidersReview;
import io.kha.internal.recipe.removal.RemovedHosts;
import io.kha.internal.recipe.renewal.RenewalRecipe;
import io.kha.internal.recipe.restore.LeftWork;
import io.kha.internal.recipe.runtime.BoundDocker;
import io.kha.internal.recipe.settings.EncryptionWarnings;
import io.kha.internal.recipe.settings.UnprefixedGroups;
import io.kha.internal.recipe.upgrade.AddonsSpared;
import io.kha.internal.recipe.upgrade.RemovedApis;
import io.kha.internal.recipe.workloads.Webhooks;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.Reviewer.Review;
import io.kha.internal.step.Reviewer.Topic;
import io.kha.internal.util.Build;
import io.kha.internal.util.Diagnostics;
import io.kha.step.Placement;
import io.kha.step.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The refusals and warnings of a whole plan: those that its recipe's steps bring, and those of every plan. */
public final class Reviews {
    /** These belong to no step: they use what any step has read, also in resets, rotations and users' recipes. */
    private static final List<Review> OF_EVERY_PLAN = List.of(
            new Review(Topic.NEWER_KHA, plan -> History.of(plan.fleet()).warnings(Build.current())),
            new Review(Topic.FILES_TO_SEND, plan -> NeededFiles.problems(plan.fleet(), plan.steps(), plan.ops())),
            new Review(Topic.REPAIR, RepairReview::problems),
            new Review(Topic.REPAIR, RepairFirst::review),
            new Review(Topic.ROOT_CAUSE, ErrorCode.HOST_UNFIT, DamagedHosts::review),
            new Review(Topic.REPAIR, FilesFirst::review),
            new Review(Topic.REPAIR, RepairFirst::membersBeforeRestarts),
            new Review(Topic.REPAIR, LeftWork::review),
            new Review(Topic.REPAIR, ErrorCode.DRIFT, AddonsReview::keepChangesByHand),
            new Review(Topic.FILES_OF_FLAGS, ErrorCode.DRIFT, DriftReview::shadowed),
            new Review(Topic.FILES_OF_FLAGS, ErrorCode.DRIFT, DriftReview::invalid),
            new Review(Topic.FILES_OF_FLAGS, ErrorCode.UNSAFE_CHANGE, UnprefixedGroups::refusals),
            new Review(Topic.LEFTOVERS, ErrorCode.DRIFT, DriftReview::edited),
            new Review(Topic.LEFTOVERS, ErrorCode.DRIFT, NewHosts::warnings),
            new Review(Topic.ADOPTION, plan -> NodeAdopted.warnings(plan, () -> NewHosts.named(plan))),
            new Review(Topic.OTHER_INSTALLERS, OtherInstallers::problems),
            new Review(Topic.NETWORK, ErrorCode.UNSAFE_CHANGE, RemovedHosts::besideSilentHosts),
            new Review(Topic.NETWORK, ErrorCode.UNSAFE_CHANGE, ProvidersReview::refusals),
            new Review(Topic.NETWORK, ErrorCode.UNSAFE_CHANGE, BoundApiservers::problems),
            new Review(Topic.NETWORK, ErrorCode.UNSAFE_CHANGE, RetiredAddresses::problems),
            new Review(Topic.LEFTOVERS, ProvidersReview::warnings),
            new Review(Topic.LEFTOVERS, RemovedHosts::problems),
            new Review(Topic.IMAGES, plan -> PulledImages.warnings(plan.fleet())),
            new Review(Topic.UPGRADE, ErrorCode.UNSAFE_CHANGE, LostEdits::refusals),
            new Review(Topic.UPGRADE, VersionSkew::warnings),
            new Review(Topic.UPGRADE, plan -> RemovedApis.warnings(plan.fleet())),
            new Review(Topic.ADDONS, plan -> AddonsSpared.warnings(plan.fleet())),
            new Review(Topic.ADDONS, plan -> OlderCharts.warnings(plan.fleet())),
            new Review(Topic.ADDONS, AddonsReview::hooks),
            new Review(Topic.ADDONS, AddonsReview::rollouts),
            new Review(Topic.ADDONS, ErrorCode.NETWORK_PROBLEM, NetworkProblems::of),
            new Review(Topic.ADDONS, plan -> ChartPorts.warnings(plan.fleet())),
            new Review(Topic.ADDONS, RefusedPods::warnings),
            new Review(Topic.ADDONS, EndingNamespaces::warnings),
            new Review(Topic.ADDONS, plan -> ChartsCheck.warnings(plan.fleet())),
            new Review(Topic.DISRUPTION, ErrorCode.VERSION_SKEW, plan -> WorkersBehind.warnings(plan.fleet())),
            new Review(Topic.DISRUPTION, Outages::warnings),
            new Review(Topic.DISRUPTION, KuredReview::warnings),
            new Review(Topic.DISRUPTION, BoundDocker::warnings),
            new Review(Topic.DISRUPTION, Webhooks::warnings),
            new Review(Topic.TAINTS, plan -> NoWorkers.warnings(plan.fleet(), plan.steps())),
            new Review(Topic.EXISTING_ETCD, ExistingEtcdLimits::warnings),
            new Review(Topic.PURGE, Purge::warnings),
            new Review(Topic.OPERATION, EncryptionWarnings::ofPlainText),
            new Review(Topic.OPERATION, EncryptionWarnings::ofKeptKey),
            new Review(Topic.PORTS, plan -> ClosedPorts.warnings(plan.fleet())));

    /** A user's step that wraps one of kha's has only its id, and must keep its refusals. */
    private static final Map<String, Step> STANDARD = StandardRecipe.placements(null).stream()
            .map(Placement::step)
            .collect(Collectors.toUnmodifiableMap(Step::id, step -> step));

    private Reviews() {}

    /** The problems by their topics. {@code refused} tells whether the plan has an error already. */
    public static List<Diagnostic> of(Draft plan, Review ofOperation, boolean refused) {
        // The others judge the definition's edits, which a renewal leaves pending.
        var reviews = new ArrayList<>(
                RenewalRecipe.is(plan.recipe())
                        ? List.of(
                                new Review(Topic.REPAIR, FilesFirst::ofRenewal),
                                new Review(Topic.ROOT_CAUSE, ErrorCode.HOST_UNFIT, DamagedHosts::review),
                                new Review(Topic.FILES_OF_FLAGS, ErrorCode.DRIFT, DriftReview::shadowed),
                                new Review(Topic.DISRUPTION, Outages::warnings),
                                new Review(Topic.DISRUPTION, KuredReview::warnings))
                        : OF_EVERY_PLAN);
        for (var placement : plan.recipe().placements()) {
            var step = placement.step();
            if ((step instanceof Reviewer ? step : STANDARD.get(step.id())) instanceof Reviewer reviewer) {
                reviews.add(reviewer.review());
            }
        }
        reviews.add(ofOperation);
        reviews.sort(Comparator.comparing(Review::topic));
        var problems = new ArrayList<Diagnostic>();
        var errors = refused;
        for (var review : reviews) {
            boolean yields = review.topic().yieldsToErrors();
            if (!yields || !errors) {
                review.problems().apply(plan).forEach(it -> problems.add(Diagnostics.coded(review.code(), it)));
            }
            errors |= !yields && problems.stream().anyMatch(Diagnostic::isError);
        }
        return problems;
    }
}
