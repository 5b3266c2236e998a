package io.kha.internal.definition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.AptPrograms;
import io.kha.Authority;
import io.kha.CloudProvider;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Hardening;
import io.kha.Host;
import io.kha.HttpProxy;
import io.kha.Images;
import io.kha.Kubeadm;
import io.kha.Maintenance;
import io.kha.Nginx;
import io.kha.NodeProxy;
import io.kha.Pki;
import io.kha.Pool;
import io.kha.Programs;
import io.kha.Vip;
import io.kha.Wording;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks that every setting of the builders has a key in definitions. */
class SettingsTest {
    /** Setters whose key has another name, and setters without a choice. */
    private static final Set<String> OTHERS = Set.of(
            "Builder.chartVersion", // version of a chart
            "Builder.downloadEnvironment", // of the machine, so no definition has it
            "Builder.addMasters", // masters
            "Builder.addWorkers", // workers
            "Builder.addToPool", // hosts of a pool
            "Builder.retire", // leaving
            "Builder.forget", // leaving
            "Builder.replace", // leaving
            "Builder.takeOutForRepair", // outForRepair
            "Builder.bringBack", // outForRepair
            "Addons.add", // install
            "Addons.replace", // install
            "OperatingSystem.file", // files
            "ConfigFile.asPublic", // public
            "ConfigFile.mastersOnly", // a key of each file in a map
            "SshLogin.forHost", // ssh of a host
            "Maintenance.noSnapshots", // snapshots: none
            "Dns.zone", // zones
            "Downloads.site", // sites
            "Downloads.version", // versions
            "Downloads.digest", // digests
            "Vip.keepalived", // the only choice
            "Kubeadm.extraArg", // extraArgs: {PROGRAM: {NAME: [..]}}
            "Kubeadm.file", // files: {PROGRAM: {NAME: ..}}
            "NodeProxy.port", // nodeProxy: PORT
            "Etcd.container", // mode: container
            "Etcd.unit", // mode: unit
            "Nginx.container", // mode: container
            "Nginx.packaged"); // mode: packaged

    private static final List<Class<?>> BUILDERS = List.of(
            Cluster.Builder.class,
            Host.class,
            Etcd.class,
            io.kha.ExistingEtcd.class,
            Endpoint.class,
            Vip.class,
            NodeProxy.class,
            Nginx.class,
            Cni.class,
            CloudProvider.class,
            Hardening.class,
            io.kha.Addons.class,
            io.kha.Chart.class,
            io.kha.Manifests.class,
            Programs.class,
            Programs.Archive.class,
            AptPrograms.class,
            io.kha.Downloads.class,
            Images.class,
            HttpProxy.class,
            Kubeadm.class,
            io.kha.Oidc.class,
            io.kha.ConfigFile.class,
            Pki.class,
            Maintenance.class,
            io.kha.Gate.class,
            io.kha.OperatingSystem.class,
            io.kha.ContainerdSettings.class,
            io.kha.Binaries.class,
            io.kha.SnapshotTimer.class,
            io.kha.Dns.class,
            io.kha.SshLogin.class,
            Pool.class,
            Authority.class);

    @Test
    void everySetterHasItsKey() {
        var keys = new TreeSet<String>();
        collect(Settings.CLUSTER, keys);
        Settings.CLUSTER.keys().forEach(key -> words(key.codec(), keys));
        var without = BUILDERS.stream()
                .flatMap(type -> Arrays.stream(type.getDeclaredMethods())
                        .filter(method -> isSetter(type, method))
                        .map(method -> type.getSimpleName() + "." + method.getName()))
                .filter(setter -> !setter.contains(".without")) // a definition leaves the entry out
                .filter(setter -> !OTHERS.contains(setter) && !keys.contains(setter.replaceFirst(".*\\.", "")))
                .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(Set.of(), without);
    }

    /** Whether a method returns a changed value, or creates one kind of the type. */
    private static boolean isSetter(Class<?> type, Method method) {
        boolean kind = type.isInterface() || type == Cni.class;
        return Modifier.isPublic(method.getModifiers())
                && type.isAssignableFrom(method.getReturnType())
                && !method.isSynthetic()
                && (kind || !Modifier.isStatic(method.getModifiers()));
    }

    private static void collect(Section<?, ?> section, Set<String> keys) {
        for (var key : section.keys()) {
            keys.add(key.name());
            key.codec().sections().forEach(s -> collect(s, keys));
        }
    }

    private static void words(Codec<?> codec, Set<String> words) {
        if (codec instanceof ChoiceCodec<?> choice) {
            words.addAll(choice.words());
        }
    }

    @Test
    void everyExampleIsReadAsItStands() {
        var wrong = new TreeMap<String, String>();
        examples(Settings.CLUSTER, wrong);
        assertEquals(new TreeMap<>(), wrong);
    }

    private static <R, W> void examples(Section<R, W> section, Map<String, String> wrong) {
        for (var key : section.keys()) {
            var context = new ReadContext(java.util.Optional.empty(), Wording.JAVA, Purpose.CHANGE, null);
            var fields = YamlReader.read(key.toString(), context).orElseThrow();
            var read = key.codec().read(fields.fields().get(key.name()), "", context);
            var said = context.all(List.of()).stream()
                    .map(Object::toString)
                    .filter(problem -> !problem.contains("no such file"))
                    .collect(Collectors.joining());
            if (read.isEmpty() && !key.toString().contains("file:") || !said.isEmpty()) {
                wrong.put(key.toString(), said);
            }
            key.codec().sections().forEach(s -> examples(s, wrong));
        }
    }
}
