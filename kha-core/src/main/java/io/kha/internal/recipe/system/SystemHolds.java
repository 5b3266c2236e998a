package io.kha.internal.recipe.system;

import io.kha.Finding;
import io.kha.OperatingSystem;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Step;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;

/** {@code system/holds}: hosts have the definition's packages, modules, kernel settings, services and ports, also after a boot. */
public final class SystemHolds extends NamedCheck {
    private static final List<Step> STEPS = List.of(
            new SystemPackages(), new SystemModules(), new SystemSysctl(), new SystemServices(), new SystemPorts());

    public SystemHolds() {
        super("system/holds", cluster -> cluster.hosts().stream()
                .filter(host -> hasAny(cluster.node(host).system()))
                .toList());
    }

    private static boolean hasAny(OperatingSystem system) {
        return !Lists.concat(
                        system.packages(),
                        system.debianPackages(),
                        system.rhelPackages(),
                        system.modules(),
                        system.sysctl().keySet(),
                        system.services(),
                        system.ports())
                .isEmpty();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return STEPS.stream().flatMap(step -> step.reads(scope).stream()).toList();
    }

    @Override
    public List<Finding> findings(Fleet fleet) {
        var findings = new ArrayList<Finding>();
        for (var host : fleet.answering(hosts(fleet.cluster()))) {
            for (var step : STEPS) {
                var decision = step.decide(fleet.seen(host), fleet);
                if (decision instanceof Decision.Change change) {
                    findings.add(error(host.name(), change.reason(), "apply the cluster"));
                } else if (decision instanceof Decision.Refused refused) {
                    findings.add(error(host.name(), refused.what(), refused.remedy()));
                }
            }
        }
        return findings;
    }
}
