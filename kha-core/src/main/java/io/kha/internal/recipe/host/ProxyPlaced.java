package io.kha.internal.recipe.host;

import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.PasswordFiles;
import io.kha.internal.render.ProxyFiles;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;

/** Writes the proxy with which kha runs apt and dnf, or removes it. */
public final class ProxyPlaced extends NamedStep implements MaintenanceStep {
    public ProxyPlaced() {
        super(StepId.HOST_PROXY, "packages are fetched with the definition's proxy");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return scope.cluster().system().proxy().isPresent()
                ? List.of(Read.file(ProxyFiles.PACKAGES), Read.text(ProxyFiles.EXCEPTIONS), PasswordFiles.MACHINE)
                : List.of(Read.file(ProxyFiles.PACKAGES), Read.file(ProxyFiles.EXCEPTIONS));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var proxy = fleet.cluster().system().proxy();
        if (proxy.isEmpty()) {
            return Decision.of(
                    "the definition has no proxy", NeededOps.removed(seen, ProxyFiles.PACKAGES, ProxyFiles.EXCEPTIONS));
        }
        var ops = Lists.concat(
                NeededOps.text(seen, ProxyFiles.EXCEPTIONS, ProxyFiles.exceptions(proxy.get(), fleet.cluster())),
                PasswordFiles.written(
                        seen, ProxyFiles.PACKAGES, ProxyFiles.address(proxy.get(), PasswordFiles.salt(seen))));
        return Decision.of("the settings for the " + proxy.get() + " are missing or differ", ops);
    }
}
