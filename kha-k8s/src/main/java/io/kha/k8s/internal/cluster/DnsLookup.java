package io.kha.k8s.internal.cluster;

import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.internal.objects.Doc;
import io.kha.internal.releases.SystemAddon;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Fleet;
import io.kha.k8s.internal.json.Pods;
import io.kha.step.Seen;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Read;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * {@code dns/lookup}: the cluster's DNS answers each node, and a pod on each node that has one. The node asks from within the pod's network,
 * so the pod needs no program for it.
 */
final class DnsLookup extends ApiCheck {
    /**
     * Sends a question to an address, once a second for five seconds, and prints the first bytes of the answer. Each time from another port,
     * as resolvers do: packets from the same one go on to a DNS pod that has just been replaced. dd makes one packet of the question: printf
     * may end a packet at each line feed, which is also the length of "kubernetes".
     */
    private static final String ASK = "for turn in 1 2 3 4 5; do exec 3<>\"/dev/udp/$0/53\" &&"
            + " printf \"$1\" | dd bs=512 iflag=fullblock >&3 2>/dev/null;"
            + " said=$(timeout 1 dd bs=512 count=1 <&3 2>/dev/null | od -An -tx1 -N8); [ -z \"$said\" ] || break; done;"
            + " echo \"$said\"";

    /** Asks from the host, then from a pod with a network of its own, and from a second one if a policy keeps the first from asking. */
    private static final String SCRIPT = "exec 2>/dev/null; echo \"host$(bash -c \"$0\" \"$1\" \"$2\")\";"
            + " lsns -n -t net -o PID,COMMAND | { pods=0 said=; while read -r pid command; do case $command in *pause)"
            + " pods=$((pods + 1)) said=$(nsenter --net=\"/proc/$pid/ns/net\" bash -c \"$0\" \"$1\" \"$2\");"
            + " [ -z \"$said\" ] && [ \"$pods\" = 1 ] || break ;; esac; done; [ \"$pods\" = 0 ] || echo \"pod$said\"; }";

    /** Who asked, the answer's code and how many addresses it has; nothing after the first if there was no answer. */
    private static final Pattern ANSWER = Pattern.compile("(host|pod)(?: .. .. .. .(.) .. .. .. (..))?");

    private static final String SERVICE = SystemAddon.DNS.path("Service");

    DnsLookup() {
        super("dns/lookup", Addons::hasDns, Pods.PATH, SERVICE);
    }

    /** The first name server that the kubelets give to pods. Other installers have their own, such as a cache on each node. */
    private static String server(Cluster cluster) {
        return cluster.kubeadm().kubelet().get("clusterDNS") instanceof List<?> own && !own.isEmpty()
                ? String.valueOf(own.getFirst())
                : cluster.clusterDns();
    }

    private static String name(Cluster cluster) {
        return "kubernetes.default.svc." + cluster.dnsDomain();
    }

    /** The question for the address of the API's service, as octal escapes of printf(1). */
    private static String question(Cluster cluster) {
        var question = new StringBuilder("kh\1\0\0\1\0\0\0\0\0\0");
        for (var label : name(cluster).split("\\.")) {
            question.append((char) label.length()).append(label);
        }
        question.append("\0\0")
                .append((char) (cluster.serviceSubnet().contains(":") ? 28 : 1))
                .append("\0\1");
        var escaped = new StringBuilder();
        for (byte each : question.toString().getBytes(StandardCharsets.ISO_8859_1)) {
            escaped.append(String.format(Locale.ROOT, "\\%03o", each));
        }
        return escaped.toString();
    }

    static Read.Command read(Cluster cluster) {
        return new Read.Command(
                List.of("bash", "-c", SCRIPT, ASK, server(cluster), question(cluster)), Duration.ofSeconds(25), true);
    }

    @Override
    List<Read<?>> ofNodes(Cluster cluster) {
        return List.of(read(cluster));
    }

    @Override
    void find(Seen api, Fleet fleet, Findings findings) {
        var cluster = fleet.cluster();
        if (!Pods.of(api).labelled("k8s-app", "kube-dns").anyReady()) {
            return; // dns/pods tells of that
        }
        if (Doc.object(api, SERVICE)
                .filter(it -> leadsNowhere(it, api, cluster))
                .isPresent()) {
            var select = "kubectl -n kube-system set selector service kube-dns k8s-app=kube-dns";
            findings.error(
                    "",
                    "the Service kube-system/kube-dns has no endpoints, because its selector matches no ready pod: pods cannot resolve names",
                    Remedies.of("run ", Remedies.command(List.of(), select)));
            return;
        }
        for (var node : fleet.answering(NodesReady.nodes(cluster))) {
            var answer = fleet.seen(node).get(read(cluster));
            if (answer.exit() != CommandAnswer.NO_PROGRAM) {
                answer.out()
                        .lines()
                        .forEach(line -> trouble(line, cluster)
                                .ifPresent(what -> findings.error(node.name(), what, remedies(cluster))));
            }
        }
    }

    /** A Service with another address is not in use, and one without a selector gets its endpoints from somebody else. */
    private static boolean leadsNowhere(Doc service, Seen api, Cluster cluster) {
        var selector = service.at("spec", "selector").texts().entrySet();
        return service.text("spec", "clusterIP").equals(cluster.clusterDns())
                && Pods.of(api).all().stream()
                        .filter(Pods::ready)
                        .noneMatch(pod ->
                                pod.at("metadata", "labels").texts().entrySet().containsAll(selector));
    }

    /** What is wrong with an answer. */
    private static Optional<String> trouble(String line, Cluster cluster) {
        var answer = ANSWER.matcher(line);
        if (!answer.matches()) {
            return Optional.empty();
        }
        var who = answer.group(1).equals("host") ? "the node" : "a pod on the node";
        var dns = "the cluster's DNS at " + server(cluster);
        if (answer.group(2) == null) {
            return Optional.of(dns + " does not answer " + who);
        }
        return answer.group(2).equals("0") && !answer.group(3).equals("00")
                ? Optional.empty()
                : Optional.of(dns + " does not know " + name(cluster) + " when " + who + " asks");
    }

    private static Remedies remedies(Cluster cluster) {
        return Remedies.of(
                "check that ",
                cluster.serviceProxy().isKubeProxy() ? "kube-proxy runs" : "the network replaces kube-proxy",
                " on the node, ",
                cluster.binaries().flatMap(Binaries::flanneld).isPresent()
                        ? "that Docker has userland-proxy off, without which a DNS pod does not reach itself, "
                        : "",
                "and that the pod network connects the node with the DNS pods. To find these pods, run ",
                Remedies.inspect(List.of(), "kubectl -n kube-system get pod -o wide"));
    }
}
