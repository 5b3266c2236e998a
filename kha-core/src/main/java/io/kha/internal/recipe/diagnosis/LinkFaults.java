package io.kha.internal.recipe.diagnosis;

import io.kha.Diagnostic;
import io.kha.Diagnostic.Severity;
import io.kha.Host;
import io.kha.internal.model.NeededTraffic;
import io.kha.internal.model.NeededTraffic.Need;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Judges links by what their two ends have seen. Links with the same fault become one finding, for the host that they share. */
public final class LinkFaults {
    public static final String PORTS = "network/ports";
    public static final String MTU = "network/mtu";
    private static final String WHERE =
            ", in the firewalls of the hosts and of the network, such as a cloud's security groups";

    /** The listener gets no packet that the sender, or eBPF as with Cilium, passes on to a pod. */
    private static final String OF_SYSTEM = "if no Service or pod has taken this port, ";

    private static final int NAMED = 8;

    /** The text of a finding is {@code before}, the hosts, and {@code after}. */
    private record Fault(Severity severity, String check, String before, String after, String remedy) {}

    private record End(Host host, boolean sends) {}

    private final Map<Fault, List<Link>> faults = new LinkedHashMap<>();

    /**
     * Judges a link.
     *
     * @param sent the sender's answer, as the last word of each line by the words before it
     * @param arrived the same of the listener
     * @param unopened whether a firewall of one end may rightly keep a need's packets, so that no connection can be expected
     * @param mtus the MTU at each address
     */
    public void judge(
            Link link,
            Map<String, String> sent,
            Map<String, String> arrived,
            Predicate<Need> unopened,
            Map<String, Integer> mtus) {
        var over = link.target().equals(link.to().address())
                ? ""
                : link.target().contains(":") ? " over IPv6" : " over IPv4";
        int largest = -1;
        for (var need : link.needs()) {
            int size = Integer.parseInt(arrived.getOrDefault(link.source() + " " + Probe.key(need), "0"));
            var answer = sent.getOrDefault(link.target() + " " + Probe.key(need), "");
            if (size == 0 && !answer.equals("open")) { // a refusal alone may be a firewall's
                blocked(link, need, "packets for " + need + " do not get", over, "let " + need + " pass");
            } else if (need.protocol() == NeededTraffic.TCP && answer.isEmpty() && !unopened.test(need)) {
                blocked(
                        link,
                        need,
                        need + " gives no answers to packets that get",
                        over,
                        "let the answers of " + need + " pass");
            } else if (link.measures(need)) {
                largest = Math.max(largest, size);
            }
        }
        int own = mtus.getOrDefault(link.source(), 0);
        int other = mtus.getOrDefault(link.target(), own);
        if (largest < 0 || largest >= own) {
            return; // a closed port has its own finding
        }
        var lost = "packets of " + own + " bytes, the sender's MTU, do not get";
        if (largest < Probe.SMALL) {
            add(
                    link,
                    new Fault(
                            Severity.WARNING,
                            MTU,
                            "the MTU cannot be tested",
                            over + ", because SYN packets with data do not arrive",
                            "test it yourself, with `ping -M do -s SIZE`"));
        } else if (largest < Math.min(own, other)) {
            add(
                    link,
                    new Fault(
                            Severity.ERROR,
                            MTU,
                            lost,
                            over + "; the largest that arrived had " + largest,
                            "raise the MTU of the network between them, or lower the MTU of all hosts' interfaces to "
                                    + largest));
        } else { // TCP agrees on the smaller size
            add(
                    link,
                    new Fault(
                            Severity.WARNING,
                            MTU,
                            lost,
                            over + ", where the MTU is " + other + ", so large UDP packets are lost",
                            "give the interfaces of all hosts the same MTU"));
        }
    }

    private void blocked(Link link, Need need, String what, String over, String remedy) {
        add(
                link,
                new Fault(
                        need.vital() ? Severity.ERROR : Severity.WARNING,
                        PORTS,
                        what,
                        over + "; " + need.user() + " needs them",
                        (need.vital() ? "" : OF_SYSTEM) + remedy + WHERE));
    }

    private void add(Link link, Fault fault) {
        faults.computeIfAbsent(fault, _ -> new ArrayList<>()).add(link);
    }

    public List<Diagnostic> findings() {
        var findings = new ArrayList<Diagnostic>();
        faults.forEach((fault, links) -> others(links).forEach((end, others) -> {
            var name = end.host().name();
            var way = end.sends() ? " from " + name + " to " + names(others) : " from " + names(others) + " to " + name;
            findings.add(Diagnostic.finding(
                    fault.severity(), fault.check(), name, fault.before() + way + fault.after(), fault.remedy()));
        }));
        return findings;
    }

    /** Gives each link to the end that has more of these links. */
    private static Map<End, List<Host>> others(List<Link> links) {
        var counts = new HashMap<Host, Integer>();
        links.forEach(link -> List.of(link.from(), link.to()).forEach(host -> counts.merge(host, 1, Integer::sum)));
        var others = new LinkedHashMap<End, List<Host>>();
        for (var link : links) {
            boolean sends = counts.getOrDefault(link.from(), 0) > counts.getOrDefault(link.to(), 0);
            others.computeIfAbsent(new End(sends ? link.from() : link.to(), sends), _ -> new ArrayList<>())
                    .add(sends ? link.to() : link.from());
        }
        return others;
    }

    /** The names of the first hosts, and how many more there are. */
    public static String names(List<Host> hosts) {
        return Lists.first(NAMED, hosts.stream().map(Host::name).toList());
    }
}
