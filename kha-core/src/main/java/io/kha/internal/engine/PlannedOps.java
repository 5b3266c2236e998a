package io.kha.internal.engine;

import io.kha.PlannedOp;
import io.kha.internal.shell.Words;
import io.kha.internal.step.GateCall;
import io.kha.internal.step.Rewrite;
import io.kha.internal.util.Lists;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Converts operations to the form in which plans show and save them. */
final class PlannedOps {
    private PlannedOps() {}

    static PlannedOp of(Op op) {
        return switch (op) {
            case Op.WriteFile(var path, var mode, var owner, var _) ->
                shown("write", op, Map.of("path", path, "mode", mode, "owner", owner));
            case Op.MakeDirectory(var path, var mode, var owner) ->
                shown("mkdir", op, Map.of("path", path, "mode", mode, "owner", owner));
            case Op.Remove(var path) -> shown("remove", op, Map.of("path", path));
            case Op.Unit unit -> shown("unit", op, Map.of("unit", unit.name()));
            case Op.Sysctl(var key, var value) -> shown("sysctl", op, Map.of("key", key, "value", value));
            case Op.LoadModule(var name) -> shown("module", op, Map.of("module", name));
            case Op.Install _ -> shown("packages", op, Map.of());
            case Op.LoadImages load ->
                shown("images", op, Map.of("engine", load.engine().name()));
            case Op.RunContainer(var spec) ->
                shown(
                        "container",
                        op,
                        Map.of(
                                "command", Words.quote(spec.command()),
                                "mounts", spec.mounts().toString(),
                                "labels", spec.labels().toString()));
            case Op.Exec e -> {
                var with = new HashMap<>(Rewrite.properties(e.argv()));
                with.putAll(Map.of("argv", Words.quote(e.argv()), "unit", e.run() == null ? "" : e.run()));
                yield shown("run", op, with);
            }
            case Op.Await a -> shown("await", op, Map.of("condition", Words.quote(a.condition())));
            case Op.AwaitGate a -> shown("await", op, Map.of("condition", Words.quote(words(a))));
            case Op.Api a ->
                shown("api", op, Map.of("method", a.method(), "path", a.path(), "contentType", a.contentType()));
            case Op.AwaitCondition a ->
                shown(
                        "condition",
                        op,
                        Map.of(
                                "path",
                                a.path(),
                                "names",
                                Words.quote(names(a)),
                                "atLeast",
                                String.valueOf(a.atLeast()),
                                "condition",
                                a.condition()));
        };
    }

    /** A gate as saved plans have it: {@code kha-gate SETTING INDEX DIGEST [NODE]}. The digest binds the plan to the gate's text. */
    private static List<String> words(Op.AwaitGate wait) {
        var words = List.of(
                GateCall.SAVED_NAME, GateCall.setting(wait), String.valueOf(wait.index()), GateCall.digest(wait));
        return wait.node().map(node -> Lists.with(words, node.name())).orElse(words);
    }

    /** Saved plans list the excused nodes among the names. */
    private static List<String> names(Op.AwaitCondition wait) {
        var excused = wait.excused().stream().map(node -> "outForRepair=" + node);
        return Lists.concat(wait.names(), excused.toList());
    }

    private static PlannedOp shown(String kind, Op op, Map<String, String> with) {
        var content = op.content();
        if (content == null) {
            return new PlannedOp(kind, op.describe(), with, 0, "", "");
        }
        var later = content instanceof Content.Later l ? l.reason() : "";
        return new PlannedOp(kind, op.describe(), with, content.size(), content.sha256(), later);
    }
}
