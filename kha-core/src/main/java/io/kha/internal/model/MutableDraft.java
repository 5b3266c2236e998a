package io.kha.internal.model;

import io.kha.Addons;
import io.kha.Binaries;
import io.kha.CloudProvider;
import io.kha.Cni;
import io.kha.ContainerRuntime;
import io.kha.Dns;
import io.kha.Downloads;
import io.kha.DualStack;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Hardening;
import io.kha.Host;
import io.kha.Images;
import io.kha.Kubeadm;
import io.kha.Maintenance;
import io.kha.OperatingSystem;
import io.kha.Pki;
import io.kha.Pool;
import io.kha.Programs;
import io.kha.ServiceProxy;
import io.kha.SshLogin;
import io.kha.internal.util.Lists;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The values of a {@link Draft} while they are changed, with their defaults. */
public final class MutableDraft {
    String name;
    public @Nullable String kubernetes;
    public List<Host> masters = List.of();
    public List<Host> workers = List.of();
    public List<Pool> pools = List.of();
    public boolean mastersRunPods;
    public Etcd etcd = Etcd.external();
    public @Nullable Endpoint endpoint;
    public @Nullable Cni network;
    public ServiceProxy serviceProxy = ServiceProxy.kubeProxy();
    public @Nullable CloudProvider cloudProvider;
    public String serviceSubnet = "10.96.0.0/12";
    public @Nullable DualStack dualStack;
    public String dnsDomain = "cluster.local";
    public Dns dns = Dns.defaults();
    public @Nullable ContainerRuntime runtime;
    public Addons addons = Addons.none();
    public Programs programs = Programs.apt();
    public @Nullable Downloads downloads;
    public Images images = Images.pulled();
    public Kubeadm kubeadm = Kubeadm.defaults();
    public Pki pki = Pki.generated();
    public OperatingSystem system = OperatingSystem.asFound();
    public List<Host> leaving = List.of();
    public List<String> outForRepair = List.of();
    public Maintenance maintenance = Maintenance.defaults();
    public @Nullable Hardening hardening;
    public @Nullable Binaries binaries;
    public SshLogin ssh = SshLogin.defaults();
    public @Nullable DownloadEnvironment downloadEnvironment;

    /** Whether the files that an apply sends may be missing. */
    public boolean forRenewal;

    private @Nullable Draft earlier;

    /** The entries of {@link #leaving} that a program gave as a name or an address, which may stand for a known host. */
    private List<Host> words = List.of();

    MutableDraft(String name) {
        this.name = name;
    }

    public MutableDraft(Draft draft) {
        earlier = draft;
        name = draft.name();
        kubernetes = draft.kubernetes();
        masters = draft.masters();
        workers = draft.listedWorkers();
        pools = draft.pools();
        mastersRunPods = draft.mastersRunPods();
        etcd = draft.etcd();
        endpoint = draft.endpoint();
        network = draft.network();
        serviceProxy = draft.serviceProxy();
        cloudProvider = draft.cloudProvider();
        serviceSubnet = draft.serviceSubnet();
        dualStack = draft.dualStack();
        dnsDomain = draft.dnsDomain();
        dns = draft.dns();
        runtime = draft.runtime();
        addons = draft.addons();
        programs = draft.programs();
        downloads = draft.downloads();
        images = draft.images();
        kubeadm = draft.kubeadm();
        pki = draft.pki();
        system = draft.system();
        leaving = draft.leaving();
        outForRepair = draft.outForRepair();
        maintenance = draft.maintenance();
        hardening = draft.hardening();
        binaries = draft.binaries();
        ssh = draft.ssh();
        downloadEnvironment = draft.downloadEnvironment();
        forRenewal = draft.forRenewal();
    }

    public void leaveByWords(List<Host> entries) {
        leaving = entries;
        words = entries;
    }

    /** The draft for the checks. A host that was taken out takes its login along; one that was only renamed must not lose it unseen. */
    public Draft normalised() {
        var now = earlier == null ? draft().normalised() : withoutPooled(withLeaving(earlier), earlier);
        if (earlier == null || earlier.ssh().hosts().isEmpty()) {
            return now;
        }
        var staying = Lists.concat(now.hosts(), now.leaving()).stream()
                .flatMap(host -> Stream.of(host.name(), host.address()))
                .collect(Collectors.toSet());
        var gone = Lists.concat(earlier.hosts(), earlier.leaving()).stream()
                .filter(host -> !staying.contains(host.name()) && !staying.contains(host.address()))
                .map(Host::name)
                .toList();
        var next = new MutableDraft(now);
        next.ssh = now.ssh().withoutHosts(gone);
        return next.draft();
    }

    private Draft withLeaving(Draft earlier) {
        var next = new MutableDraft(draft());
        var entries = words.stream().filter(Set.copyOf(leaving)::contains).toList();
        if (!entries.isEmpty()) {
            new HostMoves(next).resolve(entries, earlier);
        }
        return next.draft().normalised();
    }

    /** A cluster's workers end with those that only a pool has. Giving that list back changes nothing. */
    private static Draft withoutPooled(Draft now, Draft earlier) {
        if (earlier.pools().isEmpty()) {
            return now;
        }
        var pooled = new HashSet<>(earlier.workers());
        earlier.listedWorkers().forEach(pooled::remove);
        var next = new MutableDraft(now);
        next.workers = next.workers.stream().filter(it -> !pooled.contains(it)).toList();
        return next.draft().workers().equals(now.workers()) ? next.draft() : now;
    }

    public Draft draft() {
        return new Draft(
                name,
                kubernetes,
                masters,
                workers,
                pools,
                mastersRunPods,
                etcd,
                endpoint,
                network,
                serviceSubnet,
                dualStack,
                dnsDomain,
                dns,
                runtime,
                serviceProxy,
                cloudProvider,
                addons,
                programs,
                downloads,
                images,
                kubeadm,
                pki,
                system,
                leaving,
                outForRepair,
                maintenance,
                hardening,
                binaries,
                ssh,
                downloadEnvironment,
                forRenewal);
    }
}
