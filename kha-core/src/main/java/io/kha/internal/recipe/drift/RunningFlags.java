package io.kha.internal.recipe.drift;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.adoption.StaticPod;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.Patches;
import io.kha.internal.render.ScriptText;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares the processes of static pods with their manifests. */
final class RunningFlags implements Comparison {
    /** Prints their command lines, with a tab after each word. */
    private static final Read.Command PROCESSES =
            Read.passing("bash", "-c", ScriptText.of("static-pods") + """
        for pid in $(grep -lsxE 'etcd|kube-(apiserver|controller|scheduler)' /proc/[0-9]*/comm | cut -d / -f 3); do
          pod_uid "$pid" "$(binary_of "$pid")" >/dev/null && tr '\\0\\n' '\\t ' <"/proc/$pid/cmdline"; echo
        done""", "pod-processes");

    private static boolean applies(Host host, Cluster cluster) {
        return NodeFile.areKnown(cluster) && cluster.masters().contains(host);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return applies(scope.host(), scope.cluster())
                ? Lists.<Read<?>>with(Pending.MANIFESTS, StackedEtcd.MANIFEST, PROCESSES)
                : List.of();
    }

    @Override
    public List<Drift> drift(Seen seen, Fleet fleet) {
        return Patches.TARGETS.stream()
                .filter(_ -> applies(seen.host(), fleet.cluster()))
                .flatMap(pod -> drift(pod, seen).stream())
                .toList();
    }

    /** Whether the static pod of a manifest has no process, although another one on the host has. */
    static boolean failsAlone(String path, Seen seen) {
        var running = seen.get(PROCESSES)
                .out()
                .lines()
                .filter(line -> !line.isBlank())
                .toList();
        return !running.isEmpty()
                && Patches.TARGETS.stream()
                        .filter(pod -> Apiservers.manifest(pod).path().equals(path))
                        .anyMatch(pod -> running.stream().noneMatch(line -> line.split("\t", 2)[0].endsWith(pod)));
    }

    private static Optional<Drift> drift(String pod, Seen seen) {
        var written = Lists.stream(StaticPod.of(seen, pod).spec().path("containers"))
                .filter(container -> asText(container.at("/command/0")).equals(pod))
                .flatMap(container -> Stream.of("command", "args").flatMap(key -> Lists.stream(container.path(key))))
                .map(word -> asText(word).replace('\n', ' '))
                .toList();
        return seen.get(PROCESSES)
                .out()
                .lines()
                .filter(line -> line.startsWith(pod + "\t") && !written.isEmpty())
                .map(line -> differing(written, List.of(line.split("\t", -1))))
                .min(Comparator.comparingInt(List::size))
                .filter(flags -> !flags.isEmpty())
                .map(flags -> new Drift(
                        Apiservers.manifest(pod).path(),
                        Drift.Kind.NOT_IN_FORCE,
                        "is not in effect: the running " + pod + " differs in " + Lists.few(flags),
                        Remedies.manual("move any copy of it out of that directory, and run ")
                                .and(Remedies.command(seen.host(), "systemctl restart kubelet"), " on the host")));
    }

    /** Only names, because values may be secret. The kubelet expands variables. */
    private static List<String> differing(List<String> written, List<String> running) {
        return Stream.concat(written.stream(), running.stream())
                .filter(word -> word.startsWith("--") && written.contains(word) != running.contains(word))
                .map(word -> word.split("=", 2)[0])
                .filter(flag -> written.stream().noneMatch(word -> word.startsWith(flag + "=") && word.contains("$")))
                .distinct()
                .toList();
    }
}
