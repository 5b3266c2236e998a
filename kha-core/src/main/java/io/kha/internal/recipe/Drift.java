package io.kha.internal.recipe;

import io.kha.Highlight;
import io.kha.PlannedStep;
import io.kha.internal.document.WorkText;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.workloads.DrainsPaced;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.UnitState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The work of a plan that no edit explains. It is called drift only where nothing else can be its cause, so not on a host that was absent at the last apply. */
record Drift(Draft plan, PlanHosts hosts, List<String> absent) {
    /** All work, without a word on its cause. */
    List<Highlight> due() {
        return found(Highlight.DUE, this::reason);
    }

    /** Scripts, keys and programs may be due to a changed secret or to time, and then so may the steps that follow them. */
    List<Highlight> withoutEdits() {
        var plain = plan.steps().stream()
                .flatMap(step -> plan.ops().apply(step).stream())
                .noneMatch(op ->
                        op instanceof Op.Exec || (op.content() != null && !(op.content() instanceof Content.Text)));
        return Lists.concat(
                found(
                        Highlight.DRIFT,
                        step -> lapsed(step, List.of()).or(() -> reason(step).filter(_ -> plain && changes(step)))),
                found(
                        Highlight.DUE,
                        step -> reason(step)
                                .filter(_ -> lapsed(step, List.of()).isEmpty() && !(plain && changes(step)))));
    }

    /** Any file may differ because of an edit. What has lapsed although its files are right has drifted. */
    List<Highlight> beside(List<Highlight> edits) {
        return found(Highlight.DRIFT, step -> lapsed(step, edits));
    }

    /** The history has no secrets, so only the hosts show that a secret file has changed. */
    List<Highlight> secretFiles(List<Highlight> edits) {
        var files = plan.fleet().cluster().system().files();
        var secret = files.entrySet().stream()
                .filter(file -> file.getValue().content() instanceof Content.Hidden)
                .filter(file -> !file.getValue().isPrivateCopy()) // the history has its digest
                .map(Map.Entry::getKey)
                .filter(path -> edits.stream().noneMatch(edit -> edit.subject().contains(path)))
                .toList();
        return found(
                Highlight.DUE,
                step -> Optional.of(Lists.only(Op.WriteFile.class, plan.ops().apply(step)).stream()
                                .map(Op.WriteFile::path)
                                .filter(secret::contains)
                                .toList())
                        .filter(paths -> !paths.isEmpty() && hosts.runs(hosts.named(step.host())))
                        .filter(_ -> !Trait.RESETS_HOST.isOf(step.id())) // it gives the host's own files back
                        .map(paths -> "the secret in " + Lists.few(paths) + " differs from the definition"));
    }

    private boolean changes(PlannedStep step) {
        return plan.ops().apply(step).stream().anyMatch(Op::changes);
    }

    /** Steps that only wait, or may need nothing, are left out, unless the plan has no others. */
    private Optional<String> reason(PlannedStep step) {
        if (!hosts.runs(hosts.named(step.host()))) {
            return Optional.of("not in the cluster yet, and will be set up");
        }
        if (onlyNotesReadiness(step) || (StepId.DRAINS_ENDED.is(step) && StepId.DRAINS_PACED.isAmong(plan.steps()))) {
            return Optional.empty(); // the drains are among this plan's effects
        }
        return (changes(step) && !step.open())
                        || plan.steps().stream().noneMatch(other -> changes(other) && !other.open())
                ? Optional.of(
                        WorkText.topic(step) + ": " + step.reason().replaceFirst(Shown.BREAK + ".*", "; and more"))
                : Optional.empty();
    }

    /** Whether the step prepares drains, and has no workload to wait for. */
    private boolean onlyNotesReadiness(PlannedStep step) {
        return plan.recipe().placements().stream()
                        .anyMatch(it -> it.step() instanceof DrainsPaced paced
                                && paced.id().equals(step.id()))
                && plan.ops().apply(step).stream().noneMatch(Op.AwaitCondition.class::isInstance);
    }

    private Optional<String> lapsed(PlannedStep step, List<Highlight> edits) {
        var host = hosts.named(step.host());
        var lapses = new LinkedHashMap<String, String>();
        for (var op : plan.ops().apply(step)) {
            switch (op) {
                case Op.Sysctl(var key, var value) -> lapses.put(key, key + " is not " + value);
                case Op.LoadModule(var name) -> lapses.put(name, "the module " + name + " is not loaded");
                case Op.Unit it -> {
                    var name = it.name().replace(".service", "");
                    if (it.action() != Op.Unit.Action.DISABLE
                            && Known.orElse(() -> isDown(plan.fleet().seen(host).unit(it.name())), false)) {
                        lapses.put(name, name + " does not run");
                    }
                }
                default -> {
                    if (op.changes()) {
                        return Optional.empty();
                    }
                }
            }
        }
        var edited = edits.stream()
                .flatMap(edit -> Stream.of(edit.subject(), edit.before(), edit.after()))
                .anyMatch(part -> lapses.keySet().stream().anyMatch(part::contains));
        return lapses.isEmpty() || edited || !hosts.runs(host)
                ? Optional.empty()
                : Optional.of(Lists.few(List.copyOf(lapses.values())));
    }

    private static boolean isDown(UnitState unit) {
        return unit.enabled().equals("enabled") && !unit.isActive();
    }

    /** Hosts with the same words share a highlight. */
    private List<Highlight> found(String kind, Function<PlannedStep, Optional<String>> words) {
        var alike = new LinkedHashMap<Map.Entry<String, String>, List<PlannedStep>>();
        plan.steps()
                .forEach(step -> words.apply(step)
                        .ifPresent(text -> alike.computeIfAbsent(
                                        Map.entry(absent.contains(step.host()) ? Highlight.DUE : kind, text),
                                        _ -> new ArrayList<>())
                                .add(step)));
        return alike.entrySet().stream()
                .map(same -> {
                    var where = same.getValue().stream()
                            .map(PlannedStep::host)
                            .distinct()
                            .toList();
                    return Highlight.of(
                            same.getKey().getKey(),
                            same.getValue().getFirst().id(),
                            "",
                            "",
                            where,
                            hosts.counted(where, "host") + ": " + same.getKey().getValue());
                })
                .toList();
    }
}
