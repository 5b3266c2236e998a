package io.kha.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.ContainerRuntime;
import io.kha.Definition;
import io.kha.Diagnostic;
import io.kha.Endpoint;
import io.kha.HttpProxy;
import io.kha.InvalidClusterException;
import io.kha.Outcome;
import io.kha.Programs;
import io.kha.Secret;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.simulation.host.HostParts;
import io.kha.transport.Op;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A proxy and logins of registries, with containerd and with Docker. */
class ProxyTest {
    private static final String CONFIGURATION = "/etc/containerd/config.toml";
    private static final String MASTER = "ip-10-0-0-1";

    /** The password, and the registry's login in base64. */
    private static final Pattern PASSWORD = Pattern.compile("sesame|bWU6c2VzYW1l");

    private static Cluster cluster(String version) {
        return Cluster.of(
                "prod",
                c -> c.kubernetes(version)
                        .masters("10.0.0.1", "10.0.0.2", "10.0.0.3")
                        .endpoint(Endpoint.vip("10.0.0.80"))
                        .network(Cni.bridge("10.244.0.0/16"))
                        .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    }

    private static Cluster behind(Cluster cluster, String password) {
        var proxy =
                HttpProxy.at("http://proxy.example.org:3128").user("corp\\me").password(Secret.of(password));
        return cluster.with(
                c -> c.system(s -> s.proxy(proxy)).images(i -> i.login("docker.io", "me", Secret.of(password))));
    }

    /** Applies a definition; returns the hosts whose runtimes were restarted. */
    private static List<String> become(Cluster cluster, SimulatedFleet fleet) {
        var lab = new Lab(cluster, fleet);
        fleet.forget();
        var plan = lab.plan();
        lab.apply().orThrow();
        lab.isDone();
        assertFalse(PASSWORD.matcher(plan.diff() + plan.toJson() + fleet.log()).find());
        return fleet.log().stream()
                .filter(done -> done.what().contains("restart " + Runtimes.unit(cluster.runtime()) + " if"))
                .map(Executed::host)
                .toList();
    }

    /** The modes of all files with a password. */
    private static Set<String> modes(SimulatedFleet fleet) {
        return fleet.hosts().stream()
                .flatMap(host -> Stream.of("/etc", "/var/lib")
                        .flatMap(folder -> host.below(folder).stream())
                        .filter(path -> PASSWORD.matcher(host.text(path)).find())
                        .map(path -> host.file(path).mode()))
                .collect(Collectors.toSet());
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"1.36.2", "1.20.2"})
    @TakesTurns
    void passwordsComeChangeAndGo(String version) {
        var small = cluster(version);
        var grown = small.with(
                c -> c.workers("10.0.0.11").images(i -> i.mirror("docker.io", "https://mirror.example.org")));
        var fleet = SimulatedFleet.of(grown);
        become(behind(small, "sesame"), fleet);
        assertEquals(List.of("ip-10-0-0-11"), become(behind(grown, "sesame"), fleet));
        assertEquals(Set.of("0600"), modes(fleet));

        var changed = behind(grown, "sesame'@ ü");
        fleet.failAt(
                point -> point.op() instanceof Op.Exec exec && exec.argv().contains(Runtimes.unit(small.runtime())),
                Fault.exit(1, "no"));
        assertInstanceOf(Outcome.Failed.class, new Lab(changed, fleet).apply());
        assertEquals(
                4, become(changed, fleet).size(), "the first host's failure stops the others, and is not forgotten");
        assertEquals(version.equals("1.20.2"), fleet.log().toString().contains("script drain"));
        assertEquals(
                "http://corp%5Cme:sesame%27%40%20%C3%BC@proxy.example.org:3128",
                HostParts.of(fleet.host(MASTER))
                        .units
                        .launches()
                        .get(Runtimes.unit(small.runtime()))
                        .environment()
                        .get("HTTPS_PROXY"));

        assertEquals(4, become(grown, fleet).size());
        assertEquals(Set.of(), modes(fleet));
    }

    @Test
    void loginsMoveFromDockerToContainerdAndGoWithAReset() {
        var lab = new Lab(behind(cluster("1.23.6").with(c -> c.masters("10.0.0.1")), "sesame"));
        lab.apply().orThrow();
        var moved = lab.cluster.with(c -> c.runtime(ContainerRuntime.containerd()));
        become(moved, lab.fleet);
        assertTrue(lab.fleet.host(MASTER).text(CONFIGURATION).contains("configs.\"registry-1.docker.io\".auth]"));
        assertFalse(lab.fleet.host(MASTER).file("/var/lib/kubelet/config.json").exists());
        try (var kha = lab.kha()) {
            kha.apply(kha.planReset(moved)).orThrow();
        }
        assertEquals(Set.of(), modes(lab.fleet));
    }

    @ParameterizedTest
    @CsvSource({"1.36.2, already has credentials for docker.io", "1.20.2, config.json was not written by kha"})
    void loginsOfOthersAreNotOverwritten(String version, String refusal) {
        var lab = new Lab(behind(cluster(version), "sesame"));
        lab.fleet.host(MASTER).write("/var/lib/kubelet/config.json", "{}");
        lab.fleet.host(MASTER).write(CONFIGURATION, "[plugins.cri.registry.configs.'registry-1.docker.io'.auth]\n");
        var errors = lab.plan().errors().toString();
        assertTrue(errors.contains(refusal), errors);
    }

    @Test
    void aDocumentRefersToThePasswords() {
        var cluster = behind(cluster("1.36.2"), "sesame ");
        var yaml = Definition.toYaml(cluster, where -> Map.of("secret", where));
        assertFalse(PASSWORD.matcher(yaml).find());
        assertEquals(cluster, Definition.parse(yaml, _ -> Secret.of("sesame \r\n")));
    }

    @Test
    void allMistakesAreToldWithoutThePassword() {
        var proxy =
                HttpProxy.at("http://me:sesame@proxy:3128").user("me:sesame").noProxy("*.org", "a'b");
        var refused = assertThrows(
                InvalidClusterException.class,
                () -> cluster("1.36.2")
                        .with(c -> c.system(s -> s.proxy(proxy))
                                .images(i -> i.login("me:sesame@registry", "", Secret.of("sesame\n")))));
        assertEquals(
                List.of(
                        "system.proxy.url",
                        "system.proxy.user",
                        "system.proxy.password",
                        "system.proxy.noProxy",
                        "system.proxy.noProxy",
                        "images.login",
                        "images.login.user",
                        "images.login.password"),
                refused.problems().stream().map(Diagnostic::where).toList());
        assertFalse(PASSWORD.matcher(refused.getMessage()).find());
    }
}
