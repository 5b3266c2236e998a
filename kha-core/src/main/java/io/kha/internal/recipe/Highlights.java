package io.kha.internal.recipe;

import io.kha.Highlight;
import io.kha.Host;
import io.kha.internal.definition.Edits;
import io.kha.internal.definition.NormalForm;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.recipe.kubeadm.KubeadmInit;
import io.kha.internal.recipe.renewal.RenewalRecipe;
import io.kha.internal.recipe.restore.LeftWork;
import io.kha.internal.recipe.restore.Restore;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Build;
import io.kha.internal.util.Lists;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What a plan begins with: its purpose or the edits since the last apply, then what is found on the hosts, then what will be felt. */
public final class Highlights {
    private Highlights() {}

    /**
     * The highlights of a plan. One that is refused has only edits, which may be its cause.
     *
     * @param applies whether the plan's recipe applies the definition
     */
    public static List<Highlight> of(Draft plan, boolean applies, boolean refused) {
        if (plan.steps().isEmpty() && !refused) {
            return List.of();
        }
        var hosts = new PlanHosts(plan.fleet());
        var purpose = RenewalRecipe.is(plan.recipe()) ? Purpose.RENEWAL : Purpose.of(plan, hosts, applies);
        var changes = applies && purpose.isEmpty() ? changes(plan, hosts, refused) : pendingInRestore(plan, refused);
        if (refused) {
            return changes;
        }
        var edits = purpose.equals(Purpose.ADOPTION) ? seenOnHosts(plan, hosts) : changes;
        return Lists.concat(purpose, edits, Effects.of(plan, hosts));
    }

    private static List<Highlight> pendingInRestore(Draft plan, boolean refused) {
        var fleet = plan.fleet();
        return Restore.by(plan.recipe())
                .map(restore -> new LeftWork(restore, plan, fleet).ofEdits(refused))
                .map(words -> pending(words, History.of(fleet).pendingEdits(fleet)))
                .orElse(List.of());
    }

    private static List<Highlight> pending(String text, List<Highlight> edits) {
        var quoted = edits.stream().map(edit -> "\"" + edit + "\"").toList();
        return edits.isEmpty() ? List.of() : List.of(said("pending", text + Lists.few(quoted)));
    }

    private static List<Highlight> changes(Draft plan, PlanHosts hosts, boolean refused) {
        var history = History.of(plan.fleet());
        var drift = new Drift(
                plan, hosts, history.applied().map(History.Entry::absent).orElse(List.of()));
        var unfinished = history.newest().filter(entry -> !entry.ended()).stream()
                .map(entry ->
                        said("unfinished", named(entry) + " is unfinished; this plan includes its remaining work"))
                .toList();
        var form = NormalForm.of(plan.fleet().cluster(), plan.fleet().inventory());
        if (history.applied().isEmpty()) {
            if (refused) {
                return List.of();
            }
            if (history.newest()
                    .filter(entry -> entry.operation().equals("build"))
                    .isPresent()) {
                return resumed(history, form, plan.fleet());
            }
            var since = history.newest().stream()
                    .flatMap(begun -> Edits.between(begun.form(), form).stream())
                    .toList();
            if (!since.isEmpty()) {
                var begun = named(history.newest().orElseThrow());
                return Lists.with(
                        ValueEdits.in(since, plan.fleet()),
                        said("unfinished", begun + " is unfinished, and used a different definition"));
            }
            var seen = seenOnHosts(plan, hosts);
            var none = said(
                    "unrecorded", "no apply is recorded yet, so kha can only compare the definition with the hosts");
            return Lists.concat(
                    seen, unfinished.isEmpty() ? List.of(none) : unfinished, seen.isEmpty() ? drift.due() : List.of());
        }
        var last = history.applied().orElseThrow();
        var edits = Edits.between(last.form(), form);
        var all = new ArrayList<>(detailed(edits, history, form, plan.fleet()));
        all.addAll(reverted(edits, form, history, plan.fleet()));
        if (refused) {
            return List.copyOf(all);
        }
        var givenUp = givenUp(edits, history);
        all.addAll(givenUp.isEmpty() ? unfinished : givenUp);
        if (edits.isEmpty()) {
            var secrets = form.needs().isEmpty() ? "" : "; secrets and binaries are not compared";
            all.add(said("unchanged", "the definition is unchanged since " + named(last) + secrets));
        } else {
            all.addAll(drift.secretFiles(edits));
        }
        var left = new ArrayList<Highlight>(History.isRestore(last) ? history.pendingEdits(plan.fleet()) : List.of());
        left.removeAll(edits);
        all.addAll(pending("this plan includes what the restore has left of these edits: ", left));
        if (!unfinished.isEmpty() || !left.isEmpty()) {
            all.addAll(edits.isEmpty() ? drift.due() : List.of());
        } else if (!last.build().equals(Build.current())) {
            all.add(said(
                    "kha",
                    "the last revision was applied by kha " + last.build()
                            + "; this version may write different files"));
            all.addAll(edits.isEmpty() ? drift.due() : List.of());
        } else {
            all.addAll(edits.isEmpty() ? drift.withoutEdits() : drift.beside(edits));
        }
        return List.copyOf(all);
    }

    /** A host that an unfinished build has not reached is no edit. */
    private static List<Highlight> resumed(History history, NormalForm form, Fleet fleet) {
        var first = history.entries().getLast();
        return Lists.concat(
                List.of(said("unfinished", "continues the unfinished build of " + named(first))),
                detailed(Edits.between(first.form(), form), history, form, fleet));
    }

    /** An unfinished apply may have made something that these edits add as a whole. The edits since then say what changes in it. */
    private static List<Highlight> detailed(List<Highlight> edits, History history, NormalForm form, Fleet fleet) {
        var within = history.newest().filter(entry -> !entry.ended()).stream()
                .flatMap(begun -> Edits.between(begun.form(), form).stream())
                .filter(later -> edits.stream()
                        .anyMatch(edit ->
                                edit.before().isEmpty() && later.subject().startsWith(edit.subject() + ".")))
                .filter(later -> edits.stream().noneMatch(edit -> edit.subject().equals(later.subject())));
        return ValueEdits.in(Lists.concat(edits, within.toList()), fleet);
    }

    /** A definition also takes back what the last apply has changed before it failed. */
    private static List<Highlight> givenUp(List<Highlight> edits, History history) {
        var begun = history.newest().orElseThrow();
        if (begun.ended()) {
            return List.of();
        }
        var kept = edits.stream().map(Highlight::subject).collect(Collectors.toSet());
        return undoing(
                begun,
                Edits.between(history.applied().orElseThrow().form(), begun.form()).stream()
                        .filter(edit -> !kept.contains(edit.subject())
                                && !edit.subject().startsWith("leaving")));
    }

    private static List<Highlight> undoing(History.Entry entry, Stream<Highlight> undone) {
        var texts = undone.map(edit -> "\"" + edit + "\"").toList();
        var text = "this undoes " + named(entry) + (entry.ended() ? "" : ", which is unfinished")
                + (texts.size() == 1 ? ": its edit was " : ": its edits were ") + Lists.few(texts);
        return texts.isEmpty()
                ? List.of()
                : List.of(Highlight.of(Highlight.REVERT, String.valueOf(entry.number()), "", "", List.of(), text));
    }

    /** An edit takes back the applies that have changed its setting since that last had the wanted value. */
    private static List<Highlight> reverted(List<Highlight> edits, NormalForm wanted, History history, Fleet fleet) {
        var ended = history.entries().stream().filter(History.Entry::ended).toList();
        // A host that has left is dropped from that list as a matter of course, and nobody names one there by mistake.
        var leaving = fleet.cluster().leaving().stream()
                .flatMap(host -> Stream.of(host.name(), host.address()))
                .collect(Collectors.toSet());
        var open = edits.stream()
                .filter(edit -> !edit.subject().startsWith("leaving"))
                .map(Highlight::subject)
                .filter(key -> !key.endsWith(".holdWorkers") && !key.endsWith(".holdVersion")) // a hold is meant to end
                .filter(key -> !key.startsWith("outForRepair")) // and so is a repair
                .filter(key -> dots(key).noneMatch(at -> leaving.contains(key.substring(at + 1))))
                .collect(Collectors.toSet());
        var back = new ArrayList<List<Highlight>>();
        var undone = new HashSet<String>();
        for (int at = 0; at + 1 < ended.size() && !open.isEmpty(); at++) {
            var former = ended.get(at + 1).form();
            back.add(Edits.between(former, ended.get(at).form()).stream()
                    .filter(edit -> open.contains(edit.subject()))
                    .toList());
            if (!back.get(at).isEmpty()) {
                var differing = Edits.between(former, wanted).stream()
                        .map(Highlight::subject)
                        .collect(Collectors.toSet());
                // A setting that is a word in one definition and a map in another differs at several depths.
                var above = differing.stream().flatMap(Highlights::andAbove).collect(Collectors.toSet());
                open.stream()
                        .filter(key -> !above.contains(key) && andAbove(key).noneMatch(differing::contains))
                        .forEach(undone::add);
                undone.forEach(open::remove);
            }
        }
        var found = new ArrayList<Highlight>();
        for (int at = 0; at < back.size(); at++) {
            found.addAll(undoing(ended.get(at), back.get(at).stream().filter(edit -> undone.contains(edit.subject()))));
        }
        return found;
    }

    /** A path, and those of the maps that it is in. */
    private static Stream<String> andAbove(String path) {
        return Stream.concat(Stream.of(path), dots(path).mapToObj(at -> path.substring(0, at)));
    }

    private static IntStream dots(String path) {
        return IntStream.range(0, path.length()).filter(at -> path.charAt(at) == '.');
    }

    /** Without a history, the hosts still tell their version and endpoint, and which of them come and go. */
    private static List<Highlight> seenOnHosts(Draft plan, PlanHosts hosts) {
        var fleet = plan.fleet();
        var cluster = fleet.cluster();
        var wanted = cluster.kubernetes().toString();
        var version = fleet.answering(cluster.masters()).stream()
                .flatMap(master -> Known.orEmpty(() -> Pending.runningVersion(fleet.seen(master), cluster)).stream())
                .limit(1)
                .map(was -> Edits.edit("kubernetes", was, wanted, List.of(), "kubernetes " + was + " -> " + wanted));
        var next = cluster.endpoint().hostPort();
        var endpoint = fleet.answering(cluster.masters()).stream()
                .filter(master -> hosts.runs(master) && StepId.SETTINGS_ENDPOINT.isAmong(plan.steps()))
                .flatMap(master -> Known.orEmpty(() -> KubeadmInit.otherEndpoint(fleet.seen(master), fleet)).stream())
                .limit(1)
                .map(was -> Edits.edit("endpoint", was, next, List.of(), "endpoint " + was + " -> " + next));
        var changed =
                plan.steps().stream().map(step -> hosts.named(step.host())).collect(Collectors.toSet());
        return Stream.of(
                        version,
                        endpoint,
                        added("masters", "master", cluster.masters().stream().filter(host -> !hosts.runs(host))),
                        added("workers", "worker", cluster.workers().stream().filter(host -> !hosts.runs(host))),
                        added("leaving", "leaving", cluster.leaving().stream().filter(changed::contains)))
                .flatMap(edits -> edits)
                .toList();
    }

    private static Stream<Highlight> added(String list, String role, Stream<Host> some) {
        return some.map(host -> {
            var name = PlanHosts.asDefined(host);
            return Edits.edit(list + "." + name, "", name, List.of(host.name()), "+ " + role + " " + name);
        });
    }

    static String named(History.Entry entry) {
        return "revision " + entry.number() + " ("
                + Instant.parse(entry.began()).truncatedTo(ChronoUnit.SECONDS) + ", by " + entry.author() + ")";
    }

    private static Highlight said(String subject, String text) {
        return Highlight.of(Highlight.HISTORY, subject, "", "", List.of(), text);
    }
}
