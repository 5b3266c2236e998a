package io.kha.internal.recipe.node;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.runtime.RuntimeReady;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.KubeletUnit;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Configures the kubelets of releases that have no configuration file for them, and restarts a node's kubelet that has other flags. */
public final class KubeletFlags extends FixedReadsStep {
    private static final List<Read<?>> READS = Lists.with(
            Roles.reads(),
            Read.text(KubeletUnit.FLAGS),
            new Read.Unit(Names.KUBELET),
            RuntimeReady.DOCKER_DRIVER,
            VersionSkew.HOST_NAME);

    /** The hosts of a cluster whose kubelets are configured by flags. */
    public static List<Host> nodes(Cluster cluster) {
        return Release.of(cluster).joins() ? List.of() : Where.nodes(cluster);
    }

    public KubeletFlags() {
        super(StepId.KUBELET_FLAGS, "the kubelet has its flags", READS);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var own = seen.get(VersionSkew.HOST_NAME).toLowerCase(Locale.ROOT);
        if (!own.equals(seen.host().name())) {
            return Reported.refused(
                    fleet,
                    seen.host().name(),
                    "the host name is " + own + ", and kubeadm "
                            + fleet.cluster().kubernetes() + " names nodes after their hosts",
                    Remedies.of(
                                    "run ",
                                    Remedies.command(seen.host(), "hostnamectl set-hostname " + seen.host()),
                                    " on the host")
                            .orAfter(", ", "or use that name in the definition"));
        }
        var driver = RuntimeReady.cgroupDriver(seen, fleet.cluster());
        var text = KubeletUnit.flags(fleet.cluster(), seen.host(), driver);
        var unit = seen.unit(Names.KUBELET);
        var ops = new ArrayList<Op>(NeededOps.text(seen, KubeletUnit.FLAGS, text));
        if (!ops.isEmpty() || unit.needsReload()) {
            ops.add(new Op.Unit(Names.KUBELET, Op.Unit.Action.RELOAD));
        }
        ops.addAll(NeededOps.enabled(seen, Names.KUBELET));
        if (Roles.isNode(seen) && unit.isActive() && !text.contains("KHA_CONFIG=" + unit.digest() + " ")) {
            ops.add(new Op.Unit(Names.KUBELET, Op.Unit.Action.RESTART));
        }
        return Decision.of("the kubelet's flags are missing or differ", ops);
    }

    /** The flags have the cgroup driver of a runtime that does not run yet. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        var ops = new ArrayList<Op>(List.of(
                NeededOps.written(KubeletUnit.FLAGS, "0644", new Content.Later("the runtime's cgroup driver")),
                new Op.Unit(Names.KUBELET, Op.Unit.Action.RELOAD)));
        ops.addAll(NeededOps.enabled(seen, Names.KUBELET));
        if (Roles.isNode(seen)) {
            ops.add(new Op.Unit(Names.KUBELET, Op.Unit.Action.RESTART));
        }
        return Decision.change("the flags depend on the runtime", ops);
    }
}
