package io.kha;

import static org.junit.jupiter.api.Assertions.*;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A remedy has what the author meant, or describes a form. It never has another value, which the author would copy. */
class RemediesTest {
    private static final String ONE = """
            name: one
            kubernetes: 1.36.2
            programs: present
            masters: [10.0.0.1]
            network: {bridge: 10.244.0.0/16}
            """;

    private static String with(String line) {
        return ONE.replaceAll("(?m)^" + line.substring(0, line.indexOf(':') + 1) + ".*\n", "") + line + "\n";
    }

    private static List<Diagnostic> problems(String text) {
        return assertThrows(InvalidClusterException.class, () -> Definition.parse(text))
                .problems();
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
            system: {firewallOff: no}                     => write firewallOff: false
            system: {selinuxPermissive: Off}              => write selinuxPermissive: false
            system: {update: yes}                         => write update: true
            system: {firewallOff: disabled}               => remove the key to get the default, or write true or false
            system: {firewallOff: }                       => write true or false, or remove the key
            name:                                         => write one, for example name: prod
            system: {firewallOn: true}                    => remove the key. The known keys are packages, debianPackages, rhelPackages, services, modules, sysctl, ports, containerd, repositories, files, hosts, update, selinuxPermissive, firewallOff, proxy
            system: {package: [jq]}                       => write packages
            system: {package: [jq], packages: [git]}      => merge it into packages, which is there already
            system: {sysctl: {vm.laptop_mode: true}}      => write vm.laptop_mode: 1
            system: {sysctl: {vm.laptop_mode: false}}     => write vm.laptop_mode: 0
            network: {flannel: 10.244.0.0/16, mtu: 1400}  => remove the key: mtu applies only to network.bridge
            system: {proxy: false}                        => remove the key if you do not want this setting
            system: {proxy: proxy.corp:8080}              => write http://proxy.corp:8080
            system: {proxy: "http://proxy.corp"}          => write http://proxy.corp:PORT with the proxy's port
            binaries: false                               => remove the key if you do not want this setting
            etcd: {stacked: n}                            => write stacked: false
            etcd: stacked                                 => write etcd: {stacked: true}
            etcd: unit                                    => write etcd: {mode: unit}
            etcd: {extraArgs: [--snapshot-count=9]}       => write each entry as snapshot-count: "9" on a line of its own, without a - in front
            kubernetes: 1.30                              => give all three parts, for example 1.30.14
            runtime: cri-o                                => write containerd or docker
            network: calico                               => write network: {calico: ..., podSubnet: ...}
            network: canal                                => write network: {manifest: canal.yaml, podSubnet: ...}
            network: bridge                               => write network: {bridge: ...}
            network: none                                 => write network: {none: ...}
            endpoint: lb.corp:443                         => write endpoint: {existing: lb.corp, port: 443}
            programs: k8s.tar.gz                          => write programs: {archive: k8s.tar.gz}
            programs: presnet                             => write programs: present
            serviceSubnet: 10.100.0.0                     => add a / and the prefix length to 10.100.0.0
            workers: none                                 => remove the key if you do not want this setting
            workers: ["10.0.0.21:2222"]                   => write {address: 10.0.0.21, port: 2222}
            workers: [ubuntu@10.0.0.21]                   => write 10.0.0.21, and give the user as ssh: {user: NAME}
            workers: [{address: 10.0.0.21, port: 2222.0}] => write port: 2222
            workers: [{address: 10.0.0.21, port: ssh}]    => write a whole number
            workers: [{address: 10.0.0.21, user: ubuntu}] => use ssh.user, at the top level or in a pool or host
            workers: [{address: 10.0.0.21, image: a}]     => remove the key. The known keys are address, name, port, ssh
            maintenance: {drainTimeout: 600}              => write drainTimeout: 600s for seconds, 600m for minutes, 600h for hours or 600d for days
            maintenance: {drainTimeout: 1.5 hours}        => write drainTimeout: 1h30m
            pki: {caValidity: 10y}                        => write caValidity: 3650d
            pki: {leafValidity: 6M}                       => write a duration in d, h, m or s
            images: {mirror: {docker.io: m.corp}}         => write https://m.corp
            images: {repository: none}                    => remove the setting to use Kubernetes' own registry
            kubeadm: {auditPolicy: mine.yaml}             => write auditPolicy: {file: mine.yaml}, or `|` and the document in the lines below
            kubeadm: {kubelet: {failSwapOn: no}}          => write false, or "no" if text is meant
            dnsDomain: !vault abc                         => write the value itself, in quotes if it begins with !
            dnsDomain: \u201ccorp\u201d                   => use " instead
            """)
    void remedy(String line, String remedy) {
        assertEquals(
                List.of(remedy),
                problems(with(line)).stream().map(Diagnostic::remedy).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"no", "off", "none", "false", "False", "\"false\"", "never", "0"})
    void noUpdateIsNotTheNameOfAnUpdate(String word) {
        var remedy = problems(with("maintenance: {hostUpdate: " + word + "}"))
                .getFirst()
                .remedy();

        assertTrue(remedy.startsWith("remove the key"), remedy);
    }

    @Test
    void aTimeoutOfMinutesIsNamedInMinutes() {
        assertEquals(
                "kubeadm's timeout cannot be 600 minutes",
                problems(with("kubeadm: {timeout: 600m}")).getFirst().what());
    }

    @Test
    void aKeyIsNotCorrectedToItsOpposite() {
        var remedy = problems(with("programs: {apt: {uri: \"https://m.corp\", signed: true}}"))
                .getFirst()
                .remedy();

        assertTrue(remedy.startsWith("remove the key"), remedy);
    }

    @Test
    void booleansOfEveryYamlVersionAreTaken() {
        assertEquals(
                Definition.parse(with("system: {update: true}") + "kubeadm: {kubelet: {failSwapOn: false}}"),
                Definition.parse(with("system: {firewallOff: False, selinuxPermissive: FALSE, update: True}")
                        + "kubeadm: {kubelet: {failSwapOn: False}}"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\n  // the second hall\n  \"name\": \"one\"\n}",
                "// the second hall\n{\n  \"name\": \"one\"\n}",
                "{\n  \"name\": \"one\", /* hall */\n  \"kubernetes\": \"1.36.2\"\n}"
            })
    void aCommentInJsonIsNamed(String json) {
        assertEquals(
                "// and /* do not begin a comment here",
                problems(json).getFirst().what());
    }

    @Test
    void aKubeletFieldInAnotherSpellingIsNamed() {
        var warnings = Definition.parse(
                        with("kubeadm: {kubelet: {maxpods: 200, cluster-dns: [10.96.0.10], newField: 1}}"))
                .warnings();

        assertEquals(
                List.of(
                        "write maxPods",
                        "write clusterDNS",
                        "correct or remove the field, unless it was added after Kubernetes 1.38"),
                warnings.stream().map(Diagnostic::remedy).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
            maxPod: 200                                 => write maxPods
            podPidsLimit: "200"                         => write 200 without quotes
            serializeImagePulls: "false"                => write false without quotes
            kubeReserved: {cpu: 1}                      => write "1" in quotes
            imageMaximumGCAge: 7d                       => write a duration in h, m or s
            allowedUnsafeSysctls: net.core.somaxconn    => write a list
            memorySwap: {swapBehaviour: LimitedSwap}    => write swapBehavior
            reservedMemory: [{numaNode: a, limits: {}}] => write a whole number
            """)
    void aWrongKubeletFieldOpensWithAWarning_butAWrongTypeIsNotValid(String field, String remedy) {
        for (var form : List.of("kubeadm: {kubelet: {FIELD}}", "pools: [{name: masters, kubelet: {FIELD}}]")) {
            var warnings = Definition.parse(with(form.replace("FIELD", field))).warnings();
            assertEquals(
                    List.of(remedy), warnings.stream().map(Diagnostic::remedy).toList());
            var judged = DefinitionReader.confined()
                    .addresses(_ -> true)
                    .text("cluster.yaml", with(form.replace("FIELD", field)))
                    .validate();
            assertEquals(
                    List.of(
                            field.matches("maxPod:.*|memorySwap.*")
                                    ? Diagnostic.Severity.WARNING
                                    : Diagnostic.Severity.ERROR),
                    judged.stream().map(Diagnostic::severity).toList(),
                    judged::toString);
        }
    }

    @Test
    void downloadingHelmIsAdvisedOnlyWhereKhaDownloads() {
        var text = with("addons: {install: [{name: a, chart: 'oci://example.org/a', version: 1.0.0}]}");
        assertTrue(problems(text).toString().contains("downloads: {}"));

        var old = problems(text.replace("1.36.2", "1.23.17")).toString();
        assertTrue(old.contains("addons.helm") && !old.contains("downloads: {}"), old);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "images: {repository: \"me:hidden@host/k8s\"}",
                "etcd: {image: \"me:hid/den-hidden@host/etcd:1\"}",
                "endpoint: \"https://me:hidden@lb.corp\"",
                "workers: [\"me:hidden@10.0.0.2\"]",
                "network: {manifest: \"ftp://me:hidden@host/a b.yaml\", podSubnet: 10.244.0.0/16}"
            })
    void aPasswordBeforeAnAddressIsNotRepeated(String line) {
        assertFalse(
                problems(with(line)).toString().contains("hidden"),
                () -> problems(with(line)).toString());
    }
}
