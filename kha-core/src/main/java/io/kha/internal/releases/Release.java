package io.kha.internal.releases;

import io.kha.Cluster;
import io.kha.Programs;
import io.kha.Version;
import io.kha.internal.nodes.NodeRoles;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What differs between releases of Kubernetes on hosts and for kubeadm. Each line names the minor version that changed something, so "what
 * changed in 1.11?" is a search in this file. Which of the user's flags and configurations a release accepts is in {@link
 * AcceptedSettings}, and what differs in the API is in kha-k8s ({@code ApiRelease}).
 */
public record Release(Version version) {
    /** The oldest minor version that kha installs. */
    public static final int OLDEST = 7;

    /** The newest minor version that was released when kha was. No rule begins after it. */
    public static final int NEWEST = 38;

    /** The versions of kubeadm's documents, each with the minor version from which on it is used. */
    private static final NavigableMap<Integer, String> DOCUMENTS = new TreeMap<>(Map.of(
            OLDEST,
            "v1alpha1",
            11,
            "v1alpha2",
            12,
            "v1alpha3",
            13,
            "v1beta1",
            15,
            "v1beta2",
            22,
            "v1beta3",
            31,
            "v1beta4"));

    /** The release of a cluster. */
    public static Release of(Cluster cluster) {
        return new Release(cluster.kubernetes());
    }

    /**
     * Whether kha knows this release. A newer one is installed like the newest known one, and lacks what that has dropped. But it may
     * accept and bring more, so kha's lists of such things are no reason to refuse or to advise.
     */
    public boolean isKnown() {
        return !since(NEWEST + 1);
    }

    /** This version, or the newest known one if that is newer. */
    public Version orNewest() {
        return since(NEWEST) ? version : Version.parse("1." + NEWEST + ".0");
    }

    private boolean since(int minor) {
        return version.atLeast(1, minor);
    }

    // kubeadm

    /** The version of kubeadm's documents. */
    public String documents() {
        return DOCUMENTS.floorEntry(version.minor()).getValue();
    }

    /** The fields of a {@code MasterConfiguration} that this release does not have yet. */
    public Set<String> laterFields() {
        return since(9)
                ? Set.of()
                : since(8) ? Set.of("kubeProxy") : Set.of("kubeProxy", "nodeName", "imageRepository");
    }

    /** A second, as a {@code MasterConfiguration} says it: in 1.7 by the number of nanoseconds. */
    public Object aSecond() {
        return since(8) ? "1s" : 1_000_000_000L;
    }

    /** Whether kubeadm keeps the runtime's socket in a file beside the kubelet's configuration. */
    public boolean writesInstanceConfig() {
        return since(34);
    }

    /** Whether kubeadm's documents can say how long it waits for the control plane. */
    public boolean hasTimeouts() {
        return since(13);
    }

    /** Whether kubeadm's documents have all its limits under {@code timeouts}, also those of an upgrade. */
    public boolean listsTimeouts() {
        return since(31);
    }

    /** Whether kubeadm mounts all of /etc/pki into the apiserver and the controller-manager, not only its folders of authorities. */
    public boolean mountsEtcPki() {
        return !since(31);
    }

    /** Whether further flags of programs are lists in kubeadm's documents, not maps. */
    public boolean listsFlags() {
        return since(31);
    }

    /**
     * Whether a strategic patch can delete words of a container's command. kubeadm can from 1.28 on, and before that would replace the
     * whole command. A node may still have the previous release's kubeadm during an upgrade.
     */
    public boolean patchesDeleteArguments() {
        return since(29);
    }

    /** Whether kubeadm's documents name the preflight checks to ignore. */
    public boolean documentsNamePreflight() {
        return since(15);
    }

    /**
     * Whether {@code kubeadm join} accepts a client certificate in its discovery file (kubernetes#66482), and joins masters. Before, every
     * master is made by {@code kubeadm init}, kha gives workers their kubeconfig, and kubelets are configured by flags.
     */
    public boolean joins() {
        return since(12);
    }

    /** Whether the images that kubeadm names serve all architectures. Before, their names end in that of the first master. */
    public boolean mixesArchitectures() {
        return since(12);
    }

    /** Whether the kubelet of a joining master asks its own apiserver, by the feature gate {@code ControlPlaneKubeletLocalMode}. */
    public boolean kubeletAsksOwnApiserver() {
        return since(33);
    }

    /** Whether {@code kubeadm join} can skip phases. */
    public boolean joinSkipsPhases() {
        return since(15);
    }

    /**
     * kubeadm's flags that ignore preflight checks. Checks before 1.12 refuse every kernel and Docker of today, and those before 1.14 the
     * kernel (kubernetes#74355).
     */
    public List<String> preflight(Set<String> ignored) {
        if (!since(12)) {
            return List.of(since(9) ? "--ignore-preflight-errors=all" : "--skip-preflight-checks");
        }
        var all = new TreeSet<>(ignored);
        if (!since(14)) {
            all.add("SystemVerification");
        }
        return all.isEmpty() ? List.of() : List.of("--ignore-preflight-errors=" + String.join(",", all));
    }

    /** Whether kubeadm also checks the ports of controller-manager and scheduler without TLS. */
    public boolean checksPlainPorts() {
        return !since(17);
    }

    /** Variables in kubeadm's environment: 1.7 has no field for the images' repository. */
    public Map<String, String> environment(Optional<String> repository) {
        return since(8) || repository.isEmpty() ? Map.of() : Map.of("KUBE_REPO_PREFIX", repository.get());
    }

    /** The command that renews a certificate by its name; empty where kubeadm has none, but makes what is missing when it runs again. */
    public String renewCertificate() {
        return since(20)
                ? "kubeadm certs renew"
                : since(13) ? "kubeadm alpha certs renew" : since(12) ? "kubeadm alpha phase certs renew" : "";
    }

    /** Whether kubeadm can be told how long its certificates are valid. Before, that is a year. */
    public boolean setsValidity() {
        return since(31);
    }

    /** Whether kubeadm can write a second administrator's kubeconfig, super-admin.conf: from 1.29 on, and the hosts' own can be one newer. */
    public boolean leavesSuperAdmin(Programs programs) {
        return since(programs instanceof Programs.Present ? 28 : 29);
    }

    /**
     * The command that resets a node without harm to an etcd member. From 1.26 on a plain {@code kubeadm reset} empties {@code
     * /var/lib/etcd} even if kubeadm did not make that etcd (kubernetes#110972). The phase can be skipped since 1.15.
     */
    public String reset() {
        return since(15) ? "kubeadm reset --skip-phases=remove-etcd-member --force" : fullReset();
    }

    /** The command that also removes a node's etcd member. Since 1.11 kubeadm asks a question, which a program cannot answer. */
    public String fullReset() {
        return since(11) ? "kubeadm reset --force" : "kubeadm reset";
    }

    /** Whether kubeadm's images are on k8s.gcr.io. The last patches of 1.22 to 1.24 have moved to registry.k8s.io too. */
    public boolean pullsFromGcr() {
        int moved = Map.of(22, 17, 23, 15, 24, 9).getOrDefault(version().minor(), Integer.MAX_VALUE);
        return !since(25) && version().patch() < moved;
    }

    /** Whether the kubelet can use Docker. */
    public boolean hasDockershim() {
        return !since(24);
    }

    /** Whether kubeadm needs {@code crictl} on hosts with another runtime than Docker (kubernetes/kubeadm#3064). */
    public boolean needsCrictl() {
        return !since(31);
    }

    /** Whether kubeadm refuses kernels before 4.19, such as that of RHEL 8. From 1.34 on it only warns (kubernetes#131919). */
    public boolean needsLinux419() {
        return since(32) && !since(34);
    }

    /** Whether kubeadm refuses masters with little memory. */
    public boolean checksMemory() {
        return since(20);
    }

    /** Whether kubeadm's documents and its upgrades take a folder of patches. */
    public boolean takesPatches() {
        return since(22);
    }

    /** Whether the admission of pods by the pod security standards is stable. Docker, and so etcd in a container, ended before. */
    public boolean hasPodSecurity() {
        return since(25);
    }

    // Keeping a cluster

    /** Whether kha drains and upgrades nodes and renews kubeadm's certificates. Before, kubeadm has no command for further masters. */
    public boolean isMaintained() {
        return since(15);
    }

    /** Whether kha keeps kubeadm's own etcd. Before, kubeadm-config has a list of masters, in which those that left would stay. */
    public boolean stacksEtcd() {
        return since(22);
    }

    /** The minor version of a stacked etcd; the oldest possible one if the release is not known. */
    public String stackedEtcd() {
        return since(37) ? "3.7" : since(34) ? "3.6" : "3.5";
    }

    /** Whether kubeadm may install this minor version of etcd, such as 3.7. */
    public boolean mayStack(String etcd) {
        var known = stackedEtcd();
        return etcd.equals(known)
                || (!isKnown()
                        && etcd.matches("3\\.\\d{1,2}")
                        && Integer.parseInt(etcd.substring(2)) > Integer.parseInt(known.substring(2)));
    }

    /** Whether {@code kubeadm upgrade node} has preflight checks that can be ignored. */
    public boolean nodeUpgradeHasPreflight() {
        return since(19);
    }

    /** Whether {@code kubeadm upgrade} can be told to leave kube-proxy and CoreDNS alone. */
    public boolean upgradeSkipsAddons() {
        return since(32);
    }

    /** Whether an earlier {@code kubeadm upgrade} leaves out an add-on whose ConfigMap is missing (kubernetes#89593). */
    public boolean upgradeAsksAddonsConfigMap() {
        return since(19) && !upgradeSkipsAddons();
    }

    /** Whether an upgrade can leave a cluster without kube-proxy, in one of these two ways. */
    public boolean worksWithoutKubeProxy() {
        return since(19);
    }

    /** Whether kubeadm notes in kubeadm-config that an add-on was left out, and then needs no image of it. */
    public boolean notesSkippedAddons() {
        return since(31);
    }

    /** Whether kubeadm can print kube-proxy's ConfigMap. Before, it writes the DaemonSet anew with it. */
    public boolean printsAddons() {
        return since(25);
    }

    /** Whether {@code kubeadm upgrade} keeps the number of CoreDNS' pods (kubernetes#85837). */
    public boolean upgradeKeepsDnsReplicas() {
        return since(18);
    }

    /** Whether {@code kubeadm upgrade node} fails on a worker whose host has another name than its node (kubernetes/kubeadm#3244). */
    public boolean takesHostNameForNode() {
        return List.of("1.34.0", "1.34.1").contains(version.toString());
    }

    /** The labels that kubeadm gives the node of a master. */
    public List<String> masterLabels() {
        var master = NodeRoles.MASTER;
        var controlPlane = NodeRoles.CONTROL_PLANE;
        var noBalancers = NodeRoles.NO_BALANCERS;
        if (since(24)) {
            return List.of(controlPlane, noBalancers);
        }
        return since(21)
                ? List.of(master, controlPlane, noBalancers)
                : since(20) ? List.of(master, controlPlane) : List.of(master);
    }

    /** The release before, which apiservers may still have during an upgrade. */
    public Release previous() {
        return new Release(Version.parse("1." + (version.minor() - 1) + ".0"));
    }

    /** The ConfigMap from which kubeadm gives kubelets their fields. */
    public String kubeletConfigMap() {
        return since(24) ? "kubelet-config" : "kubelet-config-1." + version.minor();
    }

    /** Whether pods and controllers get tokens that are made anew, not those of Secrets, of which only one is valid at a time. */
    public boolean bindsTokens() {
        return since(21);
    }

    /** The API version of evictions. */
    public String evictions() {
        return since(22) ? "policy/v1" : "policy/v1beta1";
    }

    // The control plane

    /**
     * kha's default flags of the apiserver. From 1.16 on it serves on for a while after its /readyz has failed, so that load balancers let go first.
     * Before 1.11 it gets what later releases have as defaults: reads from etcd that are never stale, and a list of apiservers in which a
     * dead one does not stay. 1.7 and 1.8 cannot list several apiservers without keeping dead ones; by default the list has one that lives.
     */
    public Map<String, String> apiserver() {
        if (since(16)) {
            return Map.of("shutdown-delay-duration", "5s");
        }
        return since(11)
                ? Map.of()
                : since(9) ? Map.of("endpoint-reconciler-type", "lease") : Map.of("etcd-quorum-read", "true");
    }

    /** The path at which an apiserver tells whether it is ready. */
    public String readiness() {
        return since(16) ? "/readyz" : "/healthz";
    }

    /** Whether controller-manager has a flag for the size of a node's subnet for each family of addresses. */
    public boolean sizesByFamily() {
        return since(23);
    }

    /** Whether a cluster can have both IPv4 and IPv6 in every release from this one on. */
    public boolean hasDualStack() {
        return since(23);
    }

    /** Whether a kubelet with a cloud provider takes two addresses in its flag, by default (the gate CloudDualStackNodeIPs). */
    public boolean cloudTakesTwoAddresses() {
        return since(29);
    }

    /** Whether the cluster's DNS is the Deployment coredns, instead of kube-dns. */
    public boolean hasCoreDns() {
        return since(11);
    }

    /** The names of the images of the cluster's DNS. */
    public List<String> dnsImages() {
        return hasCoreDns()
                ? List.of("coredns")
                : List.of("k8s-dns-kube-dns", "k8s-dns-dnsmasq-nanny", "k8s-dns-sidecar");
    }

    // Units from binaries, whose flags are in ControlPlaneFlags and NodeFlags

    /** Whether controller-manager and scheduler serve TLS and may check their clients (kubernetes#72491). */
    public boolean hasSecurePorts() {
        return since(14);
    }

    /** Whether the leaders of the control plane hold a Lease, not an annotation of Endpoints. */
    public boolean electsByLease() {
        return since(20);
    }

    /** Whether kubelets read a configuration file. */
    public boolean hasKubeletFile() {
        return since(10);
    }

    /** Whether kube-proxy reads a configuration file in which 0 is not the default. */
    public boolean hasProxyFile() {
        return since(9);
    }

    // Kubelets

    /** Whether kubelets merge the files of {@code --config-dir} into their configuration. */
    public boolean kubeletReadsDropIns() {
        return since(30);
    }

    /** Whether kubelets run on hosts with cgroups of version 2. */
    public boolean runsOnCgroups2() {
        return since(19);
    }

    /** Whether kubelets speak version 1 of the CRI, the only one of containerd 2. */
    public boolean worksWithContainerd2() {
        return since(23);
    }

    /** Whether kubelets refuse cgroups of version 1, unless their configuration allows them. */
    public boolean refusesCgroups1() {
        return since(35);
    }

    /** The flags of a kubelet that are the same on every host, for releases in which kubelets are configured by flags. */
    public Map<String, String> kubelet() {
        var flags = new TreeMap<>(Map.of(
                "kubeconfig", "/etc/kubernetes/kubelet.conf",
                "pod-manifest-path", "/etc/kubernetes/manifests",
                "allow-privileged", "true",
                "network-plugin", "cni",
                "authorization-mode", "Webhook",
                "client-ca-file", "/etc/kubernetes/pki/ca.crt",
                "cadvisor-port", "0"));
        if (since(8)) {
            flags.put("rotate-certificates", "true");
            flags.put("cert-dir", "/var/lib/kubelet/pki");
        } else {
            flags.put("require-kubeconfig", "true");
        }
        return flags;
    }

    /**
     * Whether Docker has to be told that containers may share the IPC of others. 1.7 speaks Docker's newest API, in which they may not
     * unless asked for (moby#35621), and does not ask.
     */
    public boolean needsSharedIpc() {
        return !since(8);
    }

    /** The name of the image that keeps a pod's namespaces, for releases in which kubelets are configured by flags. */
    public String pause() {
        return since(10) ? "pause-amd64:3.1" : "pause-amd64:3.0";
    }
}
