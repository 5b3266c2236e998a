package io.kha;

import io.kha.internal.model.Draft;
import io.kha.internal.model.HardenedSettings;
import io.kha.internal.model.HostWords;
import io.kha.internal.util.IndexedList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Function;

/** What follows from a valid definition. It is worked out once, because steps ask for it again and again. */
final class Derived {
    final Version version;
    final ContainerRuntime runtime;
    final List<Host> etcdMembers;
    final List<Host> hosts;
    final List<Host> workers;
    final List<Host> held;
    final List<Host> leaving;
    final List<Host> outForRepair;
    final Function<Host, NodeSettings> nodes;
    final Kubeadm kubeadm;
    private final HostWords words;

    Derived(Draft draft) {
        version = draft.version().orElseThrow();
        runtime = draft.effectiveRuntime().orElseThrow();
        etcdMembers = draft.etcdMembers();
        hosts = new IndexedList<>(draft.hosts()); // steps ask for each host whether it is among them
        workers = new IndexedList<>(draft.workers());
        words = new HostWords(hosts);
        leaving = new IndexedList<>(draft.leaving());
        outForRepair = new IndexedList<>(draft.outForRepair().stream()
                .flatMap(name -> words.first(name).stream())
                .toList());
        nodes = NodeSettings.byHost(draft);
        held = new IndexedList<>(workers.stream()
                .filter(worker -> nodes.apply(worker)
                        .pool()
                        .flatMap(Pool::holdVersion)
                        .orElse(draft.maintenance().holdWorkers()))
                .toList());
        kubeadm = HardenedSettings.kubeadm(draft);
    }

    static String summary(Cluster it) {
        return it.name() + ": Kubernetes " + it.kubernetes() + " at "
                + it.endpoint().hostPort() + ", masters " + it.masters() + ", workers " + it.workers();
    }

    Host host(String name, String cluster) {
        return words.first(name)
                .filter(host -> host.name().equals(name) || host.address().equals(name))
                .orElseThrow(() -> new NoSuchElementException("no host \"" + name + "\" in " + cluster + ": " + hosts));
    }
}
