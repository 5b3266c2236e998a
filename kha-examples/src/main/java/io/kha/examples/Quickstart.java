package io.kha.examples;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The main job from end to end: plan, apply, verify, and a second plan without changes. Without the lab's hosts it runs on simulated ones;
 * the argument is then the folder for the text of the plan.
 */
final class Quickstart {
    private Quickstart() {}

    public static void main(String[] args) throws IOException {
        var lab = Lab.ofThisProcess();
        if (lab.present()) {
            var state = Path.of(lab.get("LAB_STATE"));
            var cluster = List.of(args).contains("--apt") ? lab.packages(lab.cluster()) : lab.cluster();
            try (var kha = Kha.over(lab.ssh())) {
                run(kha, cluster, state.resolve("plan.diff"));
                save(
                        state.resolve("admin.conf"),
                        kha.access(cluster).kubeconfig().reveal());
            }
        } else {
            var cluster = Simulated.cluster();
            try (var kha = Kha.over(Simulated.fleet(cluster))) {
                run(kha, cluster, Path.of(args.length == 0 ? "target" : args[0], "plan.diff"));
            }
        }
    }

    private static void run(Kha kha, Cluster cluster, Path file) throws IOException {
        say("Plan: what will change, before anything does");
        var plan = kha.plan(cluster);
        System.out.print(plan.summary());
        Files.writeString(file, plan.diff());
        System.out.println("Every file and command is in " + file);

        say("Apply the plan");
        var begun = System.nanoTime();
        var applied = kha.apply(plan, Progress.console()).orThrow();
        var took = Duration.ofNanos(System.nanoTime() - begun).toSeconds();
        System.out.println(applied.changes() + " changes applied and checked in " + took + " s");

        say("Verify: is the cluster complete and highly available?");
        System.out.println(kha.verify(cluster).orThrow());

        say("Plan again: nothing is left to change");
        var second = kha.plan(cluster);
        System.out.println(second);
        if (!second.isUpToDate() || second.executions() != cluster.hosts().size()) {
            throw new IllegalStateException(
                    "The second plan must have no changes and take one execution on each host. It took "
                            + second.executions() + ":\n" + second.diff());
        }

        say("Your cluster");
        System.out.println("Kubernetes " + cluster.kubernetes() + " at https://"
                + cluster.endpoint().hostPort());
        System.out.println("masters: " + names(cluster.masters()));
        System.out.println("workers: " + names(cluster.workers()));
    }

    private static String names(List<Host> hosts) {
        return hosts.stream().map(Host::name).collect(Collectors.joining(", "));
    }

    private static void save(Path path, byte[] kubeconfig) throws IOException {
        Files.deleteIfExists(path);
        var mode = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
        try (var channel =
                Files.newByteChannel(path, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), mode)) {
            channel.write(java.nio.ByteBuffer.wrap(kubeconfig));
        }
    }

    private static void say(String what) {
        System.out.println("\n== " + what);
    }
}
