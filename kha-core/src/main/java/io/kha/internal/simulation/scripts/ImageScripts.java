package io.kha.internal.simulation.scripts;

import io.kha.internal.simulation.faults.OpFailure;
import io.kha.internal.simulation.host.Containers;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.HostParts;
import io.kha.testing.SimulatedHost;
import io.kha.transport.Engine;
import java.util.List;
import java.util.stream.Collectors;

/** The scripts that bring images. The first argument, or the third of {@code pull-image}, names the runtime. */
final class ImageScripts {
    private static final String NOTE = "/var/lib/kha/images-arriving";
    private static final String SINCE_BOOT = "/run/kha-images-arriving";

    private final SimulatedHost host;
    private final Containers containers;
    private final Engine engine;

    ImageScripts(SimulatedHost host, String runtime) {
        this.host = host;
        this.containers = HostParts.of(host).containers;
        this.engine = runtime.equals("docker") ? Engine.DOCKER : Engine.CONTAINERD;
        if (!containers.answers(engine)) {
            throw new OpFailure(1, "the container runtime does not answer");
        }
    }

    private boolean has(String name) {
        return containers.images(engine).names().contains(name);
    }

    void expect(List<String> names) {
        host.text(NOTE)
                .lines()
                .filter(line -> !line.contains(" "))
                .forEach(name -> containers.removeImage(engine, name));
        host.write(SINCE_BOOT, "");
        host.write(
                NOTE,
                names.stream()
                        .map(name -> name + (has(name) ? " digest\n" : "\n"))
                        .collect(Collectors.joining()));
    }

    void arrived() {
        containers.flush();
        host.delete(NOTE);
        host.delete(SINCE_BOOT);
    }

    /** {@code IMAGE need|try CLIENT VERSION REPOSITORY}. Images whose tags only kubeadm knows are left to the simulated one, which has all. */
    void pull(List<String> arguments) {
        expect(List.of());
        var image = (arguments.get(4).isEmpty() ? "registry.k8s.io" : arguments.get(4)) + "/" + arguments.get(0);
        try {
            if (arguments.get(1).equals("need") && !has(image)) {
                FleetParts.of(host).programs.pull(image);
                containers.addImage(engine, image);
            }
        } finally {
            arrived();
        }
    }
}
