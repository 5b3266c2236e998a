package io.kha.internal.simulation.transport;

import io.kha.internal.simulation.faults.OpFailure;
import io.kha.internal.simulation.host.Containers;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.Units;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Content;
import io.kha.transport.Digests;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import io.kha.transport.RunState;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Carries out operations on a simulated host. Called with the fleet's lock held. */
record Operations(SimulatedFleet fleet) {
    private static final int TAIL = 4096;

    /** The result; a refusal by the host is a result, not an exception. */
    OpResult run(SimulatedHost host, Op op) {
        try {
            return done(host, op);
        } catch (OpFailure e) {
            return e.result();
        }
    }

    private OpResult done(SimulatedHost host, Op op) {
        var parts = HostParts.of(host);
        switch (op) {
            case Op.WriteFile(var path, var mode, var owner, var content) ->
                parts.files.write(path, mode, owner, bytes(content));
            case Op.MakeDirectory(var path, var mode, var owner) -> parts.files.mkdir(path, mode, owner);
            case Op.Remove(var path) -> parts.files.remove(path);
            case Op.Unit unit -> unit(parts.units, unit);
            case Op.Sysctl(var key, var value) -> parts.kernel.set(key, value);
            case Op.LoadModule(var name) -> parts.kernel.load(name);
            case Op.Install(var versions, var hold, var source) -> {
                parts.packages.install(versions, hold, source);
                parts.units.reload();
            }
            case Op.LoadImages load -> load(parts.containers, load);
            case Op.RunContainer(var spec) -> parts.containers.run(spec);
            case Op.Exec exec -> {
                return exec(host, exec);
            }
            case Op.Await _, Op.Api _, Op.AwaitCondition _, Op.AwaitGate _ ->
                throw new IllegalArgumentException(op.describe() + " is not for a host");
        }
        return new OpResult(0, "", "");
    }

    private OpResult exec(SimulatedHost host, Op.Exec exec) {
        var runs = HostParts.of(host).runs;
        var input = exec.input();
        if (exec.run() == null) {
            return result(FleetParts.of(fleet).runProgram(host, exec.argv(), bytes(input)));
        }
        var state = runs.state(exec.run());
        if (runs.joined(exec)) {
            return new OpResult(state.exit(), state.tail(), state.exit() == 0 ? "" : state.tail());
        }
        if (state.status() != RunState.Status.RUNNING) {
            runs.begin(exec.run(), exec.intent());
        } else if (!state.intent().equals(exec.intent())) {
            throw new OpFailure(1, "another command runs as kha-" + exec.run() + ".service");
        }
        return result(finish(host, exec));
    }

    /** A detached command comes to its end: what it wrote is flushed before it is known that it has. */
    CommandAnswer finish(SimulatedHost host, Op.Exec exec) {
        var parts = HostParts.of(host);
        var id = String.valueOf(exec.run());
        if (!parts.runs.attend(id)) {
            throw new IllegalStateException(id + " runs twice at a time on " + host);
        }
        parts.files.buffered(true);
        try {
            var answer = FleetParts.of(fleet).runProgram(host, exec.argv(), bytes(exec.input()));
            parts.files.flush();
            parts.runs.end(id, answer);
            return answer;
        } finally {
            parts.runs.leave(id);
            parts.files.buffered(false);
        }
    }

    private static void unit(Units units, Op.Unit op) {
        var name = op.name();
        switch (op.action()) {
            case RELOAD -> units.reload();
            case ENABLE -> units.enable(name);
            case DISABLE -> units.disable(name);
            case START -> units.start(name, true);
            case START_NO_WAIT -> units.start(name, false);
            case STOP -> units.stop(name);
            case RESTART -> units.restart(name, true);
            case RESTART_NO_WAIT -> units.restart(name, false);
            case MASK -> units.mask(name);
            case UNMASK -> units.unmask(name);
        }
    }

    private static void load(Containers containers, Op.LoadImages op) {
        bytes(op.archive());
        if (!containers.answers(op.engine())) {
            throw new OpFailure(1, "the container runtime does not answer");
        }
        op.names().forEach(name -> containers.unpack(op.engine(), name));
    }

    private static byte[] bytes(@Nullable Content content) {
        if (content == null) {
            return new byte[0];
        }
        if (!(content instanceof Content.Local local)) {
            return content.inline();
        }
        try {
            var bytes = java.nio.file.Files.readAllBytes(local.path());
            if (!Digests.sha256(bytes).equals(local.sha256())) {
                throw new OpFailure(1, local.path() + " is not what it was: its digest differs");
            }
            return bytes;
        } catch (IOException e) {
            throw new OpFailure(1, "cannot read " + local.path() + ": " + e);
        }
    }

    private static OpResult result(CommandAnswer answer) {
        return new OpResult(answer.exit(), tail(answer.out()), tail(answer.err()));
    }

    private static String tail(String text) {
        return text.substring(Math.max(0, text.length() - TAIL));
    }

    /** Whether an await's condition holds. */
    CommandAnswer ask(SimulatedHost host, List<String> condition) {
        return FleetParts.of(fleet).runProgram(host, condition, new byte[0]);
    }
}
