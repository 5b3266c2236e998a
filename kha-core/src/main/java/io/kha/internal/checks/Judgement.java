package io.kha.internal.checks;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Host;
import io.kha.internal.util.FlagValues;
import io.kha.internal.util.Ip;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Whether a flag or a kubelet field may go to all hosts, and whether it is dangerous on one. The checks of a definition, drift and adoption
 * all ask here, so that none of them advises what another refuses.
 *
 * @param why a clause about the setting, without its value, which may be secret
 */
public record Judgement(Kind kind, String why) {
    public static final String ETCD = "etcd";
    public static final String KUBELET = "kubelet";

    public enum Kind {
        FINE,
        /** It works only where something else was prepared for it, such as a file. */
        NEEDS_PREPARATION,
        LOWERS_SECURITY,
        LOWERS_AVAILABILITY,
        /** It lists hosts, which a definition would outlive. */
        OF_TODAYS_HOSTS,
        /** Each host needs its own value. */
        OF_ONE_HOST,
        /** kha or kubeadm derives it, and no definition may set it. */
        CONTROLLED,
        /** It destroys data at the component's next start. */
        DANGEROUS
    }

    /** Matches {@code PROGRAM NAME=VALUE}. The name has no dashes, so that a flag, its field and its variable share a rule. */
    private record Rule(Pattern setting, Judgement judgement) {
        Rule(Kind kind, String setting, String why) {
            this(Pattern.compile("(?is)" + setting), new Judgement(kind, why));
        }
    }

    private static final Judgement FINE = new Judgement(Kind.FINE, "");
    private static final String ON = "=" + FlagValues.TRUE;
    private static final String OFF = "=" + FlagValues.FALSE;
    private static final Pattern LISTENS = Pattern.compile("(?i).*(bind-?address|listen|advertise).*|address");
    private static final Pattern BETWEEN = Pattern.compile("[/,\\[\\]]|(?<=\\.\\d{1,3}):");

    // The first that matches counts.
    // spotless:off
    private static final List<Rule> RULES = List.of(
        new Rule(Kind.DANGEROUS, "etcd forceNewCluster" + ON,
                "at each start etcd drops all other members, and goes on as a separate cluster"),
        new Rule(Kind.CONTROLLED, "etcd (name|configFile|(data|wal)Dir|discovery(Srv)?|forceNewCluster|initialCluster(State|Token)?"
                + "|(advertiseClient|initialAdvertisePeer|listenClient|listenPeer)Urls|(peer)?((cert|key|trustedCa)File|clientCertAuth))=.*",
                "kha controls this flag"),
        new Rule(Kind.OF_ONE_HOST, "kubelet (providerId=|hostnameOverride=|(nodeIp|address)=(?!(0\\.0\\.0\\.0|::1?|127\\..*)$)).*",
                "its value must differ for each host"),
        new Rule(Kind.LOWERS_AVAILABILITY, "(controllerManager|scheduler) leaderElect" + OFF,
                "without leader election, the instances on several masters work against each other"),
        new Rule(Kind.LOWERS_AVAILABILITY, "etcd (unsafeNoFsync" + ON + "|strictReconfigCheck" + OFF + ")",
                "it turns off a protection of etcd's data or quorum"),
        new Rule(Kind.LOWERS_AVAILABILITY, "kubelet (runOnce" + ON + "|(registerNode|enableServer)" + OFF + ")"
                + "|apiserver enableBootstrapTokenAuth" + OFF,
                "with it, hosts cannot join or serve as nodes"),
        new Rule(Kind.LOWERS_SECURITY, "(apiserver|kubelet) authorization\\.?mode=.*AlwaysAllow.*",
                "AlwaysAllow turns off authorization"),
        new Rule(Kind.LOWERS_SECURITY, "kubelet ((anonymousAuth|authentication\\.anonymous\\.enabled)" + ON + "|readOnlyPort=[1-9].*)",
                "it lets clients use the kubelet without credentials"),
        new Rule(Kind.LOWERS_SECURITY, "apiserver serviceAccountLookup" + OFF + "|controllerManager useServiceAccountCredentials" + OFF
                + "|(controllerManager|scheduler) authenticationSkipLookup" + ON + "|etcd (peer)?autoTls" + ON
                + "|etcd (experimental)?peerSkipClientSanVerification" + ON,
                "it turns off a check of credentials"),
        new Rule(Kind.NEEDS_PREPARATION, "apiserver (apiAudiences|serviceAccount(Signing)?KeyFile|clientCaFile)=.*"
                + "|etcd (client|peer)CertAllowed(Cn|Hostname)=.*",
                "it decides which of the credentials in use are accepted"),
        new Rule(Kind.NEEDS_PREPARATION, "apiserver disableAdmissionPlugins=.*",
                "it turns off checks of requests that the other API servers make"),
        new Rule(Kind.NEEDS_PREPARATION, "kubelet [\\w.]*(conf|config|file|configDir|binDir|staticPodPath)=(?!/etc/kubernetes/\\w+/ca\\.crt$).+",
                "it names a file or directory that other hosts may lack"));
    // spotless:on

    /**
     * Judges a setting by itself.
     *
     * @param program {@link #ETCD}, or a component's key in a definition
     * @param value a text, the list of a repeated flag, or the tree of a field
     */
    public static Judgement of(String program, String name, Object value) {
        var settings = leaves(program + " " + name.replaceAll("[-_]", ""), JsonTrees.JSON.valueToTree(value))
                .toList();
        return RULES.stream()
                .filter(rule -> settings.stream().anyMatch(rule.setting().asMatchPredicate()))
                .map(Rule::judgement)
                .findFirst()
                .orElse(FINE);
    }

    /** Also judges the addresses of these hosts in the value. */
    public static Judgement of(String program, String name, Object value, List<Host> hosts, boolean stacked) {
        var alone = of(program, name, value);
        if (alone.kind == Kind.CONTROLLED || alone.kind == Kind.DANGEROUS) {
            return alone;
        }
        var text = value.toString();
        var listener = listener(name.equals("external-hostname") ? "advertised" : name, text, hosts);
        if (listener.isPresent()) {
            return new Judgement(
                    Kind.OF_ONE_HOST,
                    "the value has the address of " + listener.get() + ", but the other hosts would get it too");
        }
        boolean ofEtcd = stacked && name.equals("etcd-servers");
        if (!ofEtcd && !name.equals("master") && !name.equals("etcd-servers-overrides")) {
            return alone;
        }
        var named = hosts.stream()
                .filter(host -> text.contains("//" + Ip.bracketed(host.address()) + ":"))
                .toList();
        if (named.size() == 1 && !(ofEtcd && text.contains(","))) {
            var used = name.equals("master")
                    ? "instances use only the API server"
                    : "API servers use only the etcd member";
            return new Judgement(
                    Kind.LOWERS_AVAILABILITY, "all " + used + " on " + named.getFirst() + ", and fail with that host");
        }
        return ofEtcd
                ? new Judgement(
                        Kind.OF_TODAYS_HOSTS, "a fixed list of etcd members becomes wrong when a member is replaced")
                : alone;
    }

    private static Stream<String> leaves(String name, JsonNode value) {
        if (value.isObject()) {
            return value.properties().stream().flatMap(it -> leaves(name + "." + it.getKey(), it.getValue()));
        }
        return value.isArray()
                ? Lists.stream(value).flatMap(item -> leaves(name, item))
                : Stream.of(name + "=" + asText(value));
    }

    /** The host at whose address a setting has a component listen, or which it advertises. A client's setting may well name a host. */
    public static Optional<Host> listener(String name, String value, List<Host> hosts) {
        return LISTENS.matcher(name).matches()
                ? hosts.stream().filter(host -> hasAddress(value, host)).findFirst()
                : Optional.empty();
    }

    /** Whether a value has a host's address: alone, in a list or in a URL. */
    public static boolean hasAddress(String value, Host host) {
        return List.of(BETWEEN.split(value, -1)).contains(host.address());
    }

    /** Whether kha may put a setting that it found on hosts into a definition. If all hosts have it, some risks are taken already. */
    public boolean mayGoToAll(boolean allHaveIt) {
        return kind == Kind.FINE || (allHaveIt && (kind == Kind.NEEDS_PREPARATION || kind == Kind.LOWERS_SECURITY));
    }

    public boolean is(Kind other) {
        return kind == other;
    }

    /** Whether a kubelet's setting is one of which each host needs its own value. */
    public static boolean isOfOneKubelet(String name, Object value) {
        return of(KUBELET, name, value).is(Kind.OF_ONE_HOST);
    }
}
