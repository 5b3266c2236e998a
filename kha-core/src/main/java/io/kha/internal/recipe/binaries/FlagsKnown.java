package io.kha.internal.recipe.binaries;

import io.kha.Programs;
import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.FeatureGates;
import io.kha.internal.render.NodeFlags;
import io.kha.internal.render.UnitFiles;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.step.StepWithId;
import io.kha.internal.util.FlagValues;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Asks a program on its host whether it has the definition's version and takes its new flags. The plan tells if the program is there
 * already. Otherwise the apply does, when it has sent the programs and before it changes settings.
 */
public record FlagsKnown(UnitProgram program) implements StepWithId {
    /** The shell's status for a file that cannot be run. */
    private static final int NO_START = 126;

    /** A program that lacks a library ends with the status of a missing program. */
    private static final String ASK = "[ -e \"$1\" ] || exit 127; \"$@\" 2>&1 || exit $(($? == 127 ? 126 : $?))";

    private static final Pattern COMPLAINT =
            Pattern.compile("(?im)(unknown flag|flag provided but|invalid (argument|value)|unrecognized).*");

    /** How Go's runtime begins the report of a crash. */
    private static final Pattern CRASH = Pattern.compile("(?m)^(panic|fatal error|SIG[A-Z]+): .*");

    @Override
    public StepId stepId() {
        return switch (program) {
            case APISERVER -> StepId.BINARIES_FLAGS_APISERVER;
            case CONTROLLER_MANAGER -> StepId.BINARIES_FLAGS_CONTROLLER_MANAGER;
            case SCHEDULER -> StepId.BINARIES_FLAGS_SCHEDULER;
            case KUBELET -> StepId.BINARIES_FLAGS_KUBELET;
            case PROXY -> StepId.BINARIES_FLAGS_PROXY;
            case FLANNELD -> StepId.BINARIES_FLAGS_FLANNELD;
        };
    }

    @Override
    public String title() {
        return program + " accepts its flags";
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<Read<?>>(
                List.of(Read.text(program.unitPath()), Read.text(UnitFiles.flagFile(program, scope.cluster()))));
        if (scope.cluster().programs() instanceof Programs.Present) {
            reads.add(read(ProgramsPlaced.path(program, scope.cluster(), scope.inventory()), List.of()));
        }
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var path = ProgramsPlaced.path(program, seen, cluster, fleet.inventory());
        var named = new TreeMap<>(program.flags(cluster, seen.host(), NodeFlags.Found.NOTHING));
        named.keySet().removeAll(Set.of("cgroup-driver", "resolv-conf")); // these come from the host
        var flags = FlagValues.arguments(named);
        var written = seen.text(UnitFiles.flagFile(program, cluster));
        var taken = seen.text(program.unitPath()).contains(path)
                && !Pending.unitUpgrade(program, seen, cluster)
                && flags.stream().allMatch(flag -> UnitFiles.has(written, flag, cluster));
        if (taken && !(cluster.programs() instanceof Programs.Present)) { // somebody may have replaced the hosts' own
            return Decision.satisfied();
        }
        var question = read(path, taken ? List.of() : flags);
        var answer = CommandOutput.inTime(seen, question);
        if (answer.exit() == CommandAnswer.NO_PROGRAM) {
            return Decision.satisfied(); // not sent yet
        }
        var said = (answer.err() + answer.out()).strip();
        var last = said.substring(said.lastIndexOf('\n') + 1);
        var version = Pending.heldVersion(program, seen, cluster).orElse(program.version(cluster));
        if (answer.exit() == NO_START) {
            return Decision.refused(
                    program.toString(),
                    "the binary does not start: " + last,
                    "provide binaries for the host's CPU architecture, and install the libraries that they need");
        }
        var crash = CRASH.matcher(said);
        if (!answer.ok() && crash.find() && !COMPLAINT.matcher(said).find()) {
            return Decision.refused(
                    program.toString(),
                    "the binary crashes: " + crash.group(),
                    "run `" + path
                            + " --version` on the host. If that crashes too, provide another build; otherwise correct the definition's extraArgs");
        }
        if (!answer.ok()) {
            return Decision.refused(
                    program.toString(),
                    "version " + version + " does not accept its flags: " + complaint(said),
                    "correct the definition's extraArgs. `" + path + " --help` on a host lists the flags");
        }
        return last.matches("(.* )?v?" + Pattern.quote(version) + "([+-].*)?")
                ? program == UnitProgram.SCHEDULER && !taken ? gatesOfNodes(path, seen, fleet) : Decision.satisfied()
                : Decision.refused(
                        program.toString(),
                        "the binary's version is " + last + ", but the definition has " + version,
                        "provide binaries of the definition's version");
    }

    private static Decision gatesOfNodes(String scheduler, Seen seen, Fleet fleet) {
        for (var gates : FeatureGates.ofNodes(fleet.cluster()).entrySet()) {
            var question = read(scheduler, List.of("--" + FeatureGates.FLAG + "=" + gates.getValue()));
            var answer = CommandOutput.inTime(seen, question);
            if (!answer.ok()) {
                return Reported.refused(
                        fleet,
                        gates.getKey(),
                        "version " + fleet.cluster().kubernetes() + " does not accept its feature gates",
                        complaint((answer.err() + answer.out()).strip()),
                        Remedies.of("correct the feature gates in the definition"));
            }
        }
        return Decision.satisfied();
    }

    private static String complaint(String said) {
        return COMPLAINT
                .matcher(said)
                .results()
                .map(MatchResult::group)
                .findFirst()
                .orElse(said.substring(said.lastIndexOf('\n') + 1));
    }

    /** Old releases print their long usage after the complaint, and only the end of the error output would arrive. */
    private static Read.Command read(String path, List<String> flags) {
        return Read.passing(
                Stream.concat(Stream.of("bash", "-c", ASK, "flags"), NeededOps.flagQuestion(path, flags).stream())
                        .toArray(String[]::new));
    }
}
