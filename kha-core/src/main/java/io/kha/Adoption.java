package io.kha;

import io.kha.internal.engine.AdoptionRun;
import io.kha.internal.engine.Engine;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The part of {@link Kha#adopt} that makes definitions in ways that users cannot. */
final class Adoption {
    private Adoption() {}

    static Cluster read(Engine engine, Host master, boolean withoutApi) throws InterruptedException {
        if (withoutApi) {
            throw MissingApi.exception();
        }
        // Not validated: only the master is used, and any network could collide with its address.
        var entry = Cluster.builder("unknown")
                .kubernetes("1.22.0")
                .masters(Objects.requireNonNull(master, "master"))
                .draft();
        var found = new AdoptionRun(engine, new Cluster(entry, List.of())).run();
        return new Cluster(
                found.cluster().draft,
                Stream.concat(found.cluster().warnings().stream(), found.losses().stream())
                        .toList());
    }
}
