package io.kha.internal.recipe.identity;

import static io.kha.internal.util.JsonTrees.JSON;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.kha.Diagnostic;
import io.kha.Highlight;
import io.kha.Host;
import io.kha.Secret;
import io.kha.internal.definition.Edits;
import io.kha.internal.definition.NormalForm;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.state.HistoryFile;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Build;
import io.kha.internal.util.Gzip;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;

/**
 * The last applies of a cluster. Each master has them in one compressed file, in which similar definitions take little room. It only
 * informs: what cannot be read counts as not recorded.
 *
 * @param entries the newest first
 */
public record History(List<Entry> entries) {
    public static final History NONE = new History(List.of());

    /** It is no secret, but only such a read gives bytes. */
    public static final Read.File FILE = Read.secret(Notes.HISTORY);

    /** What has to be read of the masters. */
    public static final List<Read<?>> READS = Lists.with(Ownership.READS, FILE);

    static final int MOST_ENTRIES = 20;
    private static final int MOST_BYTES = 128 << 10;

    /**
     * One apply. Later releases may add fields.
     *
     * @param began as {@link Instant#toString} has it
     * @param kha the release that has applied it
     * @param commit see {@link Build}, as for {@code committed}
     * @param operation {@code build}, {@code apply}, {@code restore}, {@code undo-restore} or {@code record}
     * @param ended false while the run goes on, and for ever if it has failed
     * @param plan a digest by which a saved plan knows its own runs
     * @param absent the names of the hosts that the run was allowed to leave out
     * @param addresses by host name, the addresses of the leaving hosts that the definition has by DNS name
     * @param seconds by kind of work, the time that the run has measured for one unit of it
     * @param tookEdits whether a restore has applied the whole definition, and left no work for the next apply
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Entry(
            int number,
            String began,
            String author,
            String kha,
            String commit,
            String committed,
            String operation,
            boolean ended,
            String definition,
            Map<String, String> contents,
            Map<String, String> needs,
            String plan,
            List<String> absent,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> addresses,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Double> seconds,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Boolean tookEdits) {
        public Entry {
            began = Instant.parse(began).toString();
            List.of(author, kha, operation, definition).forEach(Objects::requireNonNull);
            contents = new TreeMap<>(contents);
            needs = new TreeMap<>(needs);
            commit = Objects.requireNonNullElse(commit, "");
            committed = Objects.requireNonNullElse(committed, "");
            plan = Objects.requireNonNullElse(plan, "");
            absent = List.copyOf(Objects.requireNonNullElse(absent, List.of()));
            addresses = new TreeMap<>(Objects.requireNonNullElse(addresses, Map.<String, String>of()));
            seconds = new TreeMap<>(Objects.requireNonNullElse(seconds, Map.<String, Double>of()));
        }

        public Build build() {
            return new Build(kha, commit, committed);
        }

        /** For comparing, so without the hidden values of charts, of which entries have more or fewer. */
        public NormalForm form() {
            return new NormalForm(definition, contents, needs).withoutProxy().keeping(_ -> false);
        }

        public Entry with(boolean end, Map<String, Double> measured, Predicate<String> plainValues) {
            var form = new NormalForm(definition, contents, needs).keeping(plainValues);
            return new Entry(
                    number,
                    began,
                    author,
                    kha,
                    commit,
                    committed,
                    operation,
                    end,
                    form.yaml(),
                    contents,
                    form.needs(),
                    plan,
                    absent,
                    addresses,
                    measured,
                    tookEdits);
        }
    }

    /** What the masters that answer have together, before any change of a plan. */
    public static History of(Fleet planned) {
        var fleet = planned.advisory();
        return merged(keepers(fleet).stream()
                .map(master -> HistoryFile.on(fleet.seen(master)))
                .flatMap(Optional::stream)
                .distinct()
                .map(History::unpacked)
                .toList());
    }

    /** Warns if a newer kha has applied last, whose work this one may undo. */
    public List<Diagnostic> warnings(Build running) {
        return newest().stream()
                .filter(last -> last.build().isNewerThan(running))
                .map(last -> Diagnostic.warning(
                        "history",
                        "revision " + last.number() + " was applied by kha " + last.build()
                                + ", which is newer than this kha " + running,
                        "use that kha version or a later one, because an older kha may roll back files and settings"))
                .toList();
    }

    /** What several masters of one cluster have together. */
    public static History merged(List<History> some) {
        var all = new TreeMap<Integer, Entry>(Comparator.reverseOrder());
        var later = BinaryOperator.maxBy(Comparator.comparing(Entry::ended).thenComparing(Entry::began));
        some.forEach(each -> each.entries.forEach(entry -> all.merge(entry.number, entry, later)));
        return new History(List.copyOf(all.values()));
    }

    /** The masters that answer and belong to the cluster. A file on any other host is not this cluster's. */
    public static List<Host> keepers(Fleet fleet) {
        return fleet.cluster().masters().stream()
                .filter(master -> Known.orElse(() -> Ownership.isOurs(master, fleet), false))
                .toList();
    }

    /** What one host has. */
    public static History on(Seen seen) {
        return HistoryFile.on(seen).map(History::unpacked).orElse(NONE);
    }

    /** The reverse of {@link #packed}; none if the file is damaged. */
    public static History unpacked(Secret file) {
        return new History(HistoryFile.entries(file, new TypeReference<List<Entry>>() {}));
    }

    public Secret packed() {
        return Secret.of(Gzip.of(JSON.writeValueAsBytes(entries)));
    }

    public Optional<Entry> newest() {
        return entries.stream().findFirst();
    }

    /** The newest apply that has ended. */
    public Optional<Entry> applied() {
        return entries.stream().filter(Entry::ended).findFirst();
    }

    /** The edits since the last ordinary apply, which a restore may have left out. It always follows those of hosts and the version. */
    public List<Highlight> pendingEdits(Fleet fleet) {
        return editsSince(entry -> !isRestore(entry), fleet);
    }

    /** The same, without those that a restore is known to have applied. */
    public List<Highlight> unappliedEdits(Fleet fleet) {
        return editsSince(entry -> !isRestore(entry) || Boolean.TRUE.equals(entry.tookEdits()), fleet);
    }

    private List<Highlight> editsSince(Predicate<Entry> counts, Fleet fleet) {
        return entries.stream()
                .filter(entry -> entry.ended() && counts.test(entry))
                .limit(1)
                .map(last -> fleet.cached(
                        List.of(Edits.class, last),
                        () -> Edits.between(last.form(), NormalForm.of(fleet.cluster(), fleet.inventory()))))
                .flatMap(List::stream)
                .filter(edit -> !edit.subject()
                        .matches("(kubernetes|masters|workers|leaving|outForRepair|etcd\\.members)(\\..*)?"))
                .toList();
    }

    public static boolean isRestore(Entry entry) {
        return List.of("restore", "undo-restore").contains(entry.operation());
    }

    /** With a newer entry, and without the oldest ones that it leaves no room for. The last that has ended always stays. */
    public History with(Entry entry) {
        var next = new History(new ArrayList<>(Lists.concat(List.of(entry), entries)));
        var kept = next.applied().orElse(entry);
        for (int at = entries.size(); at > 0; at--) {
            if (next.entries.size() <= MOST_ENTRIES && next.packed().reveal().length <= MOST_BYTES) {
                break;
            }
            if (!next.entries.get(at).equals(kept)) {
                next.entries.remove(at);
            }
        }
        return next;
    }
}
