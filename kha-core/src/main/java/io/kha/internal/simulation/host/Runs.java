package io.kha.internal.simulation.host;

import io.kha.transport.CommandAnswer;
import io.kha.transport.Op;
import io.kha.transport.RunState;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The detached commands of one host. Guarded by the fleet's lock. */
public final class Runs {
    private static final int TAIL = 4096;
    private final TreeMap<String, RunState> runs = new TreeMap<>();
    private final transient Set<String> attended = new HashSet<>();

    public RunState state(String id) {
        return runs.getOrDefault(id, RunState.ABSENT);
    }

    public Map<String, RunState> all() {
        return Collections.unmodifiableMap(runs);
    }

    public void begin(String id, String intent) {
        runs.put(id, new RunState(RunState.Status.RUNNING, intent, -1, ""));
    }

    /** Somebody sees to it that it comes to its end; whether nobody did so far. */
    public boolean attend(String id) {
        return attended.add(id);
    }

    public boolean attended(String id) {
        return attended.contains(id);
    }

    public void leave(String id) {
        attended.remove(id);
    }

    /** Whether it was seen under way and has come to its end since: then it is not begun again. */
    public boolean joined(Op.Exec exec) {
        var state = state(String.valueOf(exec.run()));
        return exec.joins()
                && state.status() == RunState.Status.DONE
                && state.intent().equals(exec.intent());
    }

    public void end(String id, CommandAnswer answer) {
        var out = answer.out() + answer.err();
        runs.put(
                id,
                new RunState(
                        RunState.Status.DONE,
                        state(id).intent(),
                        answer.exit(),
                        out.substring(Math.max(0, out.length() - TAIL))));
    }

    public void forget() {
        runs.clear();
    }

    public void powerLost() {
        runs.replaceAll((_, run) -> run.status() == RunState.Status.RUNNING
                ? new RunState(RunState.Status.LOST, run.intent(), -1, run.tail())
                : run);
    }
}
