package io.kha.examples;

import io.kha.Definition;
import io.kha.Host;
import io.kha.Kha;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A cluster that kubeadm made comes into kha's care. */
final class Adopted {
    private Adopted() {}

    static void run(Kha kha, Path file) throws IOException {
        // tag::adopt[]
        var cluster = kha.adopt(Host.of("192.168.60.71")); // any master; only reads
        Files.writeString(file, Definition.toYaml(cluster));
        var plan = kha.plan(cluster);
        System.out.print(plan.diff());
        kha.apply(plan).orThrow();
        // end::adopt[]
    }
}
