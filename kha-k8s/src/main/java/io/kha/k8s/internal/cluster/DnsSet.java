package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.Dns;
import io.kha.internal.objects.Doc;
import io.kha.internal.releases.SystemAddon;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.k8s.internal.client.Wait;
import io.kha.k8s.internal.objects.ObjectOps;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * {@code dns/settings}: CoreDNS has the definition's settings, and its defaults for those that the definition has dropped. A setting is
 * recorded before it is made, and forgotten after it is undone, so an apply may end at any point.
 */
final class DnsSet extends ApiStep implements MaintenanceStep {
    private static final String RECORD = "dns";
    private static final String NOTE = "record which DNS settings the definition has";

    DnsSet() {
        super(StepId.DNS_SETTINGS, "the DNS has its settings");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        // settings/addons runs on the masters, and needs the objects of the add-on.
        return Lists.<Read<?>>concat(
                SystemAddon.DNS.reads(scope.cluster()),
                scope.cluster().dns().equals(Dns.defaults())
                        ? List.of(Records.ALL, new Read.Api(DnsChanges.CONFIG))
                        : List.of(Records.ALL, new Read.Api(DnsSpread.DEPLOYMENT), new Read.Api(DnsChanges.CONFIG)));
    }

    private static Set<String> noted(Seen seen) {
        return new TreeSet<>(Records.all(seen).getOrDefault(RECORD, List.of()));
    }

    private static Set<String> union(Set<String> some, Set<String> others) {
        return new TreeSet<>(Lists.concat(some, others));
    }

    @Override
    Decision decideOnAnswers(Seen seen, Fleet fleet) {
        return after(DnsChanges.replacement(fleet.cluster(), seen), settings(seen, fleet));
    }

    /** The decision, after a ConfigMap that is gone has been made again. */
    private static Decision after(Optional<Doc> config, Decision settings) {
        if (config.isEmpty() || settings instanceof Decision.Refused) {
            return settings;
        }
        var reason = "the ConfigMap kube-system/coredns is missing";
        List<Op> made = List.of(ObjectOps.create(
                "give CoreDNS its default Corefile",
                Records.CONFIG_MAPS,
                DnsChanges.CONFIG,
                Content.of(config.get().toString())));
        return settings instanceof Decision.Change change
                ? Decision.change(reason + "; " + change.reason(), Lists.concat(made, change.ops()))
                : Decision.change(reason, made);
    }

    private static Decision settings(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var noted = noted(seen);
        var wanted = DnsChanges.settings(cluster.dns()).keySet();
        var both = union(noted, wanted);
        if (both.isEmpty()) {
            return Decision.satisfied();
        }
        var changes = new DnsChanges(cluster, noted, seen);
        if (!changes.obstacles().isEmpty()) {
            var first = changes.obstacles().getFirst();
            return new Decision.Refused(first);
        }
        var ops = new ArrayList<Op>();
        if (!noted.equals(both)) {
            ops.add(Records.write(NOTE, RECORD, both, !noted.isEmpty(), cluster));
        }
        changes.corefile()
                .map(text -> Doc.of(Map.of("data", Map.of("Corefile", text))).toString())
                .ifPresent(patch -> ops.add(corefile(Content.of(patch))));
        changes.patch().ifPresent(patch -> ops.add(deployment(Content.of(patch))));
        if (!wanted.equals(both)) {
            ops.add(Records.write(NOTE, RECORD, wanted, true, cluster));
        }
        if (changes.patch().isPresent()
                && !changes.isPaused()
                && ApiRecipe.hasNetwork(cluster)
                && ApiRecipe.nodesTakePods(seen, fleet)) {
            ops.add(rolledOut());
        }
        var reason = String.join("; ", changes.differences());
        return Decision.of(
                reason.isEmpty() ? "the DNS settings differ from the ones that kha has recorded" : reason, ops);
    }

    /** If only the record that a restore brings has settings, the next plan undoes them. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        var now = fleet.advisory().seen(Fleet.API);
        var config = Records.ifKnown(() -> DnsChanges.replacement(fleet.cluster(), now));
        return after(config.orElse(Optional.empty()), mostSettings(seen, fleet));
    }

    private static Decision mostSettings(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var wanted = DnsChanges.settings(cluster.dns()).keySet();
        var noted = Records.ifKnown(() -> noted(seen));
        var now = Records.ifKnown(() -> noted(fleet.advisory().seen(Fleet.API)));
        var both = union(now.orElse(Set.of()), wanted);
        if (both.isEmpty()) {
            return Decision.satisfied();
        }
        var unsure = noted.isEmpty() && fleet.answers(Fleet.API);
        var ops = new ArrayList<Op>();
        if (!noted.orElse(Set.of()).equals(both)) {
            ops.addAll(notes(cluster));
        }
        if (unsure || both.stream().anyMatch(DnsChanges::isInCorefile)) {
            ops.add(corefile(new Content.Later("the Corefile with the definition's servers")));
        }
        ops.add(deployment(new Content.Later("the settings that differ")));
        if (unsure || !wanted.equals(both)) {
            ops.add(
                    wanted.isEmpty()
                            ? Records.write(NOTE, RECORD, wanted, true, cluster)
                            : Records.writeLater(NOTE, RECORD, true, cluster));
        }
        if (ApiRecipe.hasNetwork(cluster)) {
            ops.add(rolledOut());
        }
        return Decision.change(OPEN, ops);
    }

    /** Without server-side apply, the request depends on whether the record exists. */
    private static List<Op> notes(Cluster cluster) {
        return Stream.of(false, true)
                .map(exists -> Records.writeLater(NOTE, RECORD, exists, cluster))
                .distinct()
                .toList();
    }

    private static Op corefile(Content patch) {
        return ObjectOps.merge("set the servers in the Corefile", DnsChanges.CONFIG, patch);
    }

    private static Op deployment(Content patch) {
        return ObjectOps.strategic("give the DNS pods their settings", DnsSpread.DEPLOYMENT, patch);
    }

    private static Op rolledOut() {
        return Wait.rolledOut("the DNS runs with its settings", DnsSpread.DEPLOYMENT, Duration.ofMinutes(10));
    }
}
