package io.kha.internal.model;

import io.kha.Binaries;
import io.kha.Cni;
import io.kha.ContainerRuntime;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.Images;
import io.kha.Kubeadm;
import io.kha.Maintenance;
import io.kha.OperatingSystem;
import io.kha.Pki;
import io.kha.Programs;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The settings of a cluster's definition while they are set. Not thread-safe. */
public final class DraftSettings {
    private final String name;
    public @Nullable String kubernetes;
    public List<Host> masters;
    public List<Host> workers;
    public Etcd etcd;
    public @Nullable Endpoint endpoint;
    public @Nullable Cni network;
    public String serviceSubnet;
    public String dnsDomain;
    public @Nullable ContainerRuntime runtime;
    public Programs programs;
    public Images images;
    public Kubeadm kubeadm;
    public Pki pki;
    public OperatingSystem system;
    public List<Host> leaving;
    public Maintenance maintenance;
    public @Nullable Binaries binaries;

    /** Begins with the settings of a definition. */
    public DraftSettings(Draft draft) {
        name = draft.name();
        kubernetes = draft.kubernetes();
        masters = draft.masters();
        workers = draft.workers();
        etcd = draft.etcd();
        endpoint = draft.endpoint();
        network = draft.network();
        serviceSubnet = draft.serviceSubnet();
        dnsDomain = draft.dnsDomain();
        runtime = draft.runtime();
        programs = draft.programs();
        images = draft.images();
        kubeadm = draft.kubeadm();
        pki = draft.pki();
        system = draft.system();
        leaving = draft.leaving();
        maintenance = draft.maintenance();
        binaries = draft.binaries();
    }

    /** The definition with these settings. */
    public Draft draft() {
        return new Draft(
                name,
                kubernetes,
                masters,
                workers,
                etcd,
                endpoint,
                network,
                serviceSubnet,
                dnsDomain,
                runtime,
                programs,
                images,
                kubeadm,
                pki,
                system,
                leaving,
                maintenance,
                binaries);
    }
}
