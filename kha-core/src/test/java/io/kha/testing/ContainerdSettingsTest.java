package io.kha.testing;

import static io.kha.testing.ImagesTest.MASTER;
import static io.kha.testing.ImagesTest.SMALL;
import static io.kha.testing.ImagesTest.WORKER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.ConfigFile;
import io.kha.ContainerdSettings;
import io.kha.InvalidClusterException;
import io.kha.Outcome;
import io.kha.Pool;
import io.kha.Secret;
import io.kha.internal.render.ContainerdConfig;
import io.kha.internal.render.TomlText;
import io.kha.transport.Op;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** kha's and the definition's settings in containerd's configuration, and its drop-ins. */
class ContainerdSettingsTest {
    private static final String CRI = "plugins.\"io.containerd.grpc.v1.cri\".";
    private static final String DROP_IN = "/etc/containerd/conf.d/own.toml";
    private static final String OWN = """
            version = 3
            root = '/var/lib/containerd'
            imports = [
              '/etc/other.toml']
            [plugins]
              [plugins.'io.containerd.cri.v1.images']
                image_pull_with_sync_fs = false
                [plugins.'io.containerd.cri.v1.images'.pinned_images]
                  sandbox = 'registry.k8s.io/pause:3.10'
            """;

    private static Cluster with(UnaryOperator<ContainerdSettings> change) {
        return SMALL.with(c -> c.system(s -> s.containerd(change)));
    }

    private static Cluster withDropIn(String text) {
        return SMALL.with(c -> c.system(s -> s.file(DROP_IN, ConfigFile.text(text))));
    }

    private static TomlText file(Lab lab, String host) {
        return new TomlText(lab.fleet.host(host).text(ContainerdConfig.PATH));
    }

    /** Applies a definition, and returns the steps of its plan on the worker. */
    private static List<String> change(Lab lab, Cluster wanted) {
        var next = new Lab(wanted, lab.fleet);
        var steps = next.plan().steps().stream()
                .filter(step -> step.host().equals(WORKER))
                .map(step -> step.id())
                .toList();
        next.apply().orThrow();
        next.isDone();
        return steps;
    }

    private static void refused(Lab lab, Cluster wanted, String words) {
        var errors = new Lab(wanted, lab.fleet).plan().errors();
        assertTrue(errors.toString().contains(words), errors::toString);
    }

    @Test
    void aNewHostFlushesItsPullsAndHasKubeadmsSandbox() {
        var file = file(Lab.built(SMALL), WORKER);
        assertEquals(Optional.of("true"), file.value(CRI + "image_pull_with_sync_fs"));
        assertEquals(Optional.of("\"registry.k8s.io/pause:3.10.1\""), file.value(CRI + "sandbox_image"));
        assertEquals(Optional.of("[\"/etc/containerd/conf.d/*.toml\"]"), file.value("imports"));
    }

    @Test
    void aNodeOfAnEarlierReleaseIsMendedWithoutARestart() {
        var lab = Lab.built(SMALL);
        var earlier = file(lab, WORKER).givenBack().text().replaceFirst(".*\n  sandbox_image.*\n", "");
        lab.fleet.host(WORKER).write(ContainerdConfig.PATH, earlier);
        assertEquals(List.of("runtime/settings"), change(lab, SMALL));
        assertEquals(Optional.of("true"), file(lab, WORKER).value(CRI + "image_pull_with_sync_fs"));
        assertEquals(Optional.empty(), file(lab, WORKER).value("imports"), "files that lay unread stay so");
        assertEquals(earlier, file(lab, WORKER).givenBack().text());
    }

    @Test
    void aFileWithoutAVersionGetsNoTableThatContainerdWouldRefuseOrMixUp() {
        var lab = Lab.built(SMALL);
        for (var own : List.of("imports = ['/etc/other.toml']\n", "[" + CRI + "cni]\n  bin_dir = '/opt/cni/bin'\n")) {
            lab.fleet.host(WORKER).write(ContainerdConfig.PATH, own);
            assertFalse(lab.plan().diff().contains("runtime/settings"));
            assertEquals(List.of(), lab.plan().errors());
            refused(lab, with(d -> d.defaultRuntime("runc")), "no `version`");
            refused(
                    lab,
                    SMALL.with(c -> c.images(i -> i.mirror("docker.io", "https://mirror.example.org"))),
                    "with mirrors in it");
            refused(
                    lab,
                    SMALL.with(c -> c.images(i -> i.login("r.example.org", "kha", Secret.of("the-password")))),
                    "with logins in it");
        }
        lab.fleet.host(WORKER).write(ContainerdConfig.PATH, "oom_score = -1\n");
        refused(lab, withDropIn("version = 2\n"), "in the drop-in's format");
    }

    @Test
    void theHostsOwnFileIsEditedByLines() {
        var wanted = withDropIn("version = 3\n")
                .with(c -> c.system(s -> s.containerd(d -> d.root("/data/containerd")))
                        .images(i -> i.mirror("registry.k8s.io", "https://mirror.example.org")));
        var lab = new Lab(wanted);
        for (var host : lab.fleet.hosts()) {
            host.write(ContainerdConfig.PATH, OWN);
            host.install("containerd", "*");
            host.start("containerd.service");
        }
        change(lab, wanted);
        var file = file(lab, WORKER);
        var images = "plugins.\"io.containerd.cri.v1.images\".";
        assertEquals(Optional.of("true"), file.value(images + "image_pull_with_sync_fs"));
        assertEquals(Optional.of("\"registry.k8s.io/pause:3.10.1\""), file.value(images + "pinned_images.sandbox"));
        assertEquals(Optional.of("\"/data/containerd\""), file.value("root"));
        assertEquals(Optional.of("[\"/etc/containerd/conf.d/*.toml\","), file.value("imports"));
        refused(lab, SMALL, "would lose them with the directory /var/lib/containerd");
    }

    @Test
    void aPoolGetsItsRuntimes_andLosesThemAgain() {
        var lab = Lab.built(SMALL);
        var logins = SMALL.with(c -> c.images(i -> i.login("r.example.org", "kha", Secret.of("the-password"))));
        change(lab, logins);
        var before = file(lab, WORKER);
        lab.fleet.host(WORKER).write("/usr/bin/nvidia-container-runtime", "a program");
        var runtimes = Map.of("nvidia", "/usr/bin/nvidia-container-runtime", "gvisor", "io.containerd.runsc.v1");
        var gpu = logins.with(c -> c.pools(Pool.named("gpu")
                .hosts("10.0.0.11")
                .system(s -> s.containerd(d -> d.runtimes(runtimes).defaultRuntime("nvidia")))));
        assertFalse(new Lab(gpu, lab.fleet).plan().diff().contains("a2hhOnRoZS1wYXNzd29yZA"));
        change(lab, gpu);
        var file = file(lab, WORKER);
        assertEquals(Optional.of("true"), file.value(CRI + "containerd.runtimes.nvidia.options.SystemdCgroup"));
        assertEquals(
                Optional.of("\"io.containerd.runsc.v1\""), file.value(CRI + "containerd.runtimes.gvisor.runtime_type"));
        assertEquals(Optional.of("\"nvidia\""), file.value(CRI + "containerd.default_runtime_name"));
        assertFalse(file(lab, MASTER).text().contains("nvidia"));

        change(lab, logins);
        assertEquals(before, file(lab, WORKER));
    }

    private static List<String> said(Lab lab, Cluster wanted, String words) {
        return new Lab(wanted, lab.fleet)
                .plan().problems().stream()
                        .filter(problem -> problem.what().contains(words))
                        .map(problem -> problem.severity() + " " + problem.where())
                        .toList();
    }

    @Test
    void aMissingProgramIsRefusedForTheDefaultRuntime_andNamedForAnother() {
        var lab = Lab.built(SMALL);
        lab.fleet.host(MASTER).write("/usr/bin/crun", "a program");
        var further = with(d -> d.runtimes(Map.of("crun", "/usr/bin/crun")));
        var usual = further.with(c -> c.system(s -> s.containerd(d -> d.defaultRuntime("crun"))));
        var words = "lacks its binary /usr/bin/crun";
        assertEquals(List.of("ERROR " + WORKER), said(lab, usual, words));
        assertEquals(List.of("WARNING " + WORKER), said(lab, further, words));
        assertEquals(
                List.of("WARNING " + WORKER), said(lab, usual.with(c -> c.system(s -> s.packages("crun"))), words));
        var sent = usual.with(c -> c.system(
                s -> s.file("/usr/bin/crun", ConfigFile.text("#!/bin/sh\n").mode("0755"))));
        assertEquals(List.of(), said(lab, sent, words));

        lab.fleet.host(MASTER).write("/usr/bin/containerd-shim-runsc-v1", "a program");
        var shim =
                with(d -> d.runtimes(Map.of("gvisor", "io.containerd.runsc.v1")).defaultRuntime("gvisor"));
        assertEquals(List.of("WARNING " + WORKER), said(lab, shim, "containerd-shim-runsc-v1"));
    }

    @Test
    void theLastRuntimeGoesWithAWarning_inEachNodesTurn() {
        var lab = Lab.built(SMALL);
        lab.fleet.hosts().forEach(host -> host.write("/usr/bin/crun", "a program"));
        var crun = with(d -> d.runtimes(Map.of("crun", "/usr/bin/crun")));
        change(lab, crun);
        assertEquals(List.of(), said(lab, crun, "the runtime"));
        assertEquals(List.of("WARNING " + MASTER, "WARNING " + WORKER), said(lab, SMALL, "loses the runtime"));
        assertTrue(lab.plan().problems().toString().contains("runtime crun, so pods of its RuntimeClass"));
        assertTrue(lab.plan().diff().contains("keep-containerd"));
        assertEquals(List.of("runtime/settings " + MASTER, "runtime/settings " + WORKER), found(lab, SMALL));
        assertEquals(List.of("runtime/settings-used"), change(lab, SMALL));
        assertEquals(List.of(), said(lab, SMALL, "the runtime"));
        assertEquals(List.of(), found(lab, SMALL));
    }

    @Test
    void verifyNamesNodesThatLackASetting() {
        assertEquals(
                List.of("runtime/settings " + MASTER, "runtime/settings " + WORKER),
                found(Lab.built(SMALL), with(d -> d.defaultRuntime("runc"))));
    }

    private static List<String> found(Lab lab, Cluster wanted) {
        try (var kha = lab.kha()) {
            return kha.verify(wanted).findings().stream()
                    .map(finding -> finding.check() + " " + finding.host())
                    .toList();
        }
    }

    @Test
    void theRemedyForAnotherFolderNamesAPoolOnlyIfThereIsOne() {
        var lab = Lab.built(SMALL);
        var moved = with(d -> d.root("/data/containerd"))
                .with(c -> c.pools(Pool.named("gpu").hosts("10.0.0.11")));
        assertEquals(
                List.of(MASTER + " false", WORKER + " true"),
                new Lab(moved, lab.fleet)
                        .plan().errors().stream()
                                .map(error ->
                                        error.where() + " " + error.remedy().contains("pool"))
                                .toList());
    }

    @Test
    void aFileThatIsNotImportedIsNamed() {
        var lab = Lab.built(SMALL);
        var path = "/etc/containerd/conf.d/own.conf";
        var wanted =
                withDropIn("version = 2\n").with(c -> c.system(s -> s.file(path, ConfigFile.text("version = 2\n"))));
        assertEquals(List.of("WARNING system.files." + path), said(lab, wanted, "imports only"));
    }

    @Test
    void aDropInThatComesChangesOrGoesRestartsContainerd() {
        var lab = Lab.built(SMALL);
        for (var wanted : List.of(withDropIn("version = 2\n"), withDropIn("version = 2\noom_score = -1\n"), SMALL)) {
            assertTrue(change(lab, wanted).contains("runtime/settings-used"));
        }
        assertFalse(lab.fleet.host(WORKER).file(DROP_IN).exists());
    }

    private static boolean restarts(Point point) {
        return point.op() instanceof Op.Exec exec && exec.argv().contains("restart-containerd");
    }

    @Test
    void whatContainerdRefusesOnOneNodeReachesNoOther() {
        var lab = Lab.built(SMALL);
        var before = file(lab, WORKER);
        var wanted = withDropIn("version = 2\n").with(c -> c.system(s -> s.containerd(d -> d.defaultRuntime("runc"))));
        var next = new Lab(wanted, lab.fleet);
        assertEquals(
                List.of("runtime/settings-used"),
                next.plan().steps().stream().map(step -> step.id()).distinct().toList());
        var diff = next.plan().diff();
        assertTrue(diff.matches("(?s).*keep-containerd.*own\\.toml.*restart-containerd.*"), diff);
        lab.fleet.failAt(ContainerdSettingsTest::restarts, Fault.exit(1, "refused"));
        assertTrue(next.apply() instanceof Outcome.Failed);
        assertFalse(lab.fleet.host(WORKER).file(DROP_IN).exists());
        assertEquals(before, file(lab, WORKER));
        change(lab, SMALL);
    }

    @Test
    void aNodeThatHasBootedWithRefusedFilesTakesThemBackBeforeContainerdIsNeeded() {
        var lab = new Lab(withDropIn("version = 2\n"), Lab.built(SMALL).fleet);
        lab.fleet.failAt(ContainerdSettingsTest::restarts, Fault.exit(137, "cut off"));
        assertTrue(lab.apply() instanceof Outcome.Failed);
        lab.fleet.host(MASTER).stop("containerd.service");
        var first = lab.plan().steps().getFirst();
        assertEquals("runtime/settings " + MASTER, first.id() + " " + first.host());
        assertTrue(first.ops().toString().contains("restart-containerd"), first.ops()::toString);
        lab.apply().orThrow();
        assertTrue(lab.plan().steps().isEmpty());
    }

    @Test
    void aNewHostsRunningContainerdGetsItsFirstFileWhereItCanBeTakenBack() {
        var lab = new Lab(withDropIn("version = 2\n"));
        lab.fleet.host(WORKER).install("containerd", "*");
        lab.fleet.host(WORKER).delete(ContainerdConfig.PATH);
        lab.fleet.host(WORKER).start("containerd.service");
        var ops = lab.plan().steps().stream()
                .filter(step -> step.host().equals(WORKER) && step.id().equals("runtime/settings"))
                .flatMap(step -> step.ops().stream())
                .map(op -> op.what())
                .toList()
                .toString();
        assertTrue(ops.matches(".*keep-containerd.*own.toml.*config.toml.*restart-containerd.*"), ops);
        assertFalse(change(lab, lab.cluster).contains("host/files"));
    }

    @ParameterizedTest
    @CsvSource({"BindsTo, true", "Requires, true", "Wants, false"})
    void aPlanNamesADockerThatRestartsWithContainerd(String dependency, boolean named) {
        var lab = Lab.built(SMALL);
        var host = lab.fleet.host(WORKER);
        host.write("/etc/systemd/system/docker.service.d/own.conf", "[Unit]\n" + dependency + "=containerd.service\n");
        host.install("docker.io", "*");
        host.start("docker.service");
        var words = "also restarts Docker";
        assertFalse(lab.plan().problems().toString().contains(words), "nothing restarts");
        for (var wanted : List.of(
                withDropIn("version = 2\n"),
                SMALL.with(c -> c.images(i -> i.mirror("docker.io", "https://mirror.example.org"))),
                SMALL.with(c -> c.images(i -> i.login("r.example.org", "kha", Secret.of("the-password")))))) {
            assertEquals(
                    named ? List.of(WORKER) : List.of(),
                    new Lab(wanted, lab.fleet)
                            .plan().problems().stream()
                                    .filter(problem -> problem.toString().contains(words))
                                    .map(problem -> problem.where())
                                    .toList());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"oom_score = -1\n", "[plugins.cri.registry]\n  config_path = \"/etc/containerd/certs.d\"\n"})
    void aFileWithoutAVersionGetsTheNamesOfContainerd1AndOf2(String own) {
        var lab = Lab.built(SMALL);
        lab.fleet
                .host(WORKER)
                .write(
                        ContainerdConfig.PATH,
                        own + "[plugins.cri.containerd.runtimes.runc.options]\n  SystemdCgroup = true\n");
        change(
                lab,
                with(d -> d.defaultRuntime("runc"))
                        .with(c -> c.images(i -> i.mirror("docker.io", "https://mirror.example.org")
                                .login("r.example.org", "kha", Secret.of("the-password")))));
        var file = file(lab, WORKER);
        for (var plugin : List.of("plugins.cri.", "plugins.\"io.containerd.cri.v1.images\".")) {
            assertEquals(Optional.of("\"/etc/containerd/certs.d\""), file.value(plugin + "registry.config_path"));
            assertTrue(file.value(plugin + "registry.configs.\"r.example.org\".auth.auth")
                    .isPresent());
            assertEquals(Optional.of("true"), file.value(plugin + "image_pull_with_sync_fs"));
            assertEquals(
                    Optional.of("\"runc\""),
                    file.value(plugin.replace("images", "runtime") + "containerd.default_runtime_name"));
        }
    }

    @Test
    void whatWouldBreakANodeIsRefused() {
        var lab = Lab.built(SMALL);
        refused(lab, with(d -> d.root("/data/containerd")), "would lose them with the directory /data/containerd");
        refused(lab, withDropIn("version = 2\nroot = '/data'\n"), "system.containerd.root");
        refused(lab, withDropIn("version = 3\n"), "has a later format");
        lab.fleet.host(WORKER).write("/usr/bin/containerd", "containerd 1.7.24");
        refused(lab, withDropIn("version = 2\n[" + CRI + "containerd]\n"), "containerd 1 would replace");
        lab.fleet.host(WORKER).write(ContainerdConfig.PATH, "version = 2\nplugins = {}\n");
        refused(lab, with(d -> d.defaultRuntime("runc")), "inline tables");
    }

    @ParameterizedTest
    @CsvSource({
        "data, a, /a, a, is not the path of a directory",
        "/da\"ta, a, /a, a, is not the path of a directory",
        "/data/, a, /a, a, ends in a slash",
        "/run/containerd, a, /a, a, cannot keep its data",
        "/data, runc, /a, runc, cannot be the name",
        "/data, a, crun, a, is neither the path",
        "/data, a, /a, b, is not among the runtimes"
    })
    void badSettingsAreNamed(String root, String name, String what, String usual, String words) {
        var thrown = assertThrows(
                InvalidClusterException.class,
                () -> with(d -> d.root(root).runtimes(Map.of(name, what)).defaultRuntime(usual)));
        assertTrue(thrown.getMessage().contains(words), thrown::getMessage);
    }
}
