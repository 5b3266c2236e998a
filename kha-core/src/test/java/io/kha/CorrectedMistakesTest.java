package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.fixtures.TakesTurns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Makes mistakes in a definition, and corrects them by the edits of their remedies alone. */
class CorrectedMistakesTest {
    private static final String SMALL = """
            name: prod
            kubernetes: 1.36.2
            masters: [10.0.0.11]
            endpoint: nodeProxy
            network: {flannel: 10.244.0.0/16}
            """;

    private static final String LARGE = """
            name: prod # as in the inventory
            kubernetes: 1.36.2
            masters: [10.0.0.11, 10.0.0.12, 10.0.0.13]
            workers:
              - {name: w1, address: 10.0.0.21}
              - name: w2
                address: 10.0.0.22
            mastersRunPods: true
            endpoint:
              vip: 10.0.0.10
              routerId: 61
            network:
              flannel: 10.244.0.0/16
              backend: host-gw
            serviceSubnet: 10.100.0.0/16
            etcd:
              stacked: true
              dataDir: /srv/etcd
            kubeadm:
              certSans: [api.example.org]
              timeout: 10m
              kubelet:
                maxPods: 50 # few
                serializeImagePulls: false
            pools:
              - name: gpu
                hosts: [10.0.0.23]
                taints: ["gpu=yes:NoSchedule"]
            pki: {leafValidity: 365d}
            system:
              modules: [dm_crypt]
              containerd: {root: /data/containerd}
            maintenance:
              drainTimeout: 20m
              snapshots: {every: 6h, keep: 4}
            """;

    private static List<Diagnostic> problems(String text) {
        try {
            return Definition.parse(text).warnings();
        } catch (KhaException e) {
            return e.diagnostics();
        }
    }

    private static Stream<Fix> edits(Diagnostic problem) {
        return problem.remedies().stream()
                .filter(fix -> fix.actions().stream().anyMatch(it -> it.kind().equals(Fix.Action.EDIT)));
    }

    /** Follows the first edit of the first problem, until none is left. */
    private static String corrected(String mistaken, int most) {
        var text = mistaken;
        for (int round = 0; round < most && !problems(text).isEmpty(); round++) {
            var all = problems(text);
            var fix = edits(all.getFirst()).findFirst();
            text = Definition.edit(text, fix.orElseThrow(() -> new AssertionError("no edit for " + all)));
        }
        assertEquals(List.of(), problems(text), text);
        return text;
    }

    /** A line of the small definition goes if the setting has its key. */
    private static String with(String settings) {
        var lines = settings.replace(" ## ", "\n");
        return SMALL.replaceAll("(?m)^" + lines.split(":", 2)[0] + ":.*\n", "") + lines + "\n";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            network: {flannel: 10.244.0.1/16}                            | network: {flannel: 10.244.0.0/16}
            network: {none: 10.244.0.1/16}                               | network: {none: 10.244.0.0/16}
            network: 10.244.0.0/16                                       | network: {flannel: 10.244.0.0/16}
            network: {flanel: 10.244.0.0/16}                             | network: {flannel: 10.244.0.0/16}
            serviceSubnet: 10.100.0.1/16                                 | serviceSubnet: 10.100.0.0/16
            workers: [10.0.0.11]                                         |
            workers: [10.0.0.21, 10.0.0.21]                              | workers: [10.0.0.21]
            workers: ["10.0.0.[21:23]", 10.0.0.11]                       | workers: ["10.0.0.[21:23]"]
            workers: 10.0.0.21                                           | workers: [10.0.0.21]
            addons: {keep: [a], install: [{name: a, chart: c, repository: "https://a.org", version: 1.0.0}]} ## downloads: {} | addons: {install: [{name: a, chart: c, repository: "https://a.org", version: 1.0.0}]} ## downloads: {}
            pools: [{name: masters, hosts: [10.0.0.11], labels: {a: b}}] | pools: [{name: masters, labels: {a: b}}]
            workers: no                                                  |
            workers: [10.0.0.21/24]                                      | workers: [10.0.0.21]
            workers: ["10.0.0.21:2222"]                                  | workers: [{address: 10.0.0.21, port: 2222}]
            workers: [10.0.0.21-23]                                      | workers: ["10.0.0.[21:23]"]
            workers: [{name: w1, address: 10.0.0.21, port: 22/tcp}]      | workers: [{name: w1, address: 10.0.0.21}]
            endpoint: nodeproxy                                          | endpoint: nodeProxy
            endpoint: {nodeProxy: true}                                  | endpoint: nodeProxy
            mastersRunPods: yes                                          | mastersRunPods: true
            runtime: containrd                                           | runtime: containerd
            colour: blue                                                 |
            kubeadm: {kubelet: {maxPods: "50"}}                          | kubeadm: {kubelet: {maxPods: 50}}
            kubeadm: {kubelet: {maxPod: 50}}                             | kubeadm: {kubelet: {maxPods: 50}}
            kubeadm: {kubelet: {failSwapOn: no}}                         | kubeadm: {kubelet: {failSwapOn: false}}
            kubeadm: {kubelet: {kubeReserved: {cpu: 1}}}                 | kubeadm: {kubelet: {kubeReserved: {cpu: "1"}}}
            kubeadm: {timeout: 10 minutes}                               | kubeadm: {timeout: 10m}
            kubeadm: {extraArgs: {scheduler: {bind-address: {address}}}} | kubeadm: {extraArgs: {scheduler: {bind-address: "{address}"}}}
            kubeadm: {extraArgs: {apiserver: [--v=2, --profiling=false]}} | kubeadm: {extraArgs: {apiserver: {v: 2, profiling: false}}}
            kubeadm: {extraArgs: {controllerManager: {--v: 2}}}          | kubeadm: {extraArgs: {controllerManager: {v: 2}}}
            kubeadm: {dnsDomain: k8s.example.org}                        | dnsDomain: k8s.example.org
            kubeadm.timeout: 10m                                         | kubeadm: {timeout: 10m}
            kubeadm: ## timeout: 10m                                     | kubeadm: {timeout: 10m}
            kubeadm: {certSans: [a.example.org]} ## timeout: 10m         | kubeadm: {certSans: [a.example.org], timeout: 10m}
            kubeadm: {bindPort: }                                        |
            etcd: stacked                                                | etcd: {stacked: true}
            etcd: {extraArgs: {data-dir: /srv/etcd}}                     |
            system: {sysctl: {vm.swappiness: false}}                     | system: {sysctl: {vm.swappiness: 0}}
            system: {containerd: {root: /data/}}                         | system: {containerd: {root: /data}}
            system: {packages: [kubelet, jq]}                            | system: {packages: [jq]}
            system: {proxy: {url: "proxy.example.org:3128"}}             | system: {proxy: {url: "http://proxy.example.org:3128"}}
            images: {mirror: {docker.io: mirror.example.org}}            | images: {mirror: {docker.io: "https://mirror.example.org"}}
            images: {mirror: {quay.io: ["https://a.org", b.org]}}        | images: {mirror: {quay.io: ["https://a.org", "https://b.org"]}}
            pools: [{name: a, hosts: [10.0.0.21, 10.0.0.22]}] ## leaving: [10.0.0.22] | pools: [{name: a, hosts: [10.0.0.21]}] ## leaving: [10.0.0.22]
            pools: [{name: a, hosts: [10.0.0.21, 10.0.0.22], kubeletArgs: {v: 2, node-ip: 10.0.0.21}}] | pools: [{name: a, hosts: [10.0.0.21, 10.0.0.22], kubeletArgs: {v: 2}}]
            pools: [{name: a, hosts: [10.0.0.21, 10.0.0.22], kubelet: {providerID: b}}] | pools: [{name: a, hosts: [10.0.0.21, 10.0.0.22]}]
            downloads: {mirror: mirror.example.org}                      | downloads: {mirror: "https://mirror.example.org"}
            pools: [{name: masters, taints: [{key: a, effect: NoSchedule}]}] ## workers: [10.0.0.21] | pools: [{name: masters, taints: ["a:NoSchedule"]}] ## workers: [10.0.0.21]
            """)
    void theEditGivesWhatWasMeant(String mistake, String meant) {
        assertEquals(
                Definition.parse(meant == null ? SMALL : with(meant)), Definition.parse(corrected(with(mistake), 1)));
    }

    /** Each key, with two letters swapped. The same text comes back, with its comments. */
    @Test
    void everyMisspelledKeyIsRenamed() {
        var keys = Pattern.compile("(?<![\\w=])[a-zA-Z]{4,}(?=:[ \n])")
                .matcher(LARGE)
                .results()
                .toList();
        assertTrue(keys.size() > 30);
        for (var key : keys) {
            assertEquals(LARGE, corrected(misspelled(LARGE, key.start() + 1), 1), key.group());
        }
    }

    private static String misspelled(String text, int at) {
        return text.substring(0, at) + text.charAt(at + 1) + text.charAt(at) + text.substring(at + 2);
    }

    @Test
    @TakesTurns
    void severalMistakesAreCorrectedOneByOne() {
        var mistakes = new ArrayList<>(List.of(
                "mastersRunPods: true|mastersRunPods: yes",
                "routerId: 61|routerId: 061",
                "10.244.0.0|10.244.3.0",
                "10.100.0.0|10.100.0.9",
                "dataDir|datadir",
                "[api.example.org]|api.example.org",
                "10m|10 min",
                "maxPods: 50|maxPods: \"50\"",
                "Pulls: false|Pulls: off",
                "365d|1 year",
                "[dm_crypt]|dm_crypt",
                "/data/containerd|/data/containerd/",
                "drainTimeout|drain_timeout",
                "6h|6 hours",
                "keep: 4|keep: 4.0"));
        long seed = Long.getLong("kha.seed", 1);
        var random = new Random(seed);
        for (int round = 0; round < 25; round++) {
            Collections.shuffle(mistakes, random);
            var text = LARGE;
            for (var mistake : mistakes.subList(0, 4)) {
                text = text.replace(mistake.split("\\|", 2)[0], mistake.split("\\|", 2)[1]);
            }
            assertEquals(LARGE, corrected(text, 4), "seed " + seed + ": " + mistakes.subList(0, 4));
        }
    }

    @Test
    void onlyTheFieldsThatAnOldKubeProxyLacksAreRemoved() {
        var old = "kubernetes: 1.8.15 ## kubeadm: {kubeProxy: {%sconntrack: {%smin: 9}}}";
        var text = with(old.formatted("colour: blue, ", "shade: dark, "));
        var problem = problems(text).stream()
                .filter(it -> it.where().equals("kubeadm.kubeProxy"))
                .findFirst()
                .orElseThrow();
        assertEquals(
                with(old.formatted("", "")),
                Definition.edit(text, edits(problem).findFirst().orElseThrow()));
    }

    @Test
    void noEditDropsTheSshSettingsOfAHost() {
        var problems = problems(with("workers: [{address: 10.0.0.21/24, ssh: {user: ops}}]"));
        assertEquals("write 10.0.0.21", problems.getFirst().remedy());
        assertEquals(List.of(), edits(problems.getFirst()).toList());
    }

    @Test
    void aKeyIsNotRenamedToOneThatIsThere() {
        var text = with("kubeadm: {extraArgs: {apiserver: {--v: 2, v: 3}}}");
        var fix = edits(problems(text).getFirst()).findFirst().orElseThrow();
        assertEquals(
                ErrorCode.UNSUPPORTED,
                assertThrows(KhaException.class, () -> Definition.edit(text, fix))
                        .code());
    }

    @Test
    void movingAKeyLosesNoComment() {
        var text = """
                kubeadm:
                  timeout: 10m
                extraArgs: # why
                  # first
                  apiserver:
                    a: "b # c" # last
                """;
        assertEquals(SMALL + """
                kubeadm:
                  timeout: 10m
                  extraArgs:
                    apiserver:
                      a: "b # c"
                # why
                # last
                # first
                """, corrected(SMALL + text, 1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kubeadm: {extraArgs: {apiserver: [--v=2, --oidc-client-secret=hunter2]}}",
                "kubeadm: {extraArgs: {apiserver: [--token=hunter2]}}",
                "addons: {install: [{name: a, chart: c, repository: 'https://a.org', version: 1.0.0, secretValue: [a=hunter2, b=hunter2]}]}"
            })
    void aListOfEntriesIsNotRepeatedWithItsSecrets(String mistake) {
        var json = problems(with(mistake)).getFirst().toJson();
        assertTrue(json.contains("write each entry as"), json);
        assertFalse(json.contains("hunter2"), json);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kubeadm: {encryptionKeys: hunter2hunter2hunter2hunter2hunter2hunter2A=}",
                "addons: {install: [{name: a, chart: c, repository: 'https://a.org', version: 1.0.0, secretValue: a=hunter2}]}"
            })
    void aSecretInPlaceOfAListOrAMappingIsNotRepeated(String mistake) {
        var json = problems(with(mistake)).getFirst().toJson();
        assertTrue(json.contains("the value is not a "), json);
        assertFalse(json.contains("hunter2"), json);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            addons: {keep: [db], purge: [db]}                                   | remove its name from keep
            kubernetes: 1.14.10 ## pools: [{name: a, hosts: [10.0.0.21]}]       | remove the setting, and use kubectl label
            pools: [{name: masters, hosts: [10.0.0.21]}]                        | remove the hosts
            pools: [{name: a, hosts: [{name: w, address: 10.0.0.21}]}] ## leaving: [{name: w, address: 10.0.0.22}] | remove the host from its pool
            kubernetes: 1.14.10 ## kubeadm: {encryptSecrets: true}              | remove the setting
            kubernetes: 1.24.17 ## hardening: cis                               | remove hardening
            hardening: cis ## etcd: {clientPort: 379}                           | remove hardening
            hardening: cis ## kubeadm: {extraArgs: {apiserver: {admission-control-config-file: /a}}} | remove the flag
            endpoint: {vip: 10.0.0.10}                                          | remove the endpoint
            kubeadm: {kubelet: {fieldOfALaterRelease: true}}                    | correct or remove the field
            ourBigOnes: [10.0.0.21]                                             | remove the key
            workers: [{address: 10.0.0.21, user: ops}]                          | use ssh.user
            pools: [{name: a, hosts: [10.0.0.21], mastersRunPods: true}]        | move mastersRunPods to the top level
            """)
    void whatCouldDropHostsOrAProtectionIsLeftToAPerson(String mistake, String remedy) {
        var all = problems(with(mistake));
        var problem = all.stream()
                .filter(it -> it.remedy().contains(remedy))
                .findFirst()
                .orElseThrow(() -> new AssertionError(all));
        assertEquals(List.of(), edits(problem).toList());
    }

    /** The cluster's list lacks an item that cannot be read, so its later indexes are not those of the text. */
    @Test
    void anUnreadableItemDoesNotShiftAnEditToAnotherHost() {
        var problems = problems(with("workers: [{name: x}, 10.0.0.21, 10.0.0.11]"));
        assertEquals(
                List.of(),
                problems.stream().filter(it -> it.where().equals("workers[1]")).toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "images: {login: {a.org: 'ops:hunter2'}}",
                "images: {login: [a.org=ops:hunter2]}",
                "images: {mirror: {a.org: 'ops:hunter2@b.org'}}",
                "system: {proxy: 'http://ops:hunter2@a.org:3128'}",
                "downloads: {mirror: 'https://a.org/?token=hunter2'}",
                "kubeadm: {certSans: 'https://ops:hunter2@a.org'}",
                "kubeadm: {extraArgs: {apiserver: '--v=2 --oidc-client-secret=hunter2'}}",
                "addons: {install: [{name: a, chart: c, repository: 'https://a.org', version: 1.0.0, values: [auth.password=hunter2]}]}"
            })
    void noDiagnosticHasAMisplacedSecret(String mistake) {
        var json = problems(with(mistake)).getFirst().toJson();
        assertFalse(json.contains("hunter2"), json);
    }

    @Test
    void jsonStaysJson() {
        var json = Definition.toJson(Definition.parse(LARGE));
        assertEquals(json, corrected(json.replace("dataDir", "datadir").replace("10m", "10 min"), 2));
    }

    @Test
    void aMistakeInABaseIsCorrectedThere(@TempDir Path directory) throws IOException {
        var base = Files.writeString(directory.resolve("base.yaml"), "kubeadm: {timeuot: 10m}\n");
        var file = Files.writeString(directory.resolve("prod.yaml"), "extends: base.yaml\n" + SMALL);
        var problem = assertThrows(InvalidClusterException.class, () -> Definition.read(file))
                .diagnostics()
                .getFirst();
        var fix = edits(problem).findFirst().orElseThrow();
        assertThrows(InvalidClusterException.class, () -> Definition.write(file, fix));
        Definition.write(Path.of(problem.source().orElseThrow()), fix);
        assertEquals("kubeadm: {timeout: 10m}\n", Files.readString(base));
    }

    @Test
    void anEditThatCorrectsNothingIsRefused() {
        var action =
                Fix.Action.of(Fix.Action.EDIT, "set", List.of(), Map.of("path", "mastersRunPods", "value", "maybe"));
        var refusal = assertThrows(
                KhaException.class, () -> Definition.edit(with("mastersRunPods: yes"), Fix.of("", List.of(action))));
        assertEquals(ErrorCode.UNSUPPORTED, refusal.code());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kubeadm: {timeout: 10}",
                "endpoint: 10.0.0.10:6443",
                "network: canal",
                "workers: 'ops:hunter2@10.0.0.21'"
            })
    void aChoiceOrASecretIsNoValue(String mistake) {
        var actions = problems(with(mistake)).stream()
                .flatMap(CorrectedMistakesTest::edits)
                .flatMap(fix -> fix.actions().stream());
        assertEquals(
                List.of(List.of("path")),
                actions.map(it -> List.copyOf(it.arguments().keySet())).toList());
    }
}
