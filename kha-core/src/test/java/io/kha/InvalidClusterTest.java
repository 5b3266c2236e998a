package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@NullUnmarked
class InvalidClusterTest {
    private static final Vip VIP = Endpoint.vip("10.0.0.10/24").on("eth0");

    static void good(Cluster.Builder c) {
        c.kubernetes("1.36.2")
                .masters("10.0.0.1", "10.0.0.2", "10.0.0.3")
                .workers("10.0.0.4")
                .endpoint(VIP)
                .programs(Programs.present());
        c.network(Cni.flannel("10.244.0.0/16"));
    }

    private static String problems(String name, Consumer<Cluster.Builder> say) {
        return assertThrows(
                        InvalidClusterException.class,
                        () -> Cluster.of(name, c -> {
                            good(c);
                            say.accept(c);
                        }))
                .problems()
                .stream()
                .map(p -> p.where() + ": " + p.what())
                .collect(Collectors.joining("\n"));
    }

    @Test
    void aStackedEtcdFromBinariesIsOneProblem() {
        assertEquals(
                "etcd: a stacked etcd needs kubeadm, but the definition sets `binaries`, which installs Kubernetes without kubeadm",
                problems("prod", c -> c.binaries(Binaries.units()).etcd(Etcd.stacked())));
    }

    private static Arguments say(Consumer<Cluster.Builder> say, String... problems) {
        return arguments(say, String.join("\n", problems));
    }

    static Stream<Arguments> invalid() {
        return Stream.of(
                say(c -> c.kubernetes("1.36"), "kubernetes: \"1.36\" is not a version"),
                say(c -> c.kubernetes("1.36.2+k3s1"), "kubernetes: \"1.36.2+k3s1\" is not a version"),
                say(c -> c.kubernetes("99999999999.1.1"), "kubernetes: \"99999999999.1.1\" is not a version"),
                say(c -> c.kubernetes("2.0.0"), "kubernetes: version 2.0.0 is not supported"),
                say(
                        c -> c.kubernetes("1.22.17")
                                .network(Cni.flannel("10.244.0.0/25").nodePrefix(27)),
                        "network: kubeadm 1.22.17 refuses 10.244.0.0/25, because the prefix length must be 8 to 24"),
                say(
                        c -> c.kubernetes("1.6.13").programs(Programs.present()),
                        "kubernetes: version 1.6.13 is not supported"),
                say(
                        c -> c.kubernetes("1.14.10")
                                .programs(Programs.present())
                                .runtime(ContainerRuntime.containerd()),
                        "runtime: kha installs Kubernetes before 1.15 with Docker only"),
                say(
                        c -> c.kubernetes("1.11.10")
                                .programs(Programs.present())
                                .kubeadm(k -> k.kubelet(Map.of("maxPods", 50))),
                        "kubeadm.kubelet: kubelets before 1.12 are configured by flags, not by a KubeletConfiguration"),
                say(
                        c -> c.kubernetes("1.7.0")
                                .programs(Programs.present())
                                .kubeadm(k ->
                                        k.extraArgs(Kubeadm.Component.APISERVER, Map.of("authorization-mode", "RBAC"))),
                        "kubeadm.extraArgs.apiserver: kubeadm before 1.12 sets authorization-mode itself, after the flags of the definition"),
                say(
                        c -> c.runtime(ContainerRuntime.docker()),
                        "runtime: Kubernetes 1.36.2 has no dockershim, and kha does not support cri-dockerd"),
                say(
                        c -> c.kubernetes("1.23.17").programs(Programs.apt()),
                        "programs: kha downloads no Kubernetes before 1.24"),
                say(
                        c -> c.kubernetes("1.23.17").programs(Programs.apt(a -> a.version("1.23.17"))),
                        "programs: pkgs.k8s.io has no packages of Kubernetes before 1.24"),

                // Hosts.
                say(c -> c.masters(List.of()).workers(List.of()), "masters: no master is defined"),
                say(
                        c -> c.masters(Host.of("M_1", "10.0.0.1")),
                        "masters[0]: name \"M_1\" cannot be the name of a node"),
                say(
                        c -> c.workers(Host.of("-rf", "10.0.0.4")),
                        "workers[0]: name \"-rf\" cannot be the name of a node"),
                say(
                        c -> c.workers(Host.of("a".repeat(64), "10.0.0.4")),
                        "workers[0]: name \"" + "a".repeat(64) + "\" cannot be the name of a node"),
                say(
                        c -> c.workers(Host.of("a.".repeat(31) + "ab", "10.0.0.4")),
                        "workers[0]: name \"" + "a.".repeat(31) + "ab\" cannot be the name of a node"),
                say(
                        c -> c.workers(Host.of("w1..org", "10.0.0.4")),
                        "workers[0]: name \"w1..org\" cannot be the name of a node"),
                say(
                        c -> c.workers(Host.of("10.0.0.4", "10.0.0.4")),
                        "workers[0]: name \"10.0.0.4\" cannot be the name of a node"),
                say(c -> c.workers("10.0.0.256"), "workers[0]: \"10.0.0.256\" is not an address"),
                say(c -> c.workers("10.0.0.04"), "workers[0]: \"10.0.0.04\" is not an address"),
                say(c -> c.workers("10.0.4"), "workers[0]: \"10.0.4\" is not an address"),
                say(c -> c.workers("10.0.0.*"), "workers[0]: \"10.0.0.*\" is not an address"),
                say(c -> c.workers("10.0.0.4/24"), "workers[0]: \"10.0.0.4/24\" is not an address"),
                say(c -> c.workers("w_1.example.org"), "workers[0]: \"w_1.example.org\" is not an address"),
                say(c -> c.workers(""), "workers[0]: \"\" is not an address"),
                say(c -> c.workers("fe80::1%eth0"), "workers[0]: \"fe80::1%eth0\" has an IPv6 zone"),
                say(
                        c -> c.workers("::ffff:10.0.0.4"),
                        "workers[0]: \"::ffff:10.0.0.4\" is an IPv4 address in IPv6 form"),
                say(c -> c.workers("::ffff:a00:4"), "workers[0]: \"::ffff:a00:4\" is an IPv4 address in IPv6 form"),
                say(c -> c.workers("0.0.0.0"), "workers[0]: \"0.0.0.0\" cannot be the address of a host"),
                say(c -> c.workers("224.0.0.18"), "workers[0]: \"224.0.0.18\" cannot be the address of a host"),
                say(c -> c.workers("fd00::4"), "workers[0]: fd00::4 is not of the same IP family as 10.0.0.1"),
                say(
                        c -> c.endpoint(Endpoint.vip("10.0.0.10/16")).workers("10.0.0.255", "10.0.255.255"),
                        "workers[1]: 10.0.255.255 cannot be a host address in 10.0.0.0/16, the network of ip-10-0-0-1"),
                say(c -> c.workers(Host.of("10.0.0.4").port(0)), "workers[0].port: 0 is not a port"),
                say(c -> c.workers("10.0.0.4", "10.0.0.4"), "workers[1]: ip-10-0-0-4 is listed twice"),
                say(c -> c.workers("10.0.0.1"), "workers[0]: ip-10-0-0-1 is also a master"),
                say(
                        c -> c.workers(Host.of("w1", "10.0.0.1")),
                        "workers[0]: 10.0.0.1 is also the address of masters[0]"),
                say(
                        c -> c.workers(Host.of("w1", "10.0.0.4"), Host.of("w1", "10.0.0.5")),
                        "workers[1]: w1 is also the name of workers[0]"),
                say(
                        c -> c.etcd(Etcd.external().members(Host.of("10.0.0.1").port(2222))),
                        "etcd.members[0]: 10.0.0.1 is also the address of masters[0]"),

                // etcd.
                say(
                        c -> c.masters("10.0.0.1", "10.0.0.2"),
                        "masters: etcd with two members loses its quorum whenever one restarts"),
                say(
                        c -> c.etcd(Etcd.external().dataDir("var/lib/etcd")),
                        "etcd.dataDir: \"var/lib/etcd\" is not an absolute path of letters, digits, ., _ and -"),
                say(
                        c -> c.etcd(Etcd.external().dataDir("/")),
                        "etcd.dataDir: \"/\" is not an absolute path of letters, digits, ., _ and -"),
                say(
                        c -> c.etcd(Etcd.external().dataDir("/var/lib/../etcd")),
                        "etcd.dataDir: \"/var/lib/../etcd\" is not an absolute path of letters, digits, ., _ and -"),
                say(c -> c.etcd(Etcd.external().dataDir("/var/lib")), "etcd.dataDir: /var/lib is used for other files"),
                say(
                        c -> c.etcd(Etcd.external().dataDir("/run/etcd")),
                        "etcd.dataDir: /run/etcd does not survive a reboot"),
                say(
                        c -> c.etcd(Etcd.external().extraArgs(Map.of("--v", "1"))),
                        "etcd.extraArgs: \"--v\" is not a flag name"),
                say(
                        c -> c.etcd(Etcd.external().extraArgs(Map.of("data-dir", "/data/etcd"))),
                        "etcd.extraArgs: data-dir cannot be set here, because kha controls this flag"),
                say(
                        c -> c.etcd(Etcd.external().image("quay.io/coreos/etcd")),
                        "etcd.image: \"quay.io/coreos/etcd\" is not an image name with a tag",
                        "etcd.image: etcd runs as a systemd unit, which uses no image"),
                say(
                        c -> c.etcd(Etcd.external().image("quay.io/coreos/etcd:v3.5.24")),
                        "etcd.image: etcd runs as a systemd unit, which uses no image"),
                say(
                        c -> c.endpoint(Endpoint.vip("10.0.0.10").on("eth0").nginx(n -> n.image("nginx:1.29"))),
                        "endpoint.nginx.image: nginx runs from the distribution's package, which uses no image"),
                say(
                        c -> c.etcd(Etcd.external().container()),
                        "etcd: etcd in a container needs Docker, but the runtime is containerd"),

                // Endpoint.
                say(
                        c -> c.endpoint(VIP.on("eth0; reboot")),
                        "endpoint.on: \"eth0; reboot\" is not a network interface's name"),
                say(
                        c -> c.endpoint(VIP.on("abcdefghijklmnop")),
                        "endpoint.on: \"abcdefghijklmnop\" is not a network interface's name"),
                say(
                        c -> c.endpoint(Endpoint.vip("10.0.0.2").on("eth0")),
                        "endpoint: 10.0.0.2 is the address of ip-10-0-0-2"),
                say(
                        c -> c.endpoint(Endpoint.vip("10.0.1.10/24").on("eth0")),
                        "endpoint: ip-10-0-0-1 at 10.0.0.1 is outside of 10.0.1.0/24"),
                say(
                        c -> c.endpoint(Endpoint.vip("10.0.0.255/24").on("eth0")),
                        "endpoint: 10.0.0.255 cannot be a host address in 10.0.0.0/24"),
                say(
                        c -> c.endpoint(Endpoint.vip("10.0.0.10/33").on("eth0")),
                        "endpoint: \"10.0.0.10/33\" has a malformed prefix length"),
                say(
                        c -> c.endpoint(Endpoint.vip("10.0.0.10/").on("eth0")),
                        "endpoint: \"10.0.0.10/\" has a malformed prefix length"),
                say(
                        c -> c.endpoint(Endpoint.vip("10.0.0.10/0").on("eth0")),
                        "endpoint: \"10.0.0.10/0\" has a malformed prefix length"),
                say(c -> c.endpoint(Endpoint.vip("vip").on("eth0")), "endpoint: \"vip\" is not an address"),
                say(c -> c.endpoint(VIP.routerId(256)), "endpoint.routerId: 256 is not a virtual router id"),
                say(c -> c.endpoint(VIP.routerId(-1)), "endpoint.routerId: -1 is not a virtual router id"),
                say(c -> c.endpoint(VIP.port(70000)), "endpoint.port: 70000 is not a port"),
                say(
                        c -> c.endpoint(VIP.nginx(n -> n.container())),
                        "endpoint.nginx: nginx in a container needs Docker, but the runtime is containerd"),
                say(
                        c -> c.endpoint(Endpoint.existing("10.0.0.300", 6443)),
                        "endpoint: \"10.0.0.300\" is neither an address nor a DNS name"),
                say(
                        c -> c.endpoint(Endpoint.existing("lb.example.org:6443", 6443)),
                        "endpoint: \"lb.example.org:6443\" is neither an address nor a DNS name"),

                // Networks.
                say(c -> c.network(Cni.none("10.244.0.0")), "network: \"10.244.0.0\" is not a network in CIDR form"),
                say(
                        c -> c.network(Cni.none("10.244.1.0/16")),
                        "network: \"10.244.1.0/16\" is not a network in CIDR form"),
                say(
                        c -> c.network(Cni.none("10.244.0.0/255.255.0.0")),
                        "network: \"10.244.0.0/255.255.0.0\" is not a network in CIDR form"),
                say(
                        c -> c.network(Cni.none("10.244.0.0/24")).workers(Hosts.range("10.0.0.20", 2)),
                        "network: 5 nodes need a /24 subnet each, but 10.244.0.0/24 has room for 1"),
                say(
                        c -> c.network(Cni.none("10.244.0.0/25")),
                        "network: 4 nodes need a /24 subnet each, but 10.244.0.0/25 has room for 0"),
                say(
                        c -> c.network(Cni.none("10.0.0.0/8").nodePrefix(25)).serviceSubnet("192.168.0.0/16"),
                        "network.nodePrefix: /25 divides 10.0.0.0/8 into more node subnets than Kubernetes supports",
                        "network: 10.0.0.0/8 contains the address of ip-10-0-0-1, 10.0.0.1",
                        "network: 10.0.0.0/8 overlaps the network of the endpoint, 10.0.0.0/24"),
                say(
                        c -> c.network(Cni.none("10.244.0.0/16").nodePrefix(0)),
                        "network.nodePrefix: /0 leaves a node no addresses for pods"),
                say(
                        c -> c.network(Cni.none("10.100.0.0/16")),
                        "serviceSubnet: 10.96.0.0/12 overlaps the pod network 10.100.0.0/16"),
                say(c -> c.serviceSubnet("10.96.0.0/30"), "serviceSubnet: 10.96.0.0/30 is too small"),
                say(c -> c.serviceSubnet("11.0.0.0/8"), "serviceSubnet: 11.0.0.0/8 is too large"),
                say(
                        c -> c.serviceSubnet("127.0.0.0/16"),
                        "serviceSubnet: 127.0.0.0/16 overlaps the reserved network 127.0.0.0/8"),
                say(
                        c -> c.network(Cni.flannel("10.244.0.0/16").backend("udp")),
                        "network.backend: \"udp\" is not a flannel backend that kha supports"),
                say(
                        c -> c.network(Cni.bridge("10.244.0.0/16").pluginImage("registry.example.org/plugin:2")),
                        "network: image, pluginImage and backend are settings of flannel, but the network is not flannel"),
                say(
                        c -> c.network(Cni.none("10.244.0.0/16").backend("host-gw")),
                        "network: image, pluginImage and backend are settings of flannel, but the network is not flannel"),
                say(
                        c -> c.network(Cni.none("10.244.0.0/16").enforcePolicies(true)),
                        "network: enforcePolicies and policyImage are settings of flannel and the bridge, but the network is none"),
                say(
                        c -> c.kubernetes("1.20.2")
                                .network(Cni.flannel("10.244.0.0/16").enforcePolicies(true)),
                        "network.enforcePolicies: the NetworkPolicy controller needs Kubernetes 1.21 or later"),
                say(c -> c.dnsDomain("cluster_local"), "dnsDomain: \"cluster_local\" is not an RFC 1123 subdomain"),

                // Programs, images, kubeadm, PKI.
                say(
                        c -> c.programs(Programs.apt(a -> a.version("1.36.2-1.1"))),
                        "programs.key: no key is given to verify the packages of pkgs.k8s.io"),
                say(c -> c.programs(Programs.folder(Path.of("no/such"))), "programs: \"no/such\" is not a directory"),
                say(
                        c -> c.programs(
                                Programs.archive(Path.of("no/such.tar.gz")).cni(Path.of("no/cni"))),
                        "programs: \"no/such.tar.gz\" is not a file",
                        "programs.cni: \"no/cni\" does not exist or cannot be read"),
                say(
                        c -> c.programs(Programs.apt(a -> a.uri("ftp://mirror.example.org/"))),
                        "programs.uri: \"ftp://mirror.example.org/\" is not an http or https URI without a query"),
                say(
                        c -> c.programs(Programs.apt(a -> a.uri("http://me:secret@mirror.example.org/"))),
                        "programs.uri: the URI contains a user name"),
                say(
                        c -> c.programs(Programs.apt(a -> a.key("-----BEGIN NOTHING-----"))),
                        "programs.key: the key is not an OpenPGP public key"),
                say(
                        c -> c.programs(Programs.apt(a -> a.key(Path.of("no/such.asc")))),
                        "programs.key: no such file: no/such.asc"),
                say(
                        c -> c.programs(Programs.apt(
                                a -> a.uri("https://mirror.example.org/").version("1.35.0-1.1"))),
                        "programs.version: \"1.35.0-1.1\" is not a package version of Kubernetes 1.36.2"),
                say(
                        c -> c.programs(Programs.apt(
                                a -> a.uri("https://mirror.example.org/").version("1.37.0-1.1"))),
                        "programs.version: \"1.37.0-1.1\" is not a package version of Kubernetes 1.36.2: one of the packages is the kubelet, which must not be newer than the API"),
                say(
                        c -> c.programs(Programs.apt(
                                a -> a.uri("https://mirror.example.org/").version("1.36.20-1.1"))),
                        "programs.version: \"1.36.20-1.1\" is not a package version of Kubernetes 1.36.2"),
                say(
                        c -> c.images(i -> i.repository("registry.example.org/K8s:1")),
                        "images.repository: \"registry.example.org/K8s:1\" is not a repository name"),
                say(
                        c -> c.images(i -> i.mirror("https://ghcr.io", "https://a.example.org")),
                        "images.mirror: \"https://ghcr.io\" is not the name of a registry"),
                say(
                        c -> c.images(i -> i.mirror("registry-1.docker.io", "https://a.example.org")),
                        "images.mirror: images of Docker Hub have the registry docker.io, not registry-1.docker.io"),
                say(
                        c -> c.images(i -> i.mirror("ghcr.io", "a.example.org", "https://me:secret@b.example.org")),
                        "images.mirror: \"a.example.org\" is not an http or https address without a query",
                        "images.mirror: the address of a mirror contains a user name"),
                say(
                        c -> c.kubernetes("1.20.2")
                                .images(i -> i.mirror("docker.io", "https://a.example.org/hub")
                                        .mirror("quay.io", "https://a.example.org")),
                        "images.mirror: Docker does not support a mirror with a path: https://a.example.org/hub",
                        "images.mirror: Docker has mirrors only for docker.io, not for quay.io"),
                say(
                        c -> c.kubeadm(k -> k.kubectlUsers("ops", "-x")),
                        "kubeadm.kubectlUsers: \"-x\" is not the name of a user"),
                say(
                        c -> c.images(i -> i.archives(Path.of("no/such.tar"))),
                        "images.archives[0]: \"no/such.tar\" does not exist or cannot be read"),
                say(
                        c -> c.kubeadm(k ->
                                k.bindPort(65536).ignorePreflight("Swap; x").certSans("a_b")),
                        "kubeadm.ignorePreflight: \"Swap; x\" is not the name of a preflight check",
                        "kubeadm.certSans: \"a_b\" is neither an address nor a DNS name",
                        "kubeadm.bindPort: 65536 is not a port"),
                say(
                        c -> c.kubeadm(k -> k.kubelet(Map.of("staticPodURLHeader", Map.of("b", List.of("c\nd"))))),
                        "kubeadm.kubelet.staticPodURLHeader.b[0]: \"c\\u000ad\" holds control characters"),
                say(
                        c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.KUBELET, Map.of("v", "4\u001b[0m"))),
                        "kubeadm.extraArgs.kubelet.v: \"4\\u001b[0m\" holds control characters"),
                say(
                        c -> c.kubeadm(k -> k.ignorePreflight("Swap", "ALL")),
                        "kubeadm.ignorePreflight: \"ALL\" skips every check, including those that protect the host"),
                say(
                        c -> c.pki(p -> p.clusterCa(Path.of("no/ca.crt"), Path.of("no/ca.key"))),
                        "pki.clusterCa: no such file: no/ca.crt"),
                say(
                        c -> c.pki(p -> p.leafValidity(Duration.ofDays(20))),
                        "pki.renewBefore: certificates are valid for 20 days, but renewal is set to 30 days before they expire"),
                say(
                        c -> c.pki(p -> p.leafValidity(Duration.ofDays(365)).caValidity(Duration.ofDays(90))),
                        "pki.leafValidity: certificates would be valid for longer than their CA"),

                // Ports.
                say(
                        c -> c.kubeadm(k -> k.kubelet(Map.of("port", 10_257))),
                        "ports: port 10257 is used by kube-controller-manager and kubelet on ip-10-0-0-1, ip-10-0-0-2, ip-10-0-0-3"),
                say(
                        c -> c.pools(Pool.named("p").hosts("10.0.0.44").kubeletArgs(Map.of("port", "10256"))),
                        "ports: port 10256 is used by kubelet and kube-proxy's health on ip-10-0-0-44"),
                say(
                        c -> c.endpoint(VIP.port(6443)),
                        "ports: port 6443 is used by kube-apiserver and nginx on ip-10-0-0-1, ip-10-0-0-2, ip-10-0-0-3"),
                say(
                        c -> c.endpoint(VIP.port(8442)),
                        "ports: port 8442 is used by nginx and nginx's health check on ip-10-0-0-1, ip-10-0-0-2, ip-10-0-0-3"),
                say(
                        c -> c.etcd(Etcd.external("10.0.0.31").peerPort(2379)),
                        "ports: port 2379 is used by etcd's clients and etcd's peers on ip-10-0-0-31"),
                say(
                        c -> c.workers(Host.of("10.0.0.4").port(10250)),
                        "ports: port 10250 is used by sshd and kubelet on ip-10-0-0-4"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource
    void invalid(Consumer<Cluster.Builder> say, String expected) {
        assertEquals(expected, problems("prod", say));
    }

    @Test
    void name_notALabel() {
        assertEquals("name: \"Prod\" is not an RFC 1123 label", problems("Prod", _ -> {}));
    }

    @Test
    void nothingSaid_namesAllThatIsMissingAtOnce() {
        var e = assertThrows(
                InvalidClusterException.class, () -> Cluster.of("prod", c -> c.masters("10.0.0.1", "10.0.0.2")));
        assertEquals("""
                cluster "prod" is not valid:
                  - kubernetes: no version is set: set a version, for example .kubernetes("1.37.4")
                  - masters: etcd with two members loses its quorum whenever one restarts: add or remove a member, \
                or run etcd on other hosts: .etcd(Etcd.external(a, b, c))
                  - endpoint: several masters need a common address for the Kubernetes API: set an endpoint, for example \
                .endpoint(Endpoint.vip("10.0.0.10")), or in a cloud Endpoint.nodeProxy()
                  - network: no pod network is set: set a network, for example .network(Cni.flannel("10.244.0.0/16"))""", e.getMessage());
        assertEquals(4, e.problems().size());
    }

    @Test
    void folder_withoutPrograms_isNamed(@TempDir Path folder) throws Exception {
        Files.createFile(folder.resolve("kubeadm"));
        Files.createDirectories(folder.resolve("kubernetes/server/bin"));
        Files.createFile(folder.resolve("kubernetes/server/bin/kubectl"));
        assertTrue(problems("prod", c -> c.programs(Programs.folder(folder))).endsWith("lacks kubelet"));
    }

    static Stream<Arguments> doubtful() {
        return Stream.of(
                say(
                        c -> c.endpoint(Endpoint.existing("10.0.0.1", 6443)),
                        "endpoint: 10.0.0.1 is the address of ip-10-0-0-1, so the API is unavailable when that master fails"),
                say(
                        c -> c.endpoint(Endpoint.vip("10.0.1.10").on("eth0")),
                        "endpoint: 10.0.1.10 is not in the same /24 as ip-10-0-0-1 at 10.0.0.1, and a VIP works only in the"
                                + " masters' network"),
                say(
                        c -> c.endpoint(Endpoint.vip("10.0.0.10")).workers("10.0.0.255", "10.0.5.0"),
                        "workers[0]: 10.0.0.255 cannot be a host address in 10.0.0.0/24, the network of ip-10-0-0-1"),
                say(c -> c.masters("10.0.0.1"), "endpoint: a VIP has no second master to move to"),
                say(c -> c.workers("127.0.0.1"), "workers[0]: 127.0.0.1 is a loopback address"),
                say(
                        c -> c.etcd(Etcd.external().members(Hosts.range("10.0.0.31", 9))),
                        "etcd.members: 9 etcd members make each write slow"),
                say(
                        c -> c.etcd(Etcd.external("10.0.0.31", "10.0.0.32", "10.0.0.33", "10.0.0.34")),
                        "etcd.members: etcd with 4 members survives no more failures than with 3"),
                say(
                        c -> c.kubernetes("1.39.0"),
                        "kubernetes: Kubernetes 1.39.0 is newer than 1.38, the newest version that this kha knows, and is"
                                + " installed like 1.38"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource
    void doubtful(Consumer<Cluster.Builder> say, String expected) {
        var cluster = Cluster.of("prod", c -> {
            good(c);
            say.accept(c);
        });
        assertEquals(
                expected,
                cluster.warnings().stream()
                        .map(p -> p.where() + ": " + p.what())
                        .collect(Collectors.joining("\n")));
    }

    static Stream<Consumer<Cluster.Builder>> valid() {
        return Stream.of(
                c -> c.endpoint(Endpoint.existing("lb.example.org", 6443)),
                c -> c.endpoint(Endpoint.existing("10.0.0.99", 6443)),
                c -> c.endpoint(Endpoint.vip("10.0.0.10/16").on("eth0.100").routerId(255)),
                c -> c.kubernetes("1.37.0-rc.1"),
                c -> c.kubernetes("1.15.12")
                        .programs(Programs.present())
                        .etcd(Etcd.external().container()),
                c -> c.images(i -> i.repository("registry.k8s.io")),
                c -> c.images(i -> i.repository("localhost:5000/a/b__c")),
                c -> c.network(
                        Cni.flannel("10.244.0.0/16").image("localhost:5000/flannel:v1@sha256:" + "a".repeat(64))),
                c -> c.kubeadm(k -> k.certSans("*.example.org", "fd00::1").ignorePreflight("Port-6443")),
                c -> c.programs(
                        Programs.apt(a -> a.uri("http://10.0.0.9:8080/deb/").version("1.36.2-1.1"))),
                c -> c.network(Cni.none("10.244.0.0/22")),
                c -> c.network(Cni.flannel("10.244.0.0/25").nodePrefix(27)),
                c -> c.kubernetes("1.22.17").network(Cni.bridge("10.244.0.0/25").nodePrefix(27)));
    }

    @ParameterizedTest
    @MethodSource
    void valid(Consumer<Cluster.Builder> say) {
        assertEquals(
                List.of(),
                Cluster.of("prod", c -> {
                            good(c);
                            say.accept(c);
                        })
                        .warnings());
    }
}
