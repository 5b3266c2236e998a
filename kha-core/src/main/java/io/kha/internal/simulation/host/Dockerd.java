package io.kha.internal.simulation.host;

import io.kha.internal.render.DockerSettings;
import io.kha.testing.Daemon;
import io.kha.testing.Launch;
import io.kha.testing.Program;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import java.util.List;

/** Docker's daemon, which reads the mirrors of Docker Hub when it starts and when it is told to reload. */
public final class Dockerd implements Daemon {
    private static final String MIRRORS = "/run/docker/mirrors";

    @Override
    public void started(SimulatedHost host, Launch launch) {
        reload(host);
    }

    static void reload(SimulatedHost host) {
        var mirrors = DockerSettings.read(host.text(DockerSettings.PATH))
                .map(DockerSettings::mirrors)
                .orElse(List.of());
        if (!mirrors.isEmpty() || host.file(MIRRORS).isFile()) {
            host.write(MIRRORS, DockerSettings.json(mirrors));
        }
    }

    /** What {@code docker info} says of the version and the mirrors. */
    public static CommandAnswer mirrors(SimulatedHost host) {
        var mirrors = host.text(MIRRORS);
        return Program.ok("26.1.5+dfsg1 " + (mirrors.isEmpty() ? "[]" : mirrors) + "\n");
    }

    @Override
    public State state(SimulatedHost host, Launch launch) {
        return State.ACTIVE;
    }
}
