package io.kha.internal.checks;

import io.kha.Endpoint;
import io.kha.Host;
import io.kha.NodeProxy;
import io.kha.OperatingSystem;
import io.kha.internal.model.Draft;
import io.kha.internal.model.KernelNeeds;
import io.kha.internal.model.PortRange;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.internal.util.NameForms;
import io.kha.internal.util.Shown;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Checks the packages, services, modules, kernel settings and ports of the cluster and of its pools. */
final class SystemNamesCheck implements Check {
    /** apt removes a package whose name is followed by a dash. */
    private static final Pattern PACKAGE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.+-]{0,99}[A-Za-z0-9+]");

    private static final Pattern OWN_PACKAGE = Pattern.compile(
            "kube(adm|let|ctl)|containerd(\\.io)?|docker(\\.io|-ce|-engine)?|runc|moby-(engine|containerd|runc)");
    private static final Pattern UNIT =
            Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.:-]{0,99}(@[A-Za-z0-9_:-][A-Za-z0-9_.:-]{0,99})?");
    private static final Pattern OWN_UNIT = Pattern.compile(
            "(kubelet|containerd|docker|flanneld|kha-.*|kube-(apiserver|controller-manager|scheduler|proxy))(\\.service|\\.socket)?");
    private static final String POWER =
            "(soft-)?reboot|poweroff|halt|kexec|exit|suspend|(suspend-then-)?hibernate|hybrid-sleep";
    private static final Pattern ENDS_HOST = Pattern.compile(
            "(" + POWER + "|shutdown|final|umount|sleep|ctrl-alt-del|factory-reset|runlevel[016])\\.target|systemd-("
                    + POWER + ")(\\.service)?|(rescue|emergency)(\\.service|\\.target)?");
    private static final Pattern MODULE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,54}");

    /** A slash stands for a dot in the name of an interface. */
    private static final Pattern SETTING = Pattern.compile("(?=.{1,200}$)[a-z]\\w*(\\.\\w[\\w/-]*)+");

    private static final Pattern OF_KUBE_PROXY =
            Pattern.compile("net\\.(netfilter\\.)?nf_conntrack_(max|tcp_timeout_(established|close_wait))");

    @Override
    public void check(Draft draft, Findings findings) {
        names("system", draft.system(), true, draft, findings);
        var nodes = Lists.concat(draft.masters(), draft.workers()).stream()
                .map(Host::name)
                .collect(Collectors.toSet());
        draft.system().hosts().forEach((name, address) -> resolved(name, address, nodes, findings));
        var members = draft.poolHosts();
        for (int i = 0; i < draft.pools().size(); i++) {
            var pool = draft.pools().get(i);
            var system = pool.system();
            var where = "pools[" + i + "].system";
            var masters = pool.isMasters() || members.get(i).stream().anyMatch(draft.masters()::contains);
            names(where, system, masters, draft, findings);
            if (!system.repositories().isEmpty()
                    || !system.files().isEmpty()
                    || !system.hosts().isEmpty()
                    || system.proxy().isPresent()
                    || system.updated()
                    || system.isSelinuxPermissive()
                    || system.isFirewallOff()) {
                findings.error(
                        where,
                        "a pool cannot have its own `repositories`, `files`, `hosts`, `proxy`, `update`, `selinuxPermissive` or `firewallOff`",
                        "set these in the cluster's top-level `system`");
            }
        }
    }

    private static void resolved(String name, String address, Set<String> nodes, Findings findings) {
        var where = "system.hosts." + Shown.plain(name);
        if (!NameForms.dnsName(name)) {
            findings.error(where, Shown.quoted(name) + " is not a DNS name", NameForms.DOMAIN_REMEDY);
        } else if (!address.matches("[\\p{XDigit}.:]+") || Ip.address(address).isEmpty()) {
            findings.error(where, Shown.quoted(address) + " is not an IP address", "write one, such as 10.0.0.80");
        } else if (name.equals("localhost") || nodes.contains(name)) {
            findings.error(
                    where, "/etc/hosts has this name already, for a host of the cluster", KeyEdits.remove("the entry"));
        }
    }

    private static void names(String where, OperatingSystem system, boolean masters, Draft draft, Findings findings) {
        var packages = Map.of(
                "packages",
                system.packages(),
                "debianPackages",
                system.debianPackages(),
                "rhelPackages",
                system.rhelPackages());
        var services = Lists.concat(draft.system().services(), system.services());
        new TreeMap<>(packages)
                .forEach((key, names) -> each(where + "." + key, names, (place, name) -> {
                    if (!PACKAGE.matcher(name).matches()) {
                        findings.error(
                                place,
                                Shown.quoted(name) + " is not the name of a package",
                                "write one name without a version, such as open-iscsi");
                    } else if (OWN_PACKAGE.matcher(name).matches()) {
                        findings.error(
                                place,
                                "kha manages the installation of " + name + " itself",
                                KeyEdits.remove("the package"));
                    } else if (name.equals("firewalld")
                            && services.stream().noneMatch(unit -> unit.matches("firewalld(\\.service)?"))) {
                        findings.error(
                                place,
                                "firewalld would start at the next boot, without rules for the cluster",
                                "add firewalld to the services too");
                    }
                }));
        each(where + ".services", system.services(), (place, name) -> {
            if (!UNIT.matcher(name).matches()) {
                findings.error(
                        place,
                        Shown.quoted(name) + " is not the name of a unit",
                        "write a name such as iscsid or fstrim.timer");
            } else if (OWN_UNIT.matcher(name).matches()) {
                findings.error(place, "kha starts and stops " + name + " itself", KeyEdits.remove("the service"));
            } else if (ENDS_HOST.matcher(name).matches()) {
                findings.error(
                        place,
                        "starting " + name + " takes a host out of service, and all hosts would start it at once",
                        KeyEdits.remove("the service"));
            } else if (masters && runsOwn(name, draft)) {
                findings.error(
                        place,
                        "kha runs its own " + name
                                + " for this cluster, and the package's unit would start a second one beside it",
                        Remedies.either(
                                KeyEdits.remove("the service"), "name it in a pool of the workers that need it"));
            } else if (draft.system().isFirewallOff() && name.matches("(firewalld|ufw)(\\.service)?")) {
                findings.error(
                        place,
                        name + " is listed as a service to start, but system.firewallOff turns it off",
                        "remove either the service or firewallOff");
            }
        });
        each(where + ".modules", system.modules(), (place, name) -> {
            if (!MODULE.matcher(name).matches()) {
                findings.error(
                        place,
                        Shown.quoted(name) + " is not the name of a kernel module",
                        "write one name, such as dm_crypt (module options belong in a file in /etc/modprobe.d)");
            }
        });
        each(where + ".ports", system.ports(), (place, port) -> {
            if (PortRange.of(port).isEmpty()) {
                findings.error(
                        place,
                        Shown.quoted(port) + " is not a port or a range with its protocol",
                        "write 443/tcp or 30000-32767/udp, with ports from 1 to 65535");
            }
        });
        system.sysctl()
                .forEach(
                        (name, value) -> setting(where + ".sysctl." + Shown.plain(name), name, value, draft, findings));
    }

    private static boolean runsOwn(String unit, Draft draft) {
        var vip = draft.effectiveEndpoint().flatMap(Endpoint::vip).isPresent();
        return switch (unit.replaceFirst("\\.service$", "")) {
            case "keepalived" -> vip;
            case "nginx" -> vip || draft.endpoint() instanceof NodeProxy;
            case "etcd" -> draft.etcd().existing().isEmpty();
            default -> false;
        };
    }

    private static void each(String where, List<String> names, BiConsumer<String, String> check) {
        for (int i = 0; i < names.size(); i++) {
            check.accept(where + "[" + i + "]", names.get(i));
        }
    }

    private static void setting(String where, String name, String value, Draft draft, Findings findings) {
        var network = draft.network();
        var ipv6 = draft.dualStack() != null
                || (network != null && network.podSubnet().contains(":"));
        var needed = KernelNeeds.of(ipv6).get(name);
        findings.text(where, value);
        if (!SETTING.matcher(name).matches()) {
            findings.error(
                    where,
                    Shown.quoted(name) + " is not the name of a kernel setting",
                    "write it with dots and without wildcards, such as vm.max_map_count");
        } else if (value.isBlank()) {
            findings.error(
                    where, "the value is empty", Remedies.either("give a value", KeyEdits.remove("the setting")));
        } else if (needed != null && !needed.equals(value.strip())) {
            findings.error(
                    where,
                    "Kubernetes needs the value " + needed + ", not " + Shown.quoted(value),
                    KeyEdits.remove("the setting"));
        } else if (OF_KUBE_PROXY.matcher(name).matches() && draft.serviceProxy().isKubeProxy()) {
            findings.error(
                    where,
                    "kube-proxy sets this each time it starts",
                    KeyEdits.remove("the setting")
                            .and(
                                    Remedies.manual(
                                            ", and use the fields of conntrack in kubeadm.kubeProxy, such as min or tcpEstablishedTimeout")));
        }
    }
}
