package io.kha.internal.recipe.hardening;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.util.Lists;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The pod security standards {@code baseline} and {@code restricted} for pods on Linux, as k8s.io/pod-security-admission checks them. */
final class PodStandard {
    private static final String CAPABILITIES =
            "AUDIT_WRITE|CHOWN|DAC_OVERRIDE|FOWNER|FSETID|KILL|MKNOD|NET_BIND_SERVICE|SETFCAP|SETGID|SETPCAP|SETUID|SYS_CHROOT";
    private static final String PROFILES = "RuntimeDefault|Localhost";
    private static final Set<String> VOLUMES =
            Set.of("name configMap csi downwardAPI emptyDir ephemeral image persistentVolumeClaim projected secret"
                    .split(" ", -1));
    /** By the minor version from which they are allowed. */
    private static final Map<Integer, String> SYSCTLS = Map.of(
            0,
                    "kernel.shm_rmid_forced|net.ipv4.(ip_local_port_range|tcp_syncookies|ping_group_range|ip_unprivileged_port_start)",
            27, "net.ipv4.ip_local_reserved_ports",
            29, "net.ipv4.(tcp_keepalive_time|tcp_keepalive_intvl|tcp_keepalive_probes|tcp_fin_timeout)",
            32, "net.ipv4.tcp_[rw]mem",
            37, "net.ipv4.(tcp_slow_start_after_idle|tcp_notsent_lowat)");

    private final NavigableSet<String> found = new TreeSet<>();
    private final JsonNode spec;
    private final int minor;
    private final List<JsonNode> containers;
    private final List<JsonNode> ofContainers;
    /** The security contexts of the containers and of the pod. */
    private final List<JsonNode> contexts;

    private final boolean userNamespace;

    private PodStandard(JsonNode spec, int minor) {
        this.spec = spec;
        this.minor = minor;
        containers = Stream.of("initContainers", "containers")
                .flatMap(list -> Lists.stream(spec.path(list)))
                .toList();
        ofContainers =
                containers.stream().map(each -> each.path("securityContext")).toList();
        contexts = Lists.with(ofContainers, spec.path("securityContext"));
        userNamespace = minor >= 35 && !spec.path("hostUsers").asBoolean(true);
    }

    /** The fields by which a pod, or a template of pods, violates a standard in a minor version of Kubernetes. */
    static NavigableSet<String> violations(JsonNode pod, boolean restricted, int minor) {
        var standard = new PodStandard(pod.path("spec"), minor);
        standard.baseline(pod.at("/metadata/annotations"));
        if (restricted) {
            standard.restricted();
        }
        return standard.found;
    }

    private void baseline(JsonNode annotations) {
        Stream.of("hostNetwork", "hostPID", "hostIPC")
                .filter(field -> spec.path(field).asBoolean(false))
                .forEach(found::add);
        forbid("hostPath", spec.path("volumes"), volume -> volume.hasNonNull("hostPath"));
        forbid(
                "hostPort",
                containers,
                each -> Lists.stream(each.path("ports"))
                        .anyMatch(port -> port.path("hostPort").asInt(0) != 0));
        forbid("host of a probe or hook", containers, each -> minor >= 34 && !all(each.findValues("host"), ""));
        forbid("capabilities", ofContainers, context -> !all(context.at("/capabilities/add"), CAPABILITIES));
        forbid(
                "sysctls",
                spec.at("/securityContext/sysctls"),
                sysctl -> SYSCTLS.entrySet().stream()
                        .noneMatch(safe -> minor >= safe.getKey()
                                && asText(sysctl.path("name")).matches(safe.getValue())));
        forbid(
                "appArmorProfile",
                annotations.properties(),
                note -> note.getKey().startsWith("container.apparmor.security.beta.kubernetes.io/")
                        && !asText(note.getValue()).matches("|runtime/default|localhost/.*"));
        allow("privileged", "false");
        allow("windowsOptions/hostProcess", "false");
        allow("appArmorProfile/type", PROFILES);
        allow("seccompProfile/type", PROFILES);
        allow("seLinuxOptions/type", "container_(init_|kvm_" + (minor >= 31 ? "|engine_" : "") + ")?t");
        allow("seLinuxOptions/user", "");
        allow("seLinuxOptions/role", "");
        allow("procMount", userNamespace ? ".*" : "Default");
    }

    private void restricted() {
        forbid(
                "type of a volume",
                spec.path("volumes"),
                volume -> !volume.has("hostPath")
                        && volume.properties().stream().anyMatch(field -> !VOLUMES.contains(field.getKey())));
        forbid(
                "capabilities",
                ofContainers,
                context -> !all(context.at("/capabilities/add"), "NET_BIND_SERVICE")
                        || Lists.stream(context.at("/capabilities/drop"))
                                .noneMatch(each -> asText(each).equals("ALL")));
        forbid(
                "allowPrivilegeEscalation",
                ofContainers,
                context -> context.path("allowPrivilegeEscalation").asBoolean(true));
        allow("procMount", "Default");
        require("seccompProfile/type");
        if (!userNamespace) {
            allow("runAsUser", "[1-9]\\d*");
            allow("runAsNonRoot", "true");
            require("runAsNonRoot");
        }
    }

    private <T> void forbid(String field, Iterable<T> parts, Predicate<T> violates) {
        if (Lists.stream(parts).anyMatch(violates)) {
            found.add(field.replaceFirst("/.*", ""));
        }
    }

    /** A field of security contexts has one of these values, or none. */
    private void allow(String field, String values) {
        forbid(field, contexts, context -> !context.at("/" + field).asString("").matches("|" + values));
    }

    /** The pod has the field, or each container has. */
    private void require(String field) {
        var ofPod = spec.at("/securityContext/" + field).asString("");
        forbid(
                field,
                ofContainers,
                context -> asText(context.at("/" + field), ofPod).isEmpty());
    }

    private static boolean all(Iterable<JsonNode> values, String allowed) {
        return Lists.stream(values).allMatch(value -> value.asString("").matches(allowed));
    }
}
