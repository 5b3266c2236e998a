package io.kha.internal.recipe.upgrade;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Dns;
import io.kha.internal.adoption.AddonEdits;
import io.kha.internal.recipe.base.AddonScripts;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Before 1.32 an upgrade by kubeadm writes the add-ons anew. Refuses one that would bring a removed add-on back, and names what else is lost. */
public final class AddonsSpared extends FixedReadsStep implements MaintenanceStep {
    private record Addon(String name, String kind, Optional<JsonNode> workload, Optional<JsonNode> configMap) {
        static Addon of(String name, String kind, Read.Api workload, Fleet fleet) {
            return new Addon(
                    name, kind, ApiLists.object(fleet, workload), ApiLists.object(fleet, AddonScripts.configMap(name)));
        }

        String comesBack(Cluster cluster) {
            return "the cluster has no " + kind + " " + name + ", and kubeadm " + cluster.kubernetes()
                    + " would install it again";
        }
    }

    public AddonsSpared() {
        // No reads: most plans upgrade nothing.
        super(StepId.UPGRADE_ADDONS_SPARED, "removed add-ons are excluded from the upgrade", List.of());
    }

    /** Whether kubeadm writes the add-ons in an upgrade of this cluster. */
    public static boolean applies(Cluster cluster) {
        return !Release.of(cluster).upgradeSkipsAddons()
                && !Pending.upgradableMasters(cluster).isEmpty();
    }

    private static List<Addon> addons(Fleet fleet) {
        return applies(fleet.cluster()) && Pending.upgrade(fleet) && fleet.answers(Fleet.API)
                ? List.of(
                        Addon.of("kube-proxy", "DaemonSet", AddonScripts.KUBE_PROXY, fleet),
                        Addon.of("coredns", "Deployment", AddonScripts.DNS, fleet))
                : List.of();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return addons(fleet).stream()
                .filter(addon -> addon.workload().isEmpty()
                        && addon.configMap().isPresent()
                        && Release.of(fleet.cluster()).upgradeAsksAddonsConfigMap())
                .findFirst()
                .<Decision>map(addon -> Reported.refused(
                        fleet,
                        addon.name(),
                        addon.comesBack(fleet.cluster()),
                        Remedies.of("delete its ConfigMap too, so that kubeadm leaves it out: ")
                                .and(Remedies.command(
                                        List.of(), "kubectl -n kube-system delete configmap " + addon.name()))))
                .orElseGet(Decision::satisfied);
    }

    /** Uses what the step has read, and reads nothing itself. */
    public static List<Diagnostic> warnings(Fleet fleet) {
        return Known.orElse(
                () -> addons(fleet).stream()
                        .flatMap(addon -> warning(addon, fleet.cluster()))
                        .toList(),
                List.of());
    }

    private static Stream<Diagnostic> warning(Addon addon, Cluster cluster) {
        if (addon.configMap().isEmpty() && Release.of(cluster).upgradeAsksAddonsConfigMap()) {
            return Stream.empty();
        }
        if (addon.workload().isEmpty()) {
            return Stream.of(
                    Diagnostic.warning(addon.name(), addon.comesBack(cluster), "delete it again after the apply"));
        }
        var lost = AddonEdits.of(addon.workload().get(), addon.configMap(), Release.of(cluster));
        return lost.isEmpty()
                ? Stream.empty()
                : Stream.of(Diagnostic.warning(
                        addon.name(),
                        "kubeadm " + cluster.kubernetes() + " reverts your changes to " + String.join(", ", lost),
                        "save them with `kubectl -n kube-system get " + addon.kind() + ",ConfigMap " + addon.name()
                                + " -o yaml`, and make them again after the apply"
                                + (addon.name().equals("coredns")
                                                && !cluster.dns().equals(Dns.defaults())
                                        ? ". The apply itself restores the settings under dns in the definition"
                                        : "")));
    }
}
