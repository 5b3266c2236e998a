package io.kha.examples.bench;

import io.kha.Cluster;
import io.kha.Kha;
import io.kha.examples.Lab;
import java.time.Duration;
import java.util.stream.DoubleStream;

/**
 * How long a plan with nothing to do takes on the lab's hosts: the first of a process, and those over open connections. It also runs with
 * the classes of earlier commits, so it uses only what a77b103 has.
 */
final class PlanBench {
    private static final int PLANS = 15;

    private PlanBench() {}

    /** With the argument {@code build} it only makes the cluster. */
    public static void main(String[] args) throws InterruptedException {
        var lab = Lab.ofThisProcess();
        var cluster = lab.cluster();
        try (var kha = Kha.over(lab.ssh())) {
            if (args.length > 0) {
                kha.apply(kha.plan(cluster)).orThrow();
                Thread.sleep(Duration.ofSeconds(30).toMillis()); // programs that have just started keep the cores busy
                return;
            }
            System.out.printf("%6.2f s  the first plan of a process%n", seconds(kha, cluster));
            var took = DoubleStream.generate(() -> seconds(kha, cluster))
                    .limit(PLANS)
                    .sorted()
                    .toArray();
            System.out.printf(
                    "%6.2f s  the median of %d more, from %.2f to %.2f%n",
                    took[PLANS / 2], PLANS, took[0], took[PLANS - 1]);
        }
    }

    /** How long a plan takes. Fails if it is not empty. */
    static double seconds(Kha kha, Cluster cluster) {
        long begun = System.nanoTime();
        var plan = kha.plan(cluster);
        double took = (System.nanoTime() - begun) / 1e9;
        if (!plan.isEmpty() || !plan.errors().isEmpty()) {
            throw new IllegalStateException("the plan has something to do:\n" + plan.diff());
        }
        return took;
    }
}
