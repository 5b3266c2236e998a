package io.kha.examples;

import io.kha.Definition;
import io.kha.Host;
import io.kha.Kha;
import java.io.IOException;
import java.nio.file.Path;

/** A cluster that kubeadm made comes into kha's care. */
final class Adopted {
    private Adopted() {}

    static void run(Kha kha, Path file) throws IOException {
        // tag::adopt[]
        var cluster = kha.adopt(Host.of("192.168.60.71")); // any master; only reads
        Definition.write(file, cluster); // with its secrets in files beside it
        var plan = kha.plan(cluster);
        System.out.print(plan.diff());
        kha.apply(plan).orThrow();
        // end::adopt[]
    }

    static void addEdits(Kha kha, Path file) throws IOException {
        // tag::edits[]
        var edited = kha.adoptEdits(Definition.read(file));
        edited.warnings().forEach(System.err::println); // what was left out
        System.out.println(Definition.write(file, edited)); // the diff
        // end::edits[]
    }
}
