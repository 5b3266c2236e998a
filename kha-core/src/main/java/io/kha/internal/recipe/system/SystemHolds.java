package io.kha.internal.recipe.system;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.OperatingSystem;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.ClassifyingCheck;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;

/** {@code system/holds}: hosts have the definition's packages, modules, kernel settings, services and ports, also after a boot, and none that it has dropped. */
public final class SystemHolds extends NamedCheck implements ClassifyingCheck {
    private static final List<Step> STEPS = List.of(
            new SystemPackages(), new SystemModules(), new SystemSysctl(), new SystemServices(), new SystemPorts());

    public SystemHolds() {
        super("system/holds", Cluster::hosts);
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

    private static boolean hadAny(Seen seen) {
        return SystemSysctl.areMade(seen)
                || !seen.text(Names.SYSTEM_MODULES).isEmpty()
                || !seen.text(Notes.PORTS_OPENED).isEmpty();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return STEPS.stream().flatMap(step -> step.reads(scope).stream()).toList();
    }

    @Override
    public List<Finding> classified(Fleet fleet) {
        var findings = new ArrayList<Diagnostic>();
        for (var host : fleet.answering(hosts(fleet.cluster()))) {
            if (!hasAny(fleet.cluster().node(host).system()) && !hadAny(fleet.seen(host))) {
                continue;
            }
            var fault = SysctlKernel.of(fleet.seen(host), fleet).refusal(fleet);
            for (var step : STEPS) {
                var decision = step.decide(fleet.seen(host), fleet);
                if (step instanceof SystemSysctl && fault.isPresent()) {
                    findings.add(
                            error(host.name(), fault.get().what(), fault.get().remedy()));
                    continue;
                }
                switch (decision) {
                    case Decision.Change change ->
                        findings.add(
                                error(fleet, host.name(), change.reason(), Remedy.APPLY.as("apply the definition")));
                    case Decision.Blocked it ->
                        findings.add(error(fleet, host.name(), it.why().what(), Remedies.of(it.why())));
                    case Decision.Satisfied _ -> {}
                }
            }
        }
        return Finding.differences(findings);
    }
}
