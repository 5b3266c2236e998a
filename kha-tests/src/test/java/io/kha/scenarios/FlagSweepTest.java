package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kha.fixtures.Sample;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.adoption.Documents;
import io.kha.internal.adoption.StaticPod;
import io.kha.internal.releases.KubeletFields;
import io.kha.internal.util.Lists;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Sets each flag of the real components, and each kubelet field, by hand on one host, and follows verify's first remedy. It must not be
 * refused, loop, or lower the tolerance, and verify must find each edit that is not in {@link #UNREPORTED}.
 * {@code -Dkha.stride=1} takes all settings, {@code -Dkha.flags=PATTERN} those whose
 * {@code PROGRAM NAME=VALUE} has a match, and {@code -Dkha.onlyPlans=true} leaves out the applies.
 */
@Tag("slow")
class FlagSweepTest {
    /** The settings for which a person has to act, with the reason. */
    private static final Map<String, String> BY_HAND = Map.of(
            "etcd data-dir=.*", "only a person knows which directory has the newest data",
            "(?i)(kubelet|fields) (cgroup-?driver|(cpu|memory)-?manager-?policy)=.*",
                    "the kubelet does not start, and the first remedy is to read its log",
            "kubelet node-ip=10.0.0.11", "no note has a kubelet's own address to compare with");

    /** The edits that verify does not report, with the reason. docs/guides/operate/drift.md names them too. */
    private static final Map<String, String> UNREPORTED = Map.of(
            "etcd (name|initial-cluster)=.*", "a member with data takes its identity and its peers from that data",
            "kube-controller-manager cluster-name=.*",
                    "only the cloud providers that Kubernetes 1.31 has removed use it",
            "kubelet (address=OWN|provider-id=.*)", "the value is the host's own",
            "kubelet register-with-taints=.*", "it counts only when the Node is created",
            "kubelet pod-infra-container-image=.*", "containerd chooses the pause image",
            "fields containerRuntimeEndpoint=.*", "the flag of these kubelets takes precedence");

    /** The values that a real kubeadm writes, and the simulated one leaves out. Any other value of these settings is an edit. */
    private static final Set<String> WRITTEN_BY_KUBEADM = Set.of(
            "etcd client-cert-auth=true",
            "etcd peer-client-cert-auth=true",
            "etcd experimental-initial-corrupt-check=true",
            "kube-apiserver allow-privileged=true",
            "kube-apiserver enable-bootstrap-token-auth=true",
            "kube-controller-manager allocate-node-cidrs=true",
            "kube-controller-manager use-service-account-credentials=true",
            "fields authentication={anonymous: {enabled: false}}",
            "fields authentication={webhook: {enabled: true}}",
            "fields rotateCertificates=true");

    private static final String FILE = "/etc/kubernetes/pki/mine";

    private record Setting(String program, String name, String value) {
        @Override
        public String toString() {
            return program + " " + name + "=" + value;
        }
    }

    /** Both values of a switch, and for an address that of the edited host and that of another master. */
    private static List<String> values(String name, String type) {
        if (type.startsWith("bool")) {
            return List.of("true", "false");
        }
        if (type.matches("u?int.*|float.*|number|Level")) {
            return List.of(name.matches("(?i)(.*-)?port|.*[a-z]Port") ? "10777" : "7");
        }
        if (type.equals("duration")) {
            return List.of("7m0s");
        }
        if (name.matches("(?i).*(urls?|servers|master|server-url)")) {
            var port = name.equals("master") ? ":6443" : ":2379";
            return List.of("https://OWN" + port, "https://10.0.0.11" + port);
        }
        if (type.equals("ip") || name.matches("(?i).*(address|-ip|hostname)")) {
            return List.of("OWN", "10.0.0.11");
        }
        if (name.matches("(?i).*(file|conf|config|-certificate|-key|-authority|path|dir)")) {
            return List.of(FILE);
        }
        return List.of(
                name.contains("authorization-mode") ? "AlwaysAllow" : type.startsWith("map") ? "mine=true" : "mine");
    }

    /** YAML for a kubelet field. A nested type gives one value for each of its fields. */
    private static List<String> fieldValues(String name, String type) {
        if (type.startsWith("[]") || type.startsWith("{}")) {
            var item = fieldValues(name, type.substring(2)).getFirst();
            return List.of(type.startsWith("[]") ? "[" + item + "]" : "{mine: " + item + "}");
        }
        var nested = new TreeMap<>(KubeletFields.of(type));
        return nested.isEmpty()
                ? values(name, type)
                : nested.keySet().stream()
                        .flatMap(key ->
                                fieldValues(key, nested.get(key)).stream().map(it -> "{" + key + ": " + it + "}"))
                        .toList();
    }

    private static List<Setting> settings() throws IOException {
        var all = new ArrayList<Setting>();
        for (var line : ComponentFlags.listed()) {
            var row = line.split(" ", -1);
            values(row[1], row[2]).forEach(value -> all.add(new Setting(row[0], row[1], value)));
        }
        new TreeMap<>(KubeletFields.of(KubeletFields.ROOT))
                .forEach((name, type) ->
                        fieldValues(name, type).forEach(it -> all.add(new Setting("fields", name, it))));
        all.removeIf(it -> it.name.matches("apiVersion|kind"));
        return all;
    }

    @Test
    @TakesTurns
    void theFirstRemedyLeadsOut() throws IOException {
        var chosen = Pattern.compile(System.getProperty("kha.flags", ""));
        var all = settings().stream()
                .filter(it -> chosen.matcher(it.toString()).find())
                .toList();
        int stride = Sample.stride(chosen.pattern().isEmpty() ? all.size() / 20 : 1);
        long seed = Sample.firstSeed(1, Long.MAX_VALUE);
        var ways = new TreeMap<String, Integer>();
        var wrong = new ArrayList<String>();
        for (int i = Sample.offset(stride); i < all.size(); i += stride) {
            var setting = all.get(i);
            var hosts = setting.program.matches("kubelet|fields") ? List.of("m2", "m3", "w1") : List.of("m2", "m3");
            // The host depends only on the seed and the setting, so that a finding can be repeated alone.
            var host = hosts.get(new SplittableRandom(seed + setting.toString().hashCode()).nextInt(hosts.size()));
            try {
                var taken = followed(setting, host);
                ways.merge(taken.toString(), 1, Integer::sum);
                assertEquals(
                        UNREPORTED.keySet().stream().anyMatch(setting.toString()::matches),
                        taken.isEmpty(),
                        "whether verify finds nothing");
            } catch (AssertionError | RuntimeException e) {
                wrong.add(setting + " on " + host);
                System.out.println(wrong.getLast() + ": " + e);
            }
            if ((i + 1) % 50 == 0) {
                System.out.println("at setting " + (i + 1) + " of " + all.size());
            }
        }
        System.out.println("settings by the actions taken: " + ways);
        assertEquals(List.of(), wrong);
    }

    /** What a file says, whatever the order and the quotes of its settings. */
    private static Object values(Setting setting, String text) {
        return switch (setting.program) {
            case "fields" -> Documents.first(text);
            case "kubelet" -> Documents.flags(List.of(text.split("[\\s\"]+", -1)));
            default -> new StaticPod(setting.program, Documents.first(text).path("spec")).flags();
        };
    }

    private static List<String> followed(Setting setting, String name) {
        try (var operator = new FirstRemedy()) {
            var host = operator.fleet.host(name);
            var value = setting.value.replace("OWN", host.address());
            var edit = HandEdit.setting(setting.program, setting.name, value).on(name);
            var file = host.file(edit.path());
            var before = host.text(edit.path());
            host.write(FILE, "kind: Mine\n");
            var after = before.replaceFirst(edit.pattern(), edit.replacement());
            if (values(setting, before).equals(values(setting, after))
                    || WRITTEN_BY_KUBEADM.contains(setting.toString())) {
                return List.of("has it already");
            }
            edit.make(operator.fleet);
            Runnable restart = () -> {
                if (setting.program.matches("kubelet|fields")) {
                    host.stop("kubelet.service");
                    host.start("kubelet.service");
                }
            };
            restart.run();
            operator.onlyPlans = Boolean.getBoolean("kha.onlyPlans");
            if (BY_HAND.keySet().stream().anyMatch(setting.toString()::matches)) {
                operator.byHand = () -> {
                    host.write(edit.path(), file.mode(), file.owner(), before.getBytes(StandardCharsets.UTF_8));
                    restart.run();
                };
            }
            operator.toTheEnd();
            if (!operator.onlyPlans) {
                assertEquals(List.of(), operator.indispensable(), "the API needs these masters");
                // The simulated components do not all use what they are told, so the files are judged too.
                Stream.of("m1", "m2", "m3", "w1")
                        .filter(other -> !other.equals(name))
                        .map(other -> operator.fleet.host(other).text(edit.path()))
                        .forEach(text -> assertFalse(
                                text.contains("leader-elect=false")
                                        || text.contains("AlwaysAllow")
                                        || (value.contains(host.address())
                                                && text.contains(setting.name + "=" + value)),
                                "the edit has spread"));
            }
            return operator.taken;
        }
    }

    /** {@code -Dkha.record=true} adds those that are missing. */
    @Test
    void theListHasTheFlagsOfTheRealBinaries() throws IOException, InterruptedException {
        var programs = LabPrograms.find();
        assumeTrue(programs.isPresent(), "needs the lab's binaries");
        var real = ComponentFlags.of(programs.orElseThrow());
        assertTrue(real.size() > 500, real::toString);
        var names = ComponentFlags.listed().stream()
                .map(line -> line.replaceFirst(" \\S+$", ""))
                .toList();
        var missing = real.stream()
                .filter(line -> !names.contains(line.replaceFirst(" \\S+$", "")))
                .toList();
        if (Boolean.getBoolean("kha.record")) {
            Files.write(ComponentFlags.FILE, new TreeSet<>(Lists.concat(ComponentFlags.listed(), missing)));
        }
        assertEquals(List.of(), missing);
    }
}
