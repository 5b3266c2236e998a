package io.kha;

import io.kha.internal.operations.AdoptionRun;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds a running cluster's definition: in its history, or else on its hosts. */
final class Adoption {
    private Adoption() {}

    static Cluster of(Resources resources, Host master, Wording wording, Runnable requireApi)
            throws InterruptedException {
        var entry = resources.entry(master, wording);
        var last = resources.history(master, wording).stream().findFirst();
        var refused = new ArrayList<String>();
        var recorded = last.flatMap(revision -> read(revision, wording, refused));
        if (recorded.isPresent()) {
            return recorded.get();
        }
        requireApi.run();
        AdoptionRun.Result found;
        try {
            found = new AdoptionRun(resources.engine(), entry).run();
        } catch (KhaException e) {
            throw last.map(revision -> ErrorCode.INVALID_DEFINITION.exception(
                            "the definition of revision " + revision.number() + " needs " + needs(revision, refused)
                                    + ": take it from the cluster's history, and provide that. The hosts alone do not give one: "
                                    + e.getMessage(),
                            e))
                    .orElse(e);
        }
        var better = last.map(revision -> Problem.warning(
                "history",
                "this definition is read from the hosts, because that of revision " + revision.number() + " needs "
                        + needs(revision, refused),
                "take the definition from the cluster's history, and provide what it needs"));
        return new Cluster(
                found.cluster().draft, Lists.concat(better.stream().toList(), found.warnings()), Map.of(), wording);
    }

    /** Empty if a file is missing, and for one with secrets: no host decides which of this machine's secrets a cluster gets. */
    private static Optional<Cluster> read(Revision revision, Wording wording, List<String> refused) {
        Cluster cluster;
        try {
            // Whoever is root on a master can have written it.
            cluster = DefinitionReader.confined()
                    .addresses(any -> true)
                    .wording(wording)
                    .text("history", revision.definition())
                    .read();
        } catch (KhaException e) {
            e.diagnostics().stream()
                    .filter(it -> it.code().equals(ErrorCode.NOT_ALLOWED))
                    .forEach(it -> refused.add(it.where()));
            return Optional.empty(); // the warning names what it needs
        }
        var told = Problem.warning(
                "history",
                "the definition is that of revision " + revision.number() + ", whose apply has not ended",
                "read its plan before you apply it");
        var warnings = revision.ended() ? List.<Problem>of() : List.of(told);
        return Optional.of(new Cluster(
                cluster.draft.withoutLogins(),
                Lists.concat(warnings, cluster.warnings()),
                Map.of(),
                wording,
                cluster.sources));
    }

    private static String needs(Revision revision, List<String> refused) {
        var needs = new ArrayList<String>();
        revision.needs().forEach((key, what) -> needs.add(what + " (" + key + ")"));
        if (!refused.isEmpty()) {
            needs.add("your review of " + String.join(", ", refused));
        }
        return Shown.visible(needs.isEmpty() ? "kha " + revision.khaBuild() : String.join(", ", needs));
    }
}
