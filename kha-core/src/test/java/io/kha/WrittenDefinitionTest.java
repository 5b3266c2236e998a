package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.internal.pki.CertificateAuthority;
import io.kha.internal.pki.Issuer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that written definitions are read as the same cluster and have no secrets. */
class WrittenDefinitionTest {
    /** Texts that YAML could read as another type or as syntax. */
    private static final List<String> TEXTS = List.of(
            "1.30",
            "no",
            "on",
            "y",
            "true",
            "null",
            "~",
            "",
            " x ",
            "a: b",
            "#x",
            "a #b",
            "*x",
            "&x",
            "!x",
            "%x",
            "@x",
            "`x`",
            "- x",
            "-",
            "[x",
            "{x}",
            "x,y",
            "'",
            "\"",
            "\\",
            "0644",
            "0x1f",
            "1e3",
            "1_000",
            "12:30:45",
            "2026-11-01",
            "<<",
            "=",
            "ü",
            "\ud83d\ude00",
            "x".repeat(300),
            "? x",
            "| x",
            "> x",
            "---",
            "1.",
            ".5",
            "+1",
            ".inf",
            "NaN");

    @TempDir
    static Path folder;

    private static CertificateAuthority ca;
    private static CertificateAuthority other;

    @BeforeAll
    static void files() throws IOException {
        for (var program : List.of("kubeadm", "kubelet", "kubectl", "etcd", "etcdctl", "archive.tgz")) {
            Files.writeString(folder.resolve(program), "");
        }
        var issuer = new Issuer(new SecureRandom(), WrittenDefinitionTest::pair);
        ca = issuer.authority("kubernetes", Duration.ofDays(3650), Instant.now());
        other = issuer.authority("etcd", Duration.ofDays(3650), Instant.now());
    }

    private static KeyPair pair() {
        try {
            return KeyPairGenerator.getInstance("RSA").generateKeyPair();
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    @Tag("slow")
    void whatIsWritten_isReadAsTheSameCluster() {
        for (int seed = 0; seed < 300; seed++) {
            var cluster = cluster(new Random(seed));
            var yaml = Definition.toYaml(cluster, where -> Map.of("secret", where));
            var json = Definition.toJson(cluster, where -> Map.of("secret", where));
            var said = "seed " + seed + ":\n" + yaml;
            assertEquals(cluster, Definition.parse(yaml, WrittenDefinitionTest::key), said);
            assertEquals(cluster, Definition.parse(json, WrittenDefinitionTest::key), said);
            assertFalse(yaml.contains("PRIVATE KEY"), said);
        }
    }

    private static Secret key(String where) {
        return where.equals("pki.clusterCa.key") ? ca.key() : other.key();
    }

    @Test
    void keysAreWrittenAsWhereTheyAre() throws IOException {
        var cluster = Cluster.of(
                "one",
                c -> c.kubernetes("1.36.2")
                        .masters("10.0.0.1")
                        .network(Cni.bridge("10.244.0.0/16"))
                        .programs(Programs.present())
                        .pki(p -> p.clusterCa(ca.certificate(), ca.key())));
        var thrown = assertThrows(KhaException.class, () -> Definition.toYaml(cluster));
        assertTrue(thrown.getMessage().startsWith("pki.clusterCa.key is a secret"), thrown.getMessage());
        var yaml = Definition.toYaml(cluster, _ -> Map.of("file", "ca.key"));
        assertTrue(yaml.contains("key: {file: ca.key}"), yaml);
        Files.write(folder.resolve("ca.key"), ca.key().reveal());
        assertEquals(cluster, Definition.read(Files.writeString(folder.resolve("one.yaml"), yaml)));
    }

    @Test
    void aRepositoryWithALoginIsWrittenAsWhereItIs() {
        var text = "[x]\nbaseurl=https://ops:hunter2@mirror.example.org/\n";
        var cluster = cluster(new Random(1)).with(c -> c.system(s -> s.repository("x.repo", text)));
        var yaml = Definition.toYaml(cluster, where -> Map.of("secret", where));
        assertFalse(yaml.contains("hunter2"), yaml);
        assertEquals(cluster, Definition.parse(yaml, where -> where.endsWith("x.repo") ? Secret.of(text) : key(where)));
    }

    /** Returns a random valid cluster. Every setting occurs. */
    private static Cluster cluster(Random random) {
        boolean docker = random.nextInt(3) == 0;
        var masters = hosts(random, "10.0.0.", 1 + 2 * random.nextInt(3));
        return Cluster.of("c" + random.nextInt(1000), c -> {
            c.kubernetes(docker ? "1.23.17" : "1.36.2").masters(masters);
            c.endpoint(endpoint(random, docker)).network(network(random)).programs(programs(random));
            c.etcd(etcd(random, docker, masters));
            some(random, () -> c.workers(hosts(random, "10.0.1.", random.nextInt(4))));
            some(random, () -> c.runtime(docker ? ContainerRuntime.docker() : ContainerRuntime.containerd()));
            some(random, () -> c.serviceSubnet("10.112.0.0/16").dnsDomain("example.org"));
            some(random, () -> c.images(i -> i.repository("registry.example.org:5000/k8s")));
            some(random, () -> c.images(i -> i.archives(folder, folder.resolve("archive.tgz"))));
            some(random, () -> c.images(i -> i.mirror("docker.io", "http://10.0.0.9:5000", "https://b.example.org")));
            some(
                    random,
                    () -> c.kubeadm(k -> k.bindPort(7443)
                            .certSans("*.example.org", "fd00::1")
                            .ignorePreflight("Swap")));
            for (var component : Kubeadm.Component.values()) {
                some(random, () -> c.kubeadm(k -> k.extraArgs(component, flags(random))));
            }
            some(random, () -> c.kubeadm(k -> k.kubectlUsers("root", "ops")));
            some(random, () -> c.kubeadm(k -> k.kubelet(fields(random, 3)).kubeProxy(fields(random, 1))));
            some(
                    random,
                    () -> c.pki(
                            p -> p.clusterCa(ca.certificate(), ca.key()).leafValidity(Duration.ofMinutes(100_001))));
            some(
                    random,
                    () -> c.pki(p ->
                            p.etcdCa(other.certificate(), other.key()).renewBefore(Duration.ofMillis(86_400_500))));
            some(random, () -> c.pki(p -> p.caValidity(Duration.ofDays(1000))));
            some(
                    random,
                    () -> c.system(s -> s.repository("x.repo", "[x]\n# y: z\n").selinuxPermissive()));
            some(random, () -> c.system(s -> s.update().firewallOff()));
        });
    }

    private static void some(Random random, Runnable say) {
        if (random.nextInt(3) == 0) {
            say.run();
        }
    }

    private static <T> T some(Random random, T value, UnaryOperator<T> change) {
        return random.nextInt(3) == 0 ? change.apply(value) : value;
    }

    private static List<Host> hosts(Random random, String network, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(i ->
                        some(random, Host.of(network + i), h -> Host.of("h" + network.charAt(5) + i, h.address())))
                .map(h -> some(random, h, host -> host.port(2222)))
                .toList();
    }

    private static Endpoint endpoint(Random random, boolean docker) {
        if (random.nextInt(3) == 0) {
            var proxy = some(random, Endpoint.nodeProxy(), p -> p.port(8888));
            return random.nextBoolean()
                    ? Endpoint.existing("lb.example.org", 443)
                    : some(random, proxy, p -> p.nginx(n -> docker ? n.container() : n.packaged()));
        }
        var vip = Endpoint.vip(random.nextBoolean() ? "10.0.0.100" : "10.0.0.100/24");
        vip = some(random, vip, v -> v.on("eth0.5"));
        vip = some(random, vip, v -> v.port(8888).healthPort(8889));
        vip = some(random, vip, v -> v.routerId(7));
        vip = some(
                random, vip, v -> v.nginx(n -> docker ? n.container().image("r.example.org/nginx:1") : n.packaged()));
        return vip;
    }

    private static Cni network(Random random) {
        List<Function<String, Cni>> kinds =
                List.of(Cni::flannel, Cni::bridge, Cni::none, subnet -> Cni.manifest(subnet, "kind: A\nname: \"b\""));
        var cni = some(random, kinds.get(random.nextInt(4)).apply("10.244.0.0/16"), n -> n.nodePrefix(25));
        return cni.kind() == Cni.Kind.FLANNEL
                ? some(
                        random,
                        cni,
                        n -> n.image("r.example.org/f:1")
                                .pluginImage("r.example.org/p:1")
                                .backend("host-gw"))
                : cni;
    }

    private static Programs programs(Random random) {
        var archive = Programs.archive(folder.resolve("archive.tgz"));
        var key = "-----BEGIN PGP PUBLIC KEY BLOCK-----\n\nmQEN\n-----END PGP PUBLIC KEY BLOCK-----\n";
        return List.of(
                        Programs.present(),
                        Programs.folder(folder),
                        archive,
                        archive.cni(folder),
                        Programs.apt(a -> a.uri("https://mirror.example.org/k8s/")),
                        Programs.apt(
                                a -> a.uri("https://mirror.example.org/k8s/").key(key)))
                .get(random.nextInt(6));
    }

    private static Etcd etcd(Random random, boolean docker, List<Host> masters) {
        var etcd = some(random, Etcd.external(), e -> e.members(masters.getFirst()));
        etcd = some(
                random,
                etcd,
                e -> docker
                        ? e.container().image("r.example.org/etcd:v3.5.36")
                        : e.unit().programs(folder));
        etcd = some(random, etcd, e -> e.clientPort(12379).peerPort(12380).dataDir("/mnt/etcd"));
        return some(random, etcd, e -> e.extraArgs(flags(random)));
    }

    private static Map<String, String> flags(Random random) {
        var flags = new TreeMap<String, String>();
        for (int i = random.nextInt(4); i > 0; i--) {
            flags.put("flag-" + i, TEXTS.get(random.nextInt(TEXTS.size())));
        }
        return flags;
    }

    private static Map<String, Object> fields(Random random, int depth) {
        var fields = new TreeMap<String, Object>();
        for (int i = random.nextInt(5); i > 0; i--) {
            var name = random.nextInt(4) == 0 ? "x" + TEXTS.get(random.nextInt(TEXTS.size())) : "field" + i;
            fields.put(name, field(random, depth));
        }
        return fields;
    }

    private static Object field(Random random, int depth) {
        return switch (random.nextInt(depth > 0 ? 7 : 5)) {
            case 0 -> random.nextInt();
            case 1 -> random.nextLong() | 1L << 40;
            case 2 -> random.nextGaussian() * 1e9;
            case 3 -> random.nextBoolean();
            case 4 -> TEXTS.get(random.nextInt(TEXTS.size()));
            case 5 -> fields(random, depth - 1);
            default -> List.of(field(random, depth - 1), field(random, depth - 1));
        };
    }
}
