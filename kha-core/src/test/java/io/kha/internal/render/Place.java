package io.kha.internal.render;

import io.kha.Addon;
import io.kha.Addons;
import io.kha.Binaries;
import io.kha.Chart;
import io.kha.CloudProvider;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.ConfigFile;
import io.kha.ContainerRuntime;
import io.kha.ContainerdSettings;
import io.kha.Dns;
import io.kha.DualStack;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.ExistingEtcd;
import io.kha.Hardening;
import io.kha.Host;
import io.kha.Images;
import io.kha.Kubeadm;
import io.kha.Nginx;
import io.kha.Oidc;
import io.kha.OperatingSystem;
import io.kha.Pki;
import io.kha.Pool;
import io.kha.Programs;
import io.kha.Secret;
import io.kha.ServiceProxy;
import io.kha.SnapshotTimer;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullUnmarked;

/**
 * One place of a cluster that takes text.
 *
 * @param name the class and the setting
 * @param part what it is a setting of
 * @param method the setting
 * @param argument what the setting is given for a text, where that is not the text
 */
@NullUnmarked
record Place(String name, Part part, Method method, UnaryOperator<Object> argument) {
    /** Clusters to put a text into: between them they have every file and command that a cluster is made of. */
    static final Map<String, Function<Cluster.Builder, Cluster.Builder>> BASES = Map.of(
            "containerd",
            Place::good,
            "Docker",
            c -> good(c).kubernetes("1.20.2")
                    .runtime(ContainerRuntime.docker())
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s")))
                    .network(Cni.bridge("10.244.0.0/16")));

    /** These put hosts where the setters do. HostileTextTest has their texts. */
    private static final String HOST_CHANGES =
            "addMasters|addWorkers|addToPool|retire|replace|forget|takeOutForRepair|bringBack";

    private static final String PROGRAM = "/usr/bin/plain";

    /** A part of a cluster: the class that has its settings, one to begin with, and how it becomes part of a cluster. */
    record Part(String name, Class<?> type, Object value, BiConsumer<Cluster.Builder, Object> place) {}

    /** The cluster with a text in this place. */
    Cluster cluster(String base, String text) throws Exception {
        var builder = BASES.get(base).apply(Cluster.builder("prod"));
        var on = part.value instanceof Cluster.Builder ? builder : part.value;
        var arguments = Arrays.stream(method.getGenericParameterTypes())
                .map(t -> given(t, text, argument))
                .toArray();
        if (method.getName().matches("chart|install|cilium|calico")) {
            builder.addons(Addons.none().helm(Path.of("/bin/sh")));
        }
        if (method.getName().matches("cilium|calico")) { // NamedNetworkTest has bad versions
            arguments[1] = method.getName().equals("cilium") ? "1.20.0" : "3.32.1";
        }
        if (method.getName().equals("manifest")) { // a subnet alone would be taken for a file's name
            arguments[1] = "text: " + text;
        }
        if (method.getName().equals("extraArg")) { // the text is the second value of a repeated flag
            arguments[1] = "some-flag";
            arguments[2] = "plain";
        }
        if (method.getName().equals("providerId")) {
            arguments[0] = Samples.W1.name();
        }
        try {
            var made = method.invoke(on, arguments);
            if (part.type == Cluster.class) {
                return BASES.get(base).apply((Cluster.Builder) made).build();
            }
            part.place.accept(builder, made);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
        return builder.build();
    }

    private static Cluster.Builder good(Cluster.Builder builder) {
        return builder.kubernetes("1.36.2")
                .programs(Programs.present())
                .masters(Samples.M1, Samples.M2, Samples.M3)
                .workers(Samples.W1)
                .endpoint(Endpoint.vip("10.0.0.10/24").on("eth0").port(8443))
                .network(Cni.flannel("10.244.0.0/16"));
    }

    static List<Part> parts() {
        var vip = Endpoint.vip("10.0.0.10").on("eth0");
        var dual = DualStack.of("fd00:10:244::/56", "fd00:10:96::/112")
                .address("m1", "fd00::11")
                .address("m2", "fd00::12")
                .address("m3", "fd00::13")
                .address("w1", "fd00::21");
        var apt = Programs.apt(a -> a.uri("https://packages.example.org/k8s"));
        var existing = Etcd.existing(e -> e.endpoints("https://10.0.0.50:2379"))
                .existing()
                .orElseThrow();
        return List.of(
                new Part("", Cluster.Builder.class, Cluster.builder("prod"), (_, _) -> {}),
                new Part("etcd", Etcd.class, Etcd.external(), (c, v) -> c.etcd((Etcd) v)),
                new Part("etcd", ExistingEtcd.class, existing, (c, v) -> c.etcd(Etcd.existing(_ -> (ExistingEtcd) v))),
                new Part(
                        "pools",
                        Pool.class,
                        Pool.named("pool").hosts(List.of(Samples.W1)),
                        (c, v) -> c.pools((Pool) v)),
                new Part(
                        "serviceproxy",
                        ServiceProxy.class,
                        ServiceProxy.kubeProxy(),
                        (c, v) -> c.serviceProxy((ServiceProxy) v)),
                new Part(
                        "cloudprovider",
                        CloudProvider.class,
                        CloudProvider.external(),
                        (c, v) -> c.cloudProvider((CloudProvider) v)),
                new Part("addons", Addons.class, Addons.none(), (c, v) -> c.addons((Addons) v)),
                new Part("endpoint", Endpoint.class, vip, (c, v) -> c.endpoint((Endpoint) v)),
                new Part("endpoint", vip.getClass(), vip, (c, v) -> c.endpoint((Endpoint) v)),
                new Part("nginx", Nginx.class, vip.loadBalancer(), (c, v) -> c.endpoint(vip.nginx(_ -> (Nginx) v))),
                new Part("network", Cni.class, Cni.flannel("10.244.0.0/16"), (c, v) -> c.network((Cni) v)),
                new Part("dualstack", DualStack.class, dual, (c, v) -> c.dualStack((DualStack) v)),
                new Part("programs", Programs.class, apt, (c, v) -> c.programs((Programs) v)),
                new Part("programs", apt.getClass(), apt, (c, v) -> c.programs((Programs) v)),
                new Part("dns", Dns.class, Dns.defaults(), (c, v) -> c.dns(_ -> (Dns) v)),
                new Part("images", Images.class, Images.pulled(), (c, v) -> c.images((Images) v)),
                new Part("kubeadm", Kubeadm.class, Kubeadm.defaults(), (c, v) -> c.kubeadm((Kubeadm) v)),
                new Part(
                        "oidc",
                        Oidc.class,
                        Oidc.issuer("https://login.example.org"),
                        (c, v) -> c.kubeadm(k -> k.oidc(
                                ((Oidc) v).clientId().isEmpty() ? ((Oidc) v).clientId("kubernetes") : (Oidc) v))),
                new Part(
                        "binaries",
                        Binaries.class,
                        Binaries.units(),
                        (c, v) -> c.binaries((Binaries) v).programs(Programs.present())),
                new Part(
                        "maintenance",
                        SnapshotTimer.class,
                        SnapshotTimer.every(Duration.ofHours(1)),
                        (c, v) -> c.maintenance(m -> m.snapshots((SnapshotTimer) v))),
                new Part("hardening", Hardening.class, Hardening.cis(), (c, v) -> c.hardening((Hardening) v)),
                new Part(
                        "containerd",
                        ContainerdSettings.class,
                        ContainerdSettings.asFound(),
                        (c, v) -> c.system(s -> s.containerd(_ -> withItsRuntime((ContainerdSettings) v)))),
                new Part("pki", Pki.class, Pki.generated(), (c, v) -> c.pki((Pki) v)),
                new Part(
                        "system",
                        OperatingSystem.class,
                        OperatingSystem.asFound(),
                        (c, v) -> c.system((OperatingSystem) v)));
    }

    /** A default runtime has to be among the runtimes. */
    private static ContainerdSettings withItsRuntime(ContainerdSettings settings) {
        return settings.defaultRuntime()
                .map(name -> settings.runtimes(Map.of(name, PROGRAM)))
                .orElse(settings);
    }

    private static boolean takesText(Method m) {
        var types = List.of(m.getParameterTypes()); // a file or an address gives the same text as a string does
        return !types.contains(Path.class)
                && !types.contains(URI.class)
                && types.stream()
                        .anyMatch(t -> t == String.class
                                || t == String[].class
                                || t == Map.class
                                || t == Host.class
                                || t == Host[].class
                                || (t == Collection.class && m.toGenericString().contains("<io.kha.Host>"))
                                || t == Secret.class);
    }

    /** All places that there are, found by reflection. */
    static List<Place> all() {
        var places = new ArrayList<Place>();
        for (var part : parts()) {
            Arrays.stream(part.type.getMethods())
                    .filter(m -> m.getDeclaringClass() == part.type && takesText(m))
                    .filter(m -> !m.getName().equals("chartVersion")) // ChartDefinitionTest has the texts of charts
                    .filter(m -> !m.getName().matches(HOST_CHANGES))
                    .filter(m -> m.getReturnType() != void.class && m.getReturnType() != boolean.class)
                    .filter(m -> Modifier.isStatic(m.getModifiers())
                            ? part.value.getClass() == m.getReturnType()
                                    || m.getReturnType().isAssignableFrom(part.type)
                            : m.getReturnType() == part.type
                                    || m.getReturnType().isInstance(part.value))
                    .forEach(m -> {
                        var name = m.getDeclaringClass().getSimpleName() + "." + m.getName();
                        var types = List.of(m.getParameterTypes());
                        if (types.contains(Map.class)) {
                            places.add(new Place(name + " value", part, m, t -> Map.of("some-flag", t)));
                            var value = part.type == ContainerdSettings.class ? PROGRAM : "plain";
                            places.add(new Place(name + " key", part, m, t -> Map.of(t, value)));
                        } else if (types.contains(Host.class)
                                || types.contains(Host[].class)
                                || types.contains(Collection.class)) {
                            places.add(new Place(name + " name", part, m, t -> Host.of((String) t, "10.0.0.99")));
                            places.add(new Place(name + " address", part, m, t -> Host.of("benign", (String) t)));
                        } else {
                            places.add(new Place(name, part, m, t -> t));
                        }
                    });
        }
        var cluster = new Part("name", Cluster.class, "", (_, _) -> {});
        Arrays.stream(Cluster.class.getMethods())
                .filter(m -> m.getReturnType() == Cluster.Builder.class && takesText(m))
                .forEach(m -> places.add(new Place("Cluster.name", cluster, m, t -> t)));
        return places;
    }

    /** What a setter is given: the text in the form of its type, and what does not matter. */
    private static Object given(Type type, String text, UnaryOperator<Object> form) {
        if (type == String.class) {
            return text;
        } else if (type == String[].class) {
            return new String[] {text};
        } else if (type == Host.class) {
            return form.apply(text);
        } else if (type == Host[].class) {
            return new Host[] {(Host) form.apply(text)};
        } else if (type == Secret.class) {
            return Secret.of(text);
        } else if (type == Chart.class) { // ChartDefinitionTest has its own texts
            return Chart.of("network", "https://charts.example.org", "network", "1.0.0");
        } else if (type == Addon[].class) {
            return new Addon[] {(Chart) given(Chart.class, text, form)};
        } else if (type == ConfigFile.class) {
            return ConfigFile.text("plain");
        } else if (type == int.class) {
            return 6443;
        } else if (type instanceof ParameterizedType p && p.getRawType() == Map.class) {
            return form.apply(text);
        } else if (type instanceof ParameterizedType p && p.getRawType() == Collection.class) {
            return List.of(form.apply(text));
        } else if (type instanceof ParameterizedType p && p.getRawType() == UnaryOperator.class) {
            return UnaryOperator.identity();
        } else if (type instanceof Class<?> c && c.isEnum()) {
            return c.getEnumConstants()[0];
        }
        throw new IllegalStateException("how is a setting of this type given hostile text? " + type);
    }
}
