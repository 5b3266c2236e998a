package io.kha.internal.releases;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What the automated checks of the CIS Kubernetes benchmark, version 1.12, ask of flags and fields. The definition and verify use the same rules. */
public final class Benchmark {
    public static final String APISERVER = "kube-apiserver";
    public static final String MANAGER = "kube-controller-manager";
    public static final String SCHEDULER = "kube-scheduler";
    public static final String KUBELET = "kubelet";
    public static final String PROXY = "kube-proxy";
    public static final String ETCD = "etcd";

    /** The number of rules that are kha's, and not the benchmark's. */
    private static final String OWN = "";

    /** @param words what a value has to be, as the end of a sentence */
    private record Demand(String words, boolean needed, Predicate<String> holds) {
        Demand orUnset() {
            return new Demand(words, false, holds);
        }
    }

    /** One flag of a program, and the field that says the same in its configuration file, if there is one. */
    public static final class Rule {
        private final String number;
        private final String program;
        private final String flag;
        private final String field;
        private final Demand demand;

        private Rule(String number, String program, String flag, String field, Demand demand) {
            this.number = number;
            this.program = program;
            this.flag = flag;
            this.field = field;
            this.demand = demand;
        }

        /** The value that counts: a flag wins over a field. */
        private Optional<String> value(Map<String, String> flags, Map<?, ?> fields) {
            @Nullable Object value = field.isEmpty() ? null : fields;
            for (var name : field.split("\\.", -1)) {
                value = value instanceof Map<?, ?> map ? map.get(name) : null;
            }
            return Optional.ofNullable(flags.containsKey(flag) ? flags.get(flag) : value)
                    .map(String::valueOf);
        }

        /** Whether the settings have a value for it, and that value fails. */
        public boolean isContradicted(Map<String, String> flags, Map<?, ?> fields) {
            return value(flags, fields).filter(demand.holds().negate()).isPresent();
        }

        /** Whether a program with exactly these settings fails. */
        public boolean fails(Map<String, String> flags, Map<?, ?> fields) {
            return value(flags, fields).map(demand.holds().negate()::test).orElse(demand.needed());
        }

        /** The setting's name as these settings have it. */
        public String name(Map<String, String> flags) {
            return field.isEmpty() || flags.containsKey(flag) ? "flag " + flag : "field " + field;
        }

        /** The rule in words. It has no value of the settings, which could be secret. */
        public String words(Map<String, String> flags) {
            return program + "'s " + name(flags) + " should " + demand.words()
                    + (number.equals(OWN) ? "" : " (CIS " + number + ")");
        }
    }

    private static final Demand SET = new Demand("be set", true, value -> !value.isEmpty());
    private static final Demand UNSET = new Demand("not be set", false, _ -> false);
    private static final Demand LOOPBACK = new Demand("be 127.0.0.1", false, List.of("127.0.0.1", "::1")::contains);

    private static final List<Rule> RULES = List.of(
            rule("1.2.2", APISERVER, "token-auth-file", UNSET),
            rule("1.2.4", APISERVER, "kubelet-client-certificate", SET),
            rule("1.2.4", APISERVER, "kubelet-client-key", SET),
            rule("1.2.5", APISERVER, "kubelet-certificate-authority", SET),
            rule("1.2.6", APISERVER, "authorization-mode", lacks("AlwaysAllow")),
            rule("1.2.7", APISERVER, "authorization-mode", has("Node")),
            rule("1.2.8", APISERVER, "authorization-mode", has("RBAC")),
            rule("1.2.10", APISERVER, "enable-admission-plugins", lacks("AlwaysAdmit")),
            rule("1.2.12", APISERVER, "disable-admission-plugins", lacks("ServiceAccount")),
            rule("1.2.13", APISERVER, "disable-admission-plugins", lacks("NamespaceLifecycle")),
            rule("1.2.14", APISERVER, "enable-admission-plugins", has("NodeRestriction")),
            rule("1.2.15", APISERVER, "profiling", is("false")),
            rule("1.2.16", APISERVER, "audit-log-path", SET),
            rule("1.2.17", APISERVER, "audit-log-maxage", atLeast(30)),
            rule("1.2.18", APISERVER, "audit-log-maxbackup", atLeast(10)),
            rule("1.2.19", APISERVER, "audit-log-maxsize", atLeast(100)),
            rule("1.2.21", APISERVER, "service-account-lookup", is("true").orUnset()),
            rule("1.2.22", APISERVER, "service-account-key-file", SET),
            rule("1.2.23", APISERVER, "etcd-certfile", SET),
            rule("1.2.23", APISERVER, "etcd-keyfile", SET),
            rule("1.2.24", APISERVER, "tls-cert-file", SET),
            rule("1.2.24", APISERVER, "tls-private-key-file", SET),
            rule("1.2.25", APISERVER, "client-ca-file", SET),
            rule("1.2.26", APISERVER, "etcd-cafile", SET),
            rule("1.2.30", APISERVER, "service-account-extend-token-expiration", is("false")),
            rule(OWN, APISERVER, "audit-policy-file", SET),
            rule(OWN, APISERVER, "disable-admission-plugins", lacks("PodSecurity")),
            rule("1.3.2", MANAGER, "profiling", is("false")),
            rule("1.3.3", MANAGER, "use-service-account-credentials", is("true")),
            rule("1.3.4", MANAGER, "service-account-private-key-file", SET),
            rule("1.3.5", MANAGER, "root-ca-file", SET),
            rule("1.3.6", MANAGER, "feature-gates", lacks("RotateKubeletServerCertificate=false")),
            rule("1.3.7", MANAGER, "bind-address", LOOPBACK),
            rule("1.4.1", SCHEDULER, "profiling", is("false")),
            rule("1.4.2", SCHEDULER, "bind-address", LOOPBACK),
            rule("2.1", ETCD, "cert-file", SET),
            rule("2.1", ETCD, "key-file", SET),
            rule("2.2", ETCD, "client-cert-auth", is("true")),
            rule("2.3", ETCD, "auto-tls", is("false").orUnset()),
            rule("2.4", ETCD, "peer-cert-file", SET),
            rule("2.4", ETCD, "peer-key-file", SET),
            rule("2.5", ETCD, "peer-client-cert-auth", is("true")),
            rule("2.6", ETCD, "peer-auto-tls", is("false").orUnset()),
            // In a configuration file the first two have these values by default. Without the third no apiserver
            // reaches the kubelet.
            new Rule(
                    "4.2.1",
                    KUBELET,
                    "anonymous-auth",
                    "authentication.anonymous.enabled",
                    is("false").orUnset()),
            new Rule("4.2.2", KUBELET, "authorization-mode", "authorization.mode", lacks("AlwaysAllow")),
            new Rule("4.2.3", KUBELET, "client-ca-file", "authentication.x509.clientCAFile", SET.orUnset()),
            new Rule(
                    "4.2.6",
                    KUBELET,
                    "make-iptables-util-chains",
                    "makeIPTablesUtilChains",
                    is("true").orUnset()),
            new Rule(
                    "4.2.10",
                    KUBELET,
                    "rotate-certificates",
                    "rotateCertificates",
                    is("true").orUnset()),
            new Rule(
                    "4.3.1",
                    PROXY,
                    "metrics-bind-address",
                    "metricsBindAddress",
                    new Demand("be 127.0.0.1", false, value -> value.matches("(127\\.0\\.0\\.1(:[0-9]+)?)?"))));

    private Benchmark() {}

    /** The rules for a program. */
    public static List<Rule> of(String program) {
        return RULES.stream().filter(rule -> rule.program.equals(program)).toList();
    }

    private static Rule rule(String number, String program, String flag, Demand demand) {
        return new Rule(number, program, flag, "", demand);
    }

    private static Demand is(String wanted) {
        return new Demand(
                "be " + wanted, true, value -> value.toLowerCase(Locale.ROOT).equals(wanted));
    }

    private static Demand has(String word) {
        return new Demand(
                "have " + word,
                true,
                value -> Arrays.stream(value.split(",", -1)).map(String::strip).anyMatch(word::equals));
    }

    private static Demand lacks(String word) {
        return new Demand("not have " + word, false, has(word).holds().negate());
    }

    private static Demand atLeast(int least) {
        return new Demand(
                "be at least " + least, true, value -> value.matches("[0-9]{1,9}") && Integer.parseInt(value) >= least);
    }
}
