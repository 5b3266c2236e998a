package io.kha.internal.drill;

import io.kha.Drill;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.Leader;
import io.kha.internal.operations.DrillTarget;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.render.Templates;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Stops parts of hosts, and puts them back. A host does the latter by itself when nobody tells it to. */
final class Switches {

    private static final Op PROGRAM_FILE =
            new Op.WriteFile(Names.DRILL, "0755", "root:root", Content.of(Templates.text("drill")));
    private static final Duration KEEP = Duration.ofSeconds(7);

    private static final int TURNS = 5;

    private record Stopped(Host host, Stoppable what) {}

    private final DrillTarget target;
    private final Drill drill;
    private final List<Stopped> stopped = new ArrayList<>();
    private Instant kept = Instant.EPOCH;

    Switches(DrillTarget target, Drill drill) {
        this.target = target;
        this.drill = drill;
    }

    /** Stops a part on a host. Returns when the part no longer runs. */
    void stop(Host host, Stoppable what) throws InterruptedException {
        stopped.add(new Stopped(host, what));
        if (what.kind().equals("host")) {
            power(host, false);
            return;
        }
        target.execute(host, PROGRAM_FILE, run("begin", what));
    }

    /** The hosts that cannot say who leads: those that are off, and those whose etcd is, where etcdctl would wait for seconds. */
    Set<Host> silent() {
        return stopped.stream()
                .filter(each -> each.what().kind().equals("host")
                        || each.what().component().equals(Leader.ETCD))
                .map(Stopped::host)
                .collect(Collectors.toSet());
    }

    /** Tells hosts that kha still lives. Without this, they put back their parts after 25 seconds. */
    void keep() throws InterruptedException {
        if (Duration.between(kept, target.now()).compareTo(KEEP) < 0) {
            return;
        }
        kept = target.now();
        for (var each : stopped) {
            if (!each.what().kind().equals("host")) {
                keep(each);
            }
        }
    }

    private void keep(Stopped each) throws InterruptedException {
        try {
            target.execute(each.host(), run("keep", each.what()));
        } catch (KhaException e) {
            throw ErrorCode.OPERATION_FAILED.exception(
                    each.host().name() + " was not reached in time and starts "
                            + each.what().name() + " by itself: " + e.getMessage(),
                    e);
        }
    }

    /** Puts back all that is stopped, the last first. Returns what has failed, a sentence each. */
    Map<String, ErrorCode> putBack() throws InterruptedException {
        var failures = new LinkedHashMap<String, ErrorCode>();
        while (!stopped.isEmpty()) {
            var last = stopped.getLast();
            var host = last.host();
            try {
                if (last.what().kind().equals("host")) {
                    power(host, true);
                } else {
                    target.execute(host, PROGRAM_FILE, run("end", last.what()));
                }
            } catch (KhaException e) {
                failures.put(
                        last.what().kind().equals("host")
                                ? String.valueOf(e.getMessage())
                                : host.name() + " could not be told to start "
                                        + last.what().name() + " again, and does so by itself soon: "
                                        + e.getMessage(),
                        e.code());
            }
            stopped.removeLast(); // after an interrupt, the next call tries it again
        }
        return failures;
    }

    private static Op run(String verb, Stoppable what) {
        var argv = List.of(Names.DRILL, verb, what.kind(), what.name());
        return new Op.Exec(argv, null, null, Duration.ofSeconds(90), Map.of());
    }

    private void power(Host host, boolean on) throws InterruptedException {
        var power = drill.power().orElseThrow();
        for (int turn = 1; ; turn++) {
            try {
                if (on) {
                    power.on(host);
                } else {
                    power.off(host);
                }
                return;
            } catch (InterruptedException e) {
                throw e;
            } catch (Exception e) {
                if (!on || turn == TURNS) { // a host that stays off is worse than one that is not switched off
                    throw ErrorCode.OPERATION_FAILED.exception(
                            host.name() + " could not be switched " + (on ? "on, so do that by hand: " : "off: ") + e,
                            e);
                }
                target.pause(KEEP);
            }
        }
    }
}
