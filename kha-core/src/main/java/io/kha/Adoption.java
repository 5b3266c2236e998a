package io.kha;

import io.kha.internal.definition.PrivateDocuments;
import io.kha.internal.operations.AdoptionRun;
import io.kha.internal.operations.EditsRun;
import io.kha.internal.recipe.drift.EditsImport;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.step.Check;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds a running cluster's definition: in its history, or else on its hosts. */
final class Adoption {
    private Adoption() {}

    static Cluster of(Resources resources, Host master, Wording wording, Runnable requireApi)
            throws InterruptedException {
        var entry = resources.entry(master, wording);
        var last = resources.history(master, wording).stream().findFirst();
        var recorded = last.flatMap(revision -> read(revision, wording));
        if (recorded.isPresent()) {
            return recorded.get();
        }
        requireApi.run();
        var referenced = last.map(revision -> revision.needs().keySet()).orElse(Set.of());
        EditsImport.Result found;
        try {
            found = new AdoptionRun(resources.engine(), entry, referenced).run();
        } catch (KhaException e) {
            throw last.map(revision -> ErrorCode.INVALID_DEFINITION.exception(
                            "the definition of revision " + revision.number() + " needs " + needs(revision)
                                    + ":\n  get that definition from the cluster's history, and provide what it needs.\n  A definition cannot be read from the hosts alone: "
                                    + e.getMessage(),
                            e))
                    .orElse(e);
        }
        var better = last.map(revision -> Diagnostic.warning(
                        "history",
                        "this definition was read from the hosts instead of the cluster's history",
                        "take the definition from the cluster's history, and provide what it needs")
                .withDetail(
                        ". ",
                        "The recorded definition of revision " + revision.number() + " needs " + needs(revision)));
        var warnings = Lists.concat(better.stream().toList(), found.warnings());
        return new Cluster(
                found.cluster().draft,
                warnings,
                Map.of(),
                wording,
                PrivateDocuments.among(referenced).copy());
    }

    static Cluster withEdits(Resources resources, Cluster cluster, List<Check> checks) throws InterruptedException {
        var resolved = resources.resolved(cluster);
        var inventory = resources.inventories().read(resolved);
        var run = new EditsRun(resources.engine(), cluster, resolved);
        var found = run.run(true, inventory);
        var edited = found.cluster();
        var left = new ArrayList<>(run.otherDrift(checks, inventory));
        if (!left.isEmpty() && !edited.equals(cluster)) { // another check may report an edit that is imported now
            var again =
                    new EditsRun(resources.engine(), edited, resources.resolved(edited)).otherDrift(checks, inventory);
            if (again.stream().allMatch(it -> it.code().equals(ErrorCode.DRIFT))) { // otherwise a host was not read
                left.retainAll(again);
            }
        }
        var warnings = Lists.concat(found.warnings(), left);
        return new Cluster(
                edited.draft,
                Lists.concat(edited.warnings(), warnings),
                Map.of(),
                cluster.wording(),
                edited.sources.copy());
    }

    /** Empty if it names a file, a variable, a secret or a URL: root on a master can rewrite it, and must not choose what is read here. */
    private static Optional<Cluster> read(Revision revision, Wording wording) {
        Cluster cluster;
        try {
            cluster = DefinitionReader.confined()
                    .addresses(_ -> true)
                    .ignore("downloads.proxy") // earlier releases recorded it
                    .wording(wording)
                    .text("history", revision.definition())
                    .read();
        } catch (KhaException _) {
            return Optional.empty(); // the warning names what it needs
        }
        var told = Diagnostic.warning(
                "history",
                "the definition comes from revision " + revision.number() + ", whose apply has not finished",
                "read its plan before you apply it");
        var warnings = revision.ended() ? List.<Diagnostic>of() : List.of(told);
        return Optional.of(new Cluster(
                cluster.draft.withoutLogins(),
                Lists.concat(warnings, cluster.warnings()),
                Map.of(),
                wording,
                cluster.sources.copy()));
    }

    private static String needs(Revision revision) {
        return revision.needs().isEmpty()
                ? "a URL, its own download settings, or kha " + Shown.visible(revision.khaBuild())
                : revision.needs().entrySet().stream()
                        .map(need -> Shown.visible(need.getValue() + " (" + need.getKey() + ")"))
                        .collect(Collectors.joining(", "));
    }
}
