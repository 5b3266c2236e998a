package io.kha.internal.recipe.settings;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.logs.Awaiting;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.components.Components;
import io.kha.internal.recipe.kubeadm.SettingNotes;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.AccountIssuers;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.render.SettingLines;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Restarts each API server so that it accepts a new service account issuer, before a later step lets the first one sign with it. A
 * token may reach any API server. The step also refuses the changes that {@link CredentialsInUse} finds.
 */
public final class IssuerAccepted extends NamedStep implements MaintenanceStep, Disruptive, Reviewer {
    private static final Unfinished RESTART = new Unfinished("issuer");
    private static final String ISSUER = "kubeadm.extraArgs.apiserver." + AccountIssuers.FLAG;

    public IssuerAccepted() {
        super(StepId.SETTINGS_ISSUER, "the apiserver accepts the tokens of the definition's issuer");
    }

    /** kubeadm's oldest releases cannot change any setting. */
    public static List<Host> masters(Cluster cluster) {
        return cluster.binaries().isPresent() || Release.of(cluster).isMaintained() ? cluster.masters() : List.of();
    }

    @Override
    public Set<Outage> outages(Host host, Cluster cluster, List<Op> ops) {
        return ops.contains(RESTART.begin()) ? Set.of(Outage.APISERVER_RESTART) : Set.of();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(
                Roles.reads(),
                List.of(CredentialsInUse.flags(scope.cluster()), RESTART.read()),
                scope.cluster().binaries().isPresent() ? List.of() : SettingNotes.reads(scope));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var now = fleet.advisory();
        var text = now.seen(seen.host()).text(CredentialsInUse.flags(cluster).path());
        var issuers = AccountIssuers.of(cluster);
        var has = AccountIssuers.in(text, cluster);
        var changed = text.isEmpty() ? List.<String>of() : changed(now.seen(seen.host()), now);
        var refusal = malformed(has, fleet)
                .or(() -> changed.isEmpty()
                        ? Optional.empty()
                        : new CredentialsInUse(now.seen(seen.host()), now).refusal());
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (!changed.contains("--" + AccountIssuers.FLAG)
                || has.isEmpty()
                || issuers.isEmpty()
                || has.getFirst().equals(issuers.getFirst())) {
            return Decision.of(
                    "the change of the issuer was reverted",
                    NeededOps.removed(seen, RESTART.read().path()));
        }
        var accepts = has.contains(issuers.getFirst());
        if (accepts && !seen.get(RESTART.read()).exists()) {
            return Decision.satisfied();
        }
        // Postponing would not do: a master that joins meanwhile signs with the new issuer.
        if (!ControlPlane.allAnswer(fleet)) {
            return Repairs.refusal("a new service account issuer needs all masters", ControlPlane.away(fleet), fleet);
        }
        var planned = seen.text(CredentialsInUse.flags(cluster).path());
        var next = accepts ? Optional.of(planned) : AccountIssuers.with(issuers.getFirst(), planned, cluster);
        if (next.isEmpty()) {
            return Reported.refused(
                    fleet,
                    seen.host().name(),
                    CredentialsInUse.flags(cluster).path() + " has no line with --" + AccountIssuers.FLAG,
                    Remedies.manual("put the flag with the current issuer on a line of its own in that file, and ")
                            .and(Remedy.RETRY));
        }
        return Decision.change(
                "a new service account issuer; pods keep their tokens, because " + has.getFirst() + " stays accepted",
                Components.inTurn(RESTART, restart(next.get(), seen, cluster), seen, fleet));
    }

    @Override
    public Review review() {
        return new Review(Topic.LEFTOVERS, plan -> {
            var now = plan.fleet().advisory();
            var cluster = now.cluster();
            return now.answering(cluster.masters()).stream()
                    .filter(_ -> !cluster.kubeadm().stopAccepting().isEmpty())
                    .map(now::seen)
                    .filter(master -> Known.orElse(
                            () -> master.get(CredentialsInUse.flags(cluster)).isFile(), false))
                    .limit(1)
                    .flatMap(master -> new CredentialsInUse(master, now).idleEntries().stream())
                    .toList();
        });
    }

    /** Refuses an empty issuer, and several in one value. A cluster that already runs with such a value keeps it. */
    private static Optional<Decision> malformed(List<String> running, Fleet fleet) {
        var given = AccountIssuers.defined(fleet.cluster());
        if (given.stream().noneMatch(it -> (it.isBlank() || it.contains(",")) && !running.contains(it))
                || !fleet.cluster().kubernetes().atLeast(1, 20)) {
            return Optional.empty();
        }
        var meant = given.stream()
                .flatMap(it -> Stream.of(it.split(",", -1)))
                .map(String::strip)
                .filter(it -> !it.isEmpty())
                .distinct()
                .limit(fleet.cluster().kubernetes().atLeast(1, 22) ? Long.MAX_VALUE : 1)
                .toList();
        return Optional.of(
                meant.isEmpty()
                        ? Reported.refused(
                                fleet,
                                ISSUER,
                                "an API server does not start with an empty service account issuer",
                                Remedies.remove(ISSUER).as("remove the flag to get the default issuer"))
                        : Reported.refused(
                                fleet,
                                ISSUER,
                                "an API server does not split this flag at commas, so the whole value would be one issuer",
                                Remedies.set(ISSUER, meant).as("write the list [" + String.join(", ", meant) + "]")));
    }

    /** The settings of the API server that this apply changes. A unit is written whole, so any of its flags may change. */
    private static List<String> changed(Seen seen, Fleet fleet) {
        if (fleet.cluster().binaries().isPresent()) {
            return List.of("--" + AccountIssuers.FLAG);
        }
        var group = SettingGroup.APISERVER;
        return SettingNotes.inForce(group, seen, fleet)
                .filter(_ -> Roles.isMaster(seen))
                .map(was -> SettingLines.changed(was, SettingNotes.wanted(group, seen.host(), fleet)))
                .orElse(List.of());
    }

    private static List<Op> restart(String text, Seen seen, Cluster cluster) {
        if (cluster.binaries().isPresent()) {
            return List.of(
                    NeededOps.rewritten(seen, CredentialsInUse.flags(cluster).path(), text),
                    new Op.Unit(UnitProgram.APISERVER.unit(), Op.Unit.Action.RELOAD),
                    Components.of(cluster).restartApiserver(seen.host()));
        }
        // The marker has kubeadm write the manifest again, also if the definition goes back.
        return List.of(
                Unfinished.of(SettingGroup.APISERVER).begin(),
                HostScript.of("restart-pod", "kube-apiserver")
                        .defining(
                                "manifest_kube-apiserver",
                                List.of("printf", "%s", text.replaceAll("(?m)^ *io\\.kha/restarted:.*\n", "")))
                        .awaiting(Awaiting.API.and(Awaiting.NODE))
                        .restarting(seen.host(), cluster)
                        .detached(Duration.ofMinutes(10), ApiLists.REPLACED));
    }
}
