package io.kha.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Etcd;
import io.kha.Fix;
import io.kha.InvalidClusterException;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.releases.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The newest release of Kubernetes that kha knows, and those after it. */
class NewestReleasesTest {
    private static final String NEWEST = "1." + Release.NEWEST + ".0";
    private static final String NEXT = "1." + (Release.NEWEST + 1) + ".0";
    private static final String ETCD = "/etc/kubernetes/manifests/etcd.yaml";

    private static Cluster at(String version) {
        return new Lab()
                .cluster.with(c -> c.kubernetes(version).masters("10.0.0.1").etcd(Etcd.stacked()));
    }

    private static void says(String words, Object said) {
        assertTrue(said.toString().contains(words), said::toString);
    }

    /** kubernetes#144484 has postponed the end of both. */
    @Test
    @TakesTurns
    void kubernetes138TakesContainerd1AndTheCgroupDriver() {
        var lab = onDebian13(at("1.37.3").with(c -> c.kubeadm(k -> k.kubelet(Map.of("cgroupDriver", "systemd")))));
        lab.apply().orThrow();

        var upgraded = new Lab(lab.cluster.with(c -> c.kubernetes("1.38.0")), lab.fleet);
        assertEquals(List.of(), upgraded.plan().errors());
        assertEquals(lab.cluster.warnings(), upgraded.cluster.warnings());
        upgraded.apply().orThrow();
        upgraded.isDone();
        var worker = lab.fleet.host(lab.cluster.workers().getFirst().name());
        says("1.7.", worker.installed("containerd"));
        says("cgroupDriver", worker.text("/var/lib/kubelet/config.yaml"));
    }

    /** What a plan does and says, without the version. */
    private static List<String> told(Lab lab) {
        var plan = lab.plan();
        var steps = plan.steps().stream()
                .flatMap(step -> step.ops().stream().map(op -> step.id() + " " + step.host() + " " + op.what()));
        return Stream.concat(steps, plan.problems().stream().map(Diagnostic::toString))
                .map(line -> line.replace("1." + lab.cluster.kubernetes().minor() + ".0", "VERSION"))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static Lab onDebian13(Cluster cluster) {
        var lab = new Lab(cluster);
        lab.fleet.hosts().forEach(host -> host.portrait("debian-13-cloud"));
        var program = "/usr/bin/containerd";
        lab.fleet.repository("containerd", "1.7.24-1", List.of(program), "containerd.service", program);
        return lab;
    }

    private static void advisesNoSetting(Diagnostic problem) {
        assertTrue(
                problem.remedies().stream()
                        .flatMap(fix -> fix.actions().stream())
                        .noneMatch(action -> action.kind().equals(Fix.Action.EDIT)),
                problem::toString);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 10})
    void aLaterReleaseGetsTheSamePlanAndOneWarning(int later) {
        var cluster = at(NEWEST).with(c -> c.kubeadm(k -> k.kubelet(Map.of("cgroupDriver", "systemd"))));
        var next = cluster.with(c -> c.kubernetes("1." + (Release.NEWEST + later) + ".0"));
        var warning = next.warnings().stream()
                .filter(it -> it.where().equals("kubernetes"))
                .findFirst()
                .orElseThrow();
        advisesNoSetting(warning);
        var told = told(onDebian13(next));
        assertTrue(told.removeIf(line -> line.contains("the newest version that this kha knows")));
        assertEquals(told(onDebian13(cluster)), told);
    }

    @Test
    void noRuleBeginsAfterTheNewestRelease() throws IOException {
        var rule = Pattern.compile("(?:since\\(|atLeast\\(1, |minor(?:\\(\\))? [<>=]=? )(\\d+)");
        try (var files = java.nio.file.Files.walk(Path.of("src/main/java"))) {
            for (var file : files.filter(it -> it.toString().endsWith(".java")).toList()) {
                rule.matcher(java.nio.file.Files.readString(file))
                        .results()
                        .forEach(found -> assertTrue(
                                Integer.parseInt(found.group(1)) <= Release.NEWEST, file + ": " + found.group()));
            }
        }
    }

    @Test
    void whatKhasListsLackIsLeftToALaterRelease() {
        Consumer<Cluster.Builder> newer = c -> c.kubeadm(k -> k.kubelet(Map.of("maxPod", 1))
                .schedulerConfig("{apiVersion: kubescheduler.config.k8s.io/v2, kind: KubeSchedulerConfiguration}")
                .authenticationConfig(
                        "{apiVersion: apiserver.config.k8s.io/v1, kind: AuthenticationConfiguration, x509: []}"));
        var refused =
                assertThrows(InvalidClusterException.class, () -> at(NEWEST).with(newer));
        List.of("does not read the apiVersion", "knows no field").forEach(words -> says(words, refused));

        var warnings = at(NEXT).with(newer).warnings().stream()
                .filter(it -> it.what().startsWith("kha cannot tell"))
                .toList();
        assertEquals(3, warnings.size(), warnings::toString);
        warnings.forEach(NewestReleasesTest::advisesNoSetting);
    }

    @Test
    void theFieldForCgroups1IsAdvisedOnlyWhereItIsKnownToExist() {
        for (var version : List.of(NEWEST, NEXT)) {
            var lab = new Lab(at(version));
            lab.fleet.hosts().forEach(host -> host.write("/sys/fs/cgroup/memory", ""));
            var errors = lab.plan().errors();
            says("uses cgroup v1", errors);
            assertEquals(version.equals(NEWEST), errors.toString().contains("failCgroupV1"), errors::toString);
        }
    }

    @Test
    @TakesTurns
    void aLaterKubeadmMayBringANewerEtcd() {
        var built = Lab.built(at(NEWEST));
        var lab = new Lab(at(NEXT), built.fleet);
        lab.apply().orThrow();
        lab.isDone();

        var master = lab.fleet.host(lab.cluster.masters().getFirst().name());
        var manifest = master.text(ETCD) + "      image: registry.k8s.io/etcd:";
        var patched = new Lab(
                lab.cluster.with(
                        c -> c.kubeadm(k -> k.patches(Map.of("etcd.yaml", "metadata: {annotations: {a: b}}")))),
                lab.fleet);
        master.write(ETCD, manifest + "3.20.0-0\n");
        assertEquals(List.of(), patched.plan().errors());
        master.write(ETCD, manifest + "3.6.8-0\n");
        says("the member has another minor version", patched.plan().errors());
    }
}
