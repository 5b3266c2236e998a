package io.kha.internal.recipe.node;

import io.kha.Programs;
import io.kha.Version;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.state.KeptPrograms;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Read;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Checks that Kubernetes' programs are installed in the wanted version, for clusters whose operator installs them. Enables the
 * kubelet's unit: otherwise the node would not come back after a reboot, and kubeadm only warns of that.
 */
public final class KubernetesPresent extends NamedStep {
    private static final Read.Command KUBEADM = KeptPrograms.KUBEADM;
    public static final Read.Command KUBELET = KeptPrograms.KUBELET;
    private static final Pattern MINOR = Pattern.compile("1\\.([0-9]{1,4})\\.");
    private static final Read.Unit UNIT = new Read.Unit(Names.KUBELET);

    public KubernetesPresent() {
        super(StepId.KUBERNETES_PRESENT, "the Kubernetes binaries are installed");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return scope.cluster().programs() instanceof Programs.Present
                ? Lists.concat(List.of(KUBEADM, KUBELET, UNIT, KubeletSkew.ADOPTED), Roles.reads())
                : List.of(KubeletSkew.ADOPTED);
    }

    /** The version in the output of one of the programs, such as {@code 1.36.2}; empty if there is none. */
    public static String version(CommandAnswer answer) {
        var text = answer.out().strip();
        return answer.ok() ? text.substring(text.lastIndexOf('v') + 1) : "";
    }

    /** Whether a program can make a node of a Kubernetes version: the same kubelet, and a kubeadm of this minor version or the next. */
    private static boolean fits(Read.Command program, String version, Version kubernetes) {
        return version.equals(kubernetes.toString())
                || program.equals(KUBEADM) && List.of(0, 1).contains(newer(version, kubernetes));
    }

    /** How many minor versions a program is newer than a Kubernetes version. */
    private static int newer(String version, Version kubernetes) {
        var minor = MINOR.matcher(version);
        return minor.lookingAt() ? Integer.parseInt(minor.group(1)) - kubernetes.minor() : -1;
    }

    /** The rule of Kubernetes that forbids a version, in words; empty if only kha wants another. */
    private static String rule(Read.Command program, String version, Version kubernetes) {
        if (program.equals(KUBEADM)) {
            return ": kubeadm only installs its own minor version or the one before";
        }
        return newer(version, kubernetes) > 0 ? ": a kubelet must not be newer than the API" : "";
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (!(fleet.cluster().programs() instanceof Programs.Present)) {
            return KubeletSkew.isKept(seen, fleet.cluster()) && !KeptPrograms.isReleased(seen, fleet.cluster())
                    ? Decision.satisfied()
                    : Decision.of("the node gets other binaries than it was adopted with", KeptPrograms.forget(seen));
        }
        var cluster = fleet.cluster();
        var sources = Remedies.of(Remedy.PROGRAMS_FOLDER)
                .orAfter(" ", Remedies.of("or ", Remedy.PROGRAMS_APT).when(Artifacts.existFor(cluster.kubernetes())));
        for (var read : List.of(KUBEADM, KUBELET)) {
            var answer = seen.get(read);
            var kept =
                    KubeletSkew.isKept(seen, cluster) && KubeletSkew.isAllowed(version(answer), cluster.kubernetes());
            if (kept || (answer.ok() && fits(read, version(answer), cluster.kubernetes()))) {
                continue;
            }
            if (answer.ok() && Roles.isNode(seen)) {
                return Reported.refused(
                        fleet,
                        seen.host().name(),
                        "the node has Kubernetes " + version(answer) + ", not " + cluster.kubernetes(),
                        Remedies.of("define the version that the nodes have")
                                .or("for an upgrade, let kha install the binaries: ", sources));
            }
            return Reported.refused(
                    fleet,
                    seen.host().name(),
                    read.argv().getFirst()
                            + (answer.ok() ? " is " + answer.out().strip() : " is not installed")
                            + ", but the definition needs v" + cluster.kubernetes()
                            + (answer.ok() ? rule(read, version(answer), cluster.kubernetes()) : ""),
                    Remedies.of("install this version").orAfter(", ", "or let kha do it: ", sources));
        }
        var unit = seen.get(UNIT);
        return unit.enabled().equals("disabled") || NeededOps.masked(unit)
                ? Decision.change("the kubelet would not start at boot", NeededOps.enabled(seen, UNIT.name()))
                : Decision.satisfied();
    }
}
