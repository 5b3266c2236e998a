package io.kha.internal.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.*;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.kha.*;
import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Event;
import io.kha.Fix;
import io.kha.Leader;
import io.kha.Outcome;
import io.kha.internal.userfiles.ManifestSecrets;
import io.kha.step.Check;
import io.kha.step.Recipe;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Op;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.*;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.StringNode;

/** The secrets of a definition are masked in every run, whether or not the run has sent them. */
class DefinitionSecretsTest {
    private static final String KEY = base64("thirty-two bytes for secretbox!!");

    private static Cluster cluster(String password) {
        return Cluster.of(
                "prod",
                b -> b.kubernetes("1.36.2")
                        .masters("10.0.0.11")
                        .network(Cni.manifest("10.244.0.0/16", """
                        {apiVersion: v1, kind: Secret, metadata: {name: ca}, data: {ca.key: %s}}
                        """.formatted(base64("the network's key"))))
                        .programs(Programs.apt(p -> p.uri("https://packages.example.org/k8s")))
                        .images(i -> i.login("r.example.org", "robot", Secret.of("registry's token")))
                        .kubeadm(k -> k.encryptionKeys(Secret.of(KEY)))
                        .system(s -> s.repository(
                                        "corp.list", "deb https://me:mirror%21word@apt.example.org/ stable main")
                                .proxy(HttpProxy.at("http://proxy.example.org:3128")
                                        .user("kha")
                                        .password(Secret.of(password)))));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    @Test
    void aSecretBehindAMergeKey() {
        var secret = "{kind: Secret, stringData: {<<: {password: swordfish-and-chips}}, net: '{podSubnet}'}";
        var cluster = cluster("example-password").with(c -> c.network(Cni.manifest("10.244.0.0/16", secret)));

        assertFalse(Redactor.of(cluster).clean("refused: swordfish-and-chips").contains("swordfish"));
    }

    @Test
    void aManifestIsSearchedOnce_andItsSecretsStayWithItsClusters() {
        var manifest = "{kind: Secret, stringData: {token: %s}, net: '{podSubnet}'}\n";
        var texts = List.of(manifest.formatted("first-of-two"), manifest.formatted("second-of-two"));
        var clusters = texts.stream()
                .map(text -> cluster("example-password").with(c -> c.network(Cni.manifest("10.244.0.0/16", text))))
                .toList();

        for (int call = 0; call < 2; call++) {
            assertEquals(
                    List.of("****** second-of-two", "first-of-two ******"),
                    clusters.stream()
                            .map(it -> Redactor.of(it).clean("first-of-two second-of-two"))
                            .toList());
        }
        assertSame(ManifestSecrets.suspected(texts.getFirst()), ManifestSecrets.suspected(texts.getFirst()));
    }

    @Test
    void everyKindOfSecret() {
        var redactor = Redactor.of(cluster("example-password"));

        for (var secret : List.of(
                "example-password",
                base64("kha:example-password"),
                "registry's token",
                KEY,
                "mirror!word",
                "the network's key")) {
            assertEquals("said ****** here", redactor.clean("said " + secret + " here"));
        }
    }

    @Test
    void aPasswordInEverySpelling() {
        var random = new Random(42);
        var characters = "abcXYZ019 !\"$%&'()+/:<>?@\\~üß€";
        for (int i = 0; i < 200; i++) {
            var password = random.ints(12 + random.nextInt(20), 0, characters.length())
                    .mapToObj(at -> characters.substring(at, at + 1))
                    .collect(Collectors.joining("", "p", "w"));
            var redactor = new Redactor();
            redactor.learn(Secret.of(password));
            var json = new StringNode(password).toString();

            for (var spelling : List.of(
                    password,
                    URLEncoder.encode(password, UTF_8),
                    URLEncoder.encode(password, UTF_8).replace("+", "%20"),
                    HexFormat.of().withPrefix("%").formatHex(password.getBytes(UTF_8)),
                    json.substring(1, json.length() - 1).replace("<", "\\u003c"),
                    base64(password))) {
                assertEquals("a 50% \\n ****** b", redactor.clean("a 50% \\n " + spelling + " b"), spelling);
            }
            var around = redactor.clean(base64("x".repeat(i % 3) + password + "y"));
            assertTrue(around.matches(".{0,4}\\*{6}.{0,4}"), around);
        }
    }

    @Test
    void aShortPasswordOnlyAsAWord() {
        assertEquals(
                "wrong password \"******\" for the administrator in /etc/kubernetes/admin.conf: ******.",
                Redactor.of(cluster("admin"))
                        .clean("wrong password \"admin\" for the administrator in /etc/kubernetes/admin.conf: admin."));
    }

    @Test
    void aPasswordAtWhichAMessageWasCut() {
        assertEquals(
                "\"said ******...\"", Redactor.of(cluster("example-password")).clean("\"said example-pas...\""));
    }

    @Test
    void secretsThatNobodyToldOf() {
        var redactor = new Redactor();

        assertEquals("GET https://******@host/a@b", redactor.clean("GET https://me:p@ss@host/a@b"));
        assertEquals("--token abcdef.******", redactor.clean("--token abcdef.0123456789abcdef"));
        assertEquals(
                "-----BEGIN EC PRIVATE KEY-----\n******\n-----END EC PRIVATE KEY-----",
                redactor.clean("-----BEGIN EC PRIVATE KEY-----\nMHcC\nAQE=\n-----END EC PRIVATE KEY-----"));
        assertEquals("docker-pullable://nginx@sha256:12", redactor.clean("docker-pullable://nginx@sha256:12"));
    }

    @Test
    void notInAFailureOrAnEvent() {
        var cluster = cluster("example-password");
        var fleet = SimulatedFleet.of(cluster);
        fleet.failAt(point -> point.is(Op.Install.class), Fault.exit(100, "cannot use example-password or " + KEY));
        var events = new ArrayList<Event>();

        try (var kha = Kha.over(fleet, options -> options.recipe(Recipe.standard(null)))) {
            var failed = (Outcome.Failed) kha.apply(kha.plan(cluster), events::add);

            assertEquals(
                    "cannot use ****** or ******", failed.failure().output().strip());
            assertTrue(events.toString().contains("cannot use ****** or ******"), events::toString);
        }
    }

    @Test
    void notInAFinding() {
        var cluster = cluster("example-password");
        var quoting = mock(Check.class);
        when(quoting.id()).thenReturn("quoting");
        var finding =
                Diagnostic.finding(Diagnostic.Severity.ERROR, "quoting", "", "a log has example-password", "look");
        when(quoting.findings(any())).thenReturn(List.of(finding));

        try (var kha = Kha.over(SimulatedFleet.of(cluster), options -> options.check(quoting))) {
            var report = kha.verify(cluster).toString();

            assertTrue(report.contains("a log has ******"), report);
        }
    }

    @Test
    void anOrdinaryWordOnlyWhereItStandsAsAPassword() {
        var redactor = Redactor.of(cluster("kubernetes"));
        var sentence = "cannot reach the kubernetes API with /etc/kubernetes/admin.conf";
        assertEquals(sentence, redactor.clean(sentence));
        for (var form :
                List.of("--password %s -v", "{\"password\": \"%s\"}", "PROXY_PASS=%s x", "cannot use: %s", "%s")) {
            assertEquals(form.formatted("******"), redactor.clean(form.formatted("kubernetes")));
        }
        assertEquals("-U ****** or ******", redactor.clean("-U kha:kubernetes or " + base64("kha:kubernetes")));
        assertEquals("a ****** b", Redactor.of(cluster("swordfish")).clean("a swordfish b"));
    }

    @Test
    void notInAStatus() {
        var text = "it says example-password";
        var status = Statuses.of(cluster("example-password"), Instant.EPOCH, values -> {
            values.unknown(text).nobodyLeads(Leader.ETCD, text).leads(Leader.SCHEDULER, text, null);
            var host = values.host(text);
            host.os = text;
            host.kubelet = text;
            host.runtime = text;
            host.address = text;
            host.unreachable = Optional.of(text);
            values.member(text).version = text;
            values.member(text).alarms.add(text);
            values.unfinished("apply", List.of(text), text, text, List.of(Fix.of(text, List.of())));
        });
        var json = status.toJson();
        assertTrue(json.contains("it says ******") && !json.contains("example-password"), json);
    }
}
