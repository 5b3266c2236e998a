package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every setter that takes text is found by reflection, and given text that could break a line, and text without end. */
@NullUnmarked
@Tag("slow")
class HostileTextTest {
    private static final List<String> HOSTILE = List.of(
            "1.36.2\n0",
            "a\u0000b",
            "a\u001b[2Jb",
            "a\rb",
            "a\u2028b",
            "a\u202eb",
            "a.".repeat(1 << 19),
            "/a".repeat(1 << 19),
            "1".repeat(1 << 20));

    /** These refuse an unknown host at once. */
    private static final List<String> LOOK_UP_HOSTS = List.of("retire", "takeOutForRepair", "bringBack", "forget");

    /** A part of a cluster, and how it becomes one. */
    record Part(Object value, BiConsumer<Cluster.Builder, Object> place) {
        Stream<Setter> setters() {
            return Arrays.stream(value.getClass().getMethods())
                    .filter(m -> !Modifier.isStatic(m.getModifiers()) && m.getDeclaringClass() != Object.class)
                    .filter(m -> m.getParameterCount() == 1
                            && (m.getParameterTypes()[0] == String.class || m.getParameterTypes()[0] == String[].class))
                    .filter(m -> m.getReturnType().isInstance(value))
                    .map(m -> new Setter(m, this));
        }
    }

    record Setter(Method method, Part part) {
        Object call(Object on, String text) throws ReflectiveOperationException {
            Object argument = method.getParameterTypes()[0] == String.class ? text : new String[] {text};
            return method.invoke(on, argument);
        }

        @Override
        public String toString() {
            return method.getDeclaringClass().getSimpleName() + "." + method.getName();
        }
    }

    private static Cluster.Builder good() {
        return Cluster.builder("prod")
                .kubernetes("1.36.2")
                .programs(Programs.present())
                .masters("10.0.0.1")
                .network(Cni.flannel("10.244.0.0/16"));
    }

    static Stream<Setter> setters() {
        var vip = Endpoint.vip("10.0.0.10").on("eth0");
        return Stream.of(
                        new Part(good(), (_, _) -> {}),
                        new Part(Etcd.external(), (c, v) -> c.etcd((Etcd) v)),
                        new Part(vip, (c, v) -> c.endpoint((Endpoint) v)),
                        new Part(vip.loadBalancer(), (c, v) -> c.endpoint(vip.nginx(_ -> (Nginx) v))),
                        new Part(Cni.flannel("10.244.0.0/16"), (c, v) -> c.network((Cni) v)),
                        new Part(Programs.apt(), (c, v) -> c.programs((Programs) v)),
                        new Part(Binaries.units(), (c, v) -> c.binaries((Binaries) v)),
                        new Part(Hardening.cis(), (c, v) -> c.hardening((Hardening) v)),
                        new Part(Images.pulled(), (c, v) -> c.images((Images) v)),
                        new Part(SshLogin.defaults(), (c, v) -> c.ssh(s -> s.forHost("10.0.0.1", _ -> (SshLogin) v))),
                        new Part(Dns.defaults(), (c, v) -> c.dns(_ -> (Dns) v)),
                        new Part(Downloads.defaults(), (c, v) -> c.downloads(_ -> (Downloads) v)),
                        new Part(Maintenance.defaults(), (c, v) -> c.maintenance(_ -> (Maintenance) v)),
                        new Part(
                                SnapshotTimer.every(Duration.ofHours(1)),
                                (c, v) -> c.maintenance(m -> m.snapshots((SnapshotTimer) v))),
                        new Part(
                                Oidc.issuer("https://login.example.org").clientId("kubernetes"),
                                (c, v) -> c.kubeadm(k -> k.oidc((Oidc) v))),
                        new Part(Kubeadm.defaults(), (c, v) -> c.kubeadm((Kubeadm) v)))
                .flatMap(Part::setters);
    }

    @ParameterizedTest
    @MethodSource("setters")
    void text_thatCouldBreakALine_orIsEndless_isRefusedAndNotRepeated(Setter setter) throws Exception {
        for (String text : HOSTILE) {
            var builder = good();
            var on = setter.part().value() instanceof Cluster.Builder
                    ? builder
                    : setter.part().value();
            if (LOOK_UP_HOSTS.contains(setter.method().getName())) {
                var e = assertThrows(InvocationTargetException.class, () -> setter.call(on, text));
                var message = assertInstanceOf(IllegalArgumentException.class, e.getCause())
                        .getMessage();
                assertTrue(isHarmless(message) && message.lines().count() == 1, message);
                continue;
            }
            setter.part().place().accept(builder, setter.call(on, text));
            refused(builder, text);
        }
    }

    @Test
    void setters_areAllFound() {
        var names = setters().map(Setter::toString).sorted().toList();
        assertEquals(
                "[AptPrograms.key, AptPrograms.uri, AptPrograms.version, Binaries.dnsImage, Binaries.flanneld, Binaries.packages, Builder.addMasters, Builder.addWorkers,"
                        + " Builder.bringBack, Builder.dnsDomain, Builder.forget,"
                        + " Builder.kubernetes, Builder.leaving, Builder.masters, Builder.outForRepair, Builder.retire, Builder.serviceSubnet, Builder.takeOutForRepair, Builder.workers, Cni.backend,"
                        + " Cni.image, Cni.pluginImage, Cni.podSubnet, Cni.policyImage, Dns.upstream, Downloads.mirror, Downloads.user, Etcd.dataDir, Etcd.image, Etcd.members, Hardening.exempt, Hardening.podSecurity,"
                        + " Images.repository, Kubeadm.admissionConfig, Kubeadm.auditPolicy, Kubeadm.authenticationConfig, Kubeadm.certSans, Kubeadm.certificatesDir,"
                        + " Kubeadm.ignorePreflight, Kubeadm.kubectlUsers, Kubeadm.schedulerConfig, Kubeadm.stopAccepting, Maintenance.hostUpdate, Maintenance.maxUnavailable, Nginx.image,"
                        + " Oidc.ca, Oidc.clientId, Oidc.groupsClaim, Oidc.groupsPrefix, Oidc.usernameClaim, Oidc.usernamePrefix, SnapshotTimer.folder, SshLogin.address, SshLogin.jump, SshLogin.user, Vip.on]",
                names.toString());
    }

    @Test
    void factories_refuseItToo() {
        for (String text : HOSTILE) {
            refused(good().endpoint(Endpoint.vip(text).on("eth0")), text);
            refused(good().endpoint(Endpoint.vip("10.0.0.10/" + text).on("eth0")), text);
            refused(good().endpoint(Endpoint.existing(text, 6443)), text);
            refused(good().network(Cni.bridge(text)), text);
            refused(good().dns(d -> d.zone(text, text).limits(java.util.Map.of(text, text, "cpu", text))), text);
            refused(good().downloads(d -> d.site(text, text).site("github.com", text)), text);
            refused(good().downloads(d -> d.version(text, text).version("etcd", text)), text);
            refused(
                    good().downloads(d ->
                            d.digest(text, text).digest("get.helm.sh/helm-v4.2.0-linux-amd64.tar.gz", text)),
                    text);
            var helm = Addons.none().helm(Path.of("/bin/sh"));
            var chart = Chart.of("a", "oci://example.org", "a", "1.0.0");
            Stream.of(
                            chart.name(text),
                            chart.namespace(text),
                            chart.podSecurity(text),
                            chart.ca(text + "x"),
                            Chart.of("a", text, "1.0.0"),
                            chart.secretValue(text, Secret.of("a")),
                            Chart.of("a", text, "a", "1.0.0"),
                            Chart.of("a", "oci://example.org", text, "1.0.0"),
                            Chart.of("a", "oci://example.org", "a", text))
                    .forEach(bad -> refused(good().addons(helm.add(List.of(bad))), text));
            refused(good().addons(helm.purge(text)), text);
            refused(good().addons(helm.keep(text)), text);
            refused(good().workers(Host.of(text, "10.0.0.2")), text);
            refused(good().pki(p -> p.clusterCa(text, Secret.of(text))), text);
            refused(good().kubeadm(k -> k.kubeProxy(java.util.Map.of(text, 1))), text);
            assertThrows(IllegalArgumentException.class, () -> Version.parse(text));
            assertThrows(IllegalArgumentException.class, () -> Hosts.range(text, 2));
        }
    }

    @Test
    void name_isShownEscaped() {
        var e = assertThrows(
                InvalidClusterException.class,
                () -> Cluster.builder("a\u001b[2J\nb").kubernetes("1.36.2").build());
        assertTrue(e.getMessage().startsWith("cluster \"a\\u001b[2J\\u000ab\" is not valid:\n"), e.getMessage());
    }

    private static boolean isHarmless(String message) {
        return message.length() < 2000
                && message.replace("\n", "").codePoints().noneMatch(c -> c < ' ' || c == 0x2028 || c == 0x202e);
    }

    private static void refused(Cluster.Builder builder, String text) {
        var e = assertThrows(InvalidClusterException.class, builder::build, () -> "accepted: " + text);
        assertTrue(isHarmless(e.getMessage()), e.getMessage());
        assertEquals(e.problems().size(), e.getMessage().lines().count() - 1, e.getMessage());
    }
}
