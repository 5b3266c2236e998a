package io.kha.lab;

import io.kha.Definition;
import io.kha.examples.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** For {@code bin/bench start}: prepares a new lab for the layout of {@code kha init}, and writes its definition to a file. */
final class InitDefinition {
    private InitDefinition() {}

    public static void main(String[] args) throws IOException {
        var lab = Lab.ofThisProcess().cluster();
        var version = lab.kubernetes().toString();
        var cluster = ClusterLife.ofInit(new LabSite(version).lines())
                .with(c -> c.kubernetes(version)
                        .masters(lab.masters())
                        .workers(lab.workers())
                        .network(lab.network()));
        Files.writeString(Path.of(args[0]), Definition.toYaml(cluster));
    }
}
