package io.kha.internal.recipe.drift;

import io.kha.Diagnostic;
import io.kha.PlannedStep;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.Patches;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reboot;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a plan has to say about drift that it overwrites or cannot repair. */
public final class DriftReview {
    private DriftReview() {}

    private static List<Diagnostic> each(Reviewer.Draft plan, BiFunction<Seen, List<Op>, Stream<Diagnostic>> problems) {
        var steps = plan.steps().stream().collect(Collectors.groupingBy(PlannedStep::host));
        var all = new ArrayList<Diagnostic>();
        for (var node : plan.fleet().answering(DriftCheck.checked(plan.fleet().cluster()))) {
            var seen = plan.fleet().seen(node);
            var ops = steps.getOrDefault(node.name(), List.of()).stream()
                    .flatMap(step -> plan.ops().apply(step).stream())
                    .toList();
            if (!steps.isEmpty()
                    && Known.orElse(() -> !Where.isNode(plan.fleet().cluster(), node) || Roles.isNode(seen), false)) {
                all.addAll(Known.orElse(() -> problems.apply(seen, ops).toList(), List.<Diagnostic>of()));
            }
        }
        return all;
    }

    /** Refuses to change a static pod that a second file defines: the change would not reach the process. */
    public static List<Diagnostic> shadowed(Reviewer.Draft plan) {
        return each(
                plan,
                (seen, ops) -> Patches.TARGETS.stream()
                        .flatMap(pod -> LostFiles.shadows(pod, seen).stream().filter(_ -> changes(pod, ops)))
                        .map(it -> Reported.error(
                                plan.fleet(),
                                seen.host().name(),
                                it.sentence(),
                                it.remedy().and(", and ", Remedy.RETRY))));
    }

    /** Refuses a plan that would start a component from an invalid file. A restore starts all of them. */
    public static List<Diagnostic> invalid(Reviewer.Draft plan) {
        var fleet = plan.fleet();
        boolean restores = Trait.ENDS_RESTORE.isIn(plan.recipe());
        var rewrite = restores ? Remedy.RETRY.as("plan again, which recreates it") : LostFiles.APPLY;
        // Another master's manifest is refused even by an empty plan, which would otherwise pass for a repair.
        var copies = fleet.answering(fleet.cluster().masters()).stream()
                .filter(_ -> !restores && Trait.PLACES_FILES_OF_FLAGS.isIn(plan.recipe()))
                .flatMap(master -> Known.orElse(
                                () -> new HarmfulFlags(fleet.seen(master), fleet).ofOtherMasters(rewrite),
                                List.<Drift>of())
                        .stream()
                        .map(it -> Reported.error(fleet, master.name(), it.sentence(), it.remedy())))
                .toList();
        if (!copies.isEmpty()) {
            return copies;
        }
        var files = each(
                plan,
                (seen, ops) -> InvalidFiles.on(seen, fleet, rewrite).stream()
                        .filter(_ -> HostScript.subjects("rebuild", ops).isEmpty())
                        .map(it -> restores || (it.path().equals(NodeFile.CONFIG) && restartsKubelet(ops))
                                ? Reported.error(fleet, seen.host().name(), it.sentence(), it.remedy())
                                : Reported.warning(fleet, seen.host().name(), it.sentence(), it.remedy())));
        return Lists.concat(files, DangerousFlags.review(plan));
    }

    private static boolean restartsKubelet(List<Op> ops) {
        return changes("kubelet", ops) || ops.stream().anyMatch(Reboot::is);
    }

    private static boolean changes(String pod, List<Op> ops) {
        return !HostScript.subjects("upgrade", ops).isEmpty()
                || (pod.equals("etcd")
                        && !HostScript.subjects("rotate-etcd", ops).isEmpty())
                || restarts(pod, ops);
    }

    /** Whether one of the operations restarts a program, as a unit or by a script. */
    static boolean restarts(String program, List<Op> ops) {
        var units = Lists.only(Op.Unit.class, ops).stream()
                .filter(it -> it.action() == Op.Unit.Action.RESTART || it.action() == Op.Unit.Action.RESTART_NO_WAIT)
                .map(Op.Unit::name);
        var scripted = Lists.only(Op.Exec.class, ops).stream()
                .flatMap(exec -> HostScript.effect(exec).stream())
                .filter(effect -> effect.startsWith("restart "))
                .flatMap(effect -> Stream.of(effect.split(" ", -1)));
        return Stream.concat(units, scripted).anyMatch(name -> name.matches("(kha-)?" + program + "(\\.service)?"));
    }

    public static List<Diagnostic> edited(Reviewer.Draft plan) {
        return each(plan, (seen, ops) -> {
            var host = seen.host().name();
            var written = Lists.only(Op.WriteFile.class, ops).stream()
                    .map(Op.WriteFile::path)
                    .toList();
            var own = written.isEmpty() ? List.<Drift>of() : new OwnFiles(plan.recipe()).drift(seen, plan.fleet());
            return Stream.concat(
                    own.stream()
                            .filter(it -> written.contains(it.path())
                                    && !seen.text(it.path()).isEmpty())
                            .map(
                                    it -> Diagnostic.warning(
                                            host,
                                            it.sentence() + ", and this plan overwrites it",
                                            "to keep the lines that the plan's diff removes, first move them into the definition or a separate drop-in file")),
                    Known.orElse(() -> lasting(seen, plan.fleet()), List.<Drift>of()).stream()
                            .map(it -> Reported.warning(plan.fleet(), host, it.sentence(), it.remedy())));
        });
    }

    /** The drift that no plan repairs. */
    private static List<Drift> lasting(Seen seen, Fleet fleet) {
        return Lists.concat(
                Lists.concat(
                        new Credentials().drift(seen, fleet),
                        Known.orElse(() -> KeyFaults.lasting(seen, fleet), List.<Drift>of())),
                Known.orElse(() -> KubeletOverrides.ofFields(seen, fleet), List.<Drift>of()),
                Known.orElse(() -> KubeletOverrides.ofFlags(seen, fleet), List.<Drift>of()));
    }
}
