package io.kha.examples.bench;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kha;
import io.kha.examples.Lab;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * What clients of the API notice of a master that is away, on the lab's hosts: the one that has the VIP and leads etcd is switched off, and
 * then, after it was back, has its cable pulled. Requests are compared with those on the whole cluster just before.
 */
final class OutageBench {
    /** From then on no request may fail. */
    private static final double SETTLED = 6;

    private static final Duration WHOLE = Duration.ofSeconds(60);

    private final String script;
    private final Duration away;
    private final Cluster cluster;
    private final Kha kha;

    private OutageBench(String script, Duration away, Cluster cluster, Kha kha) {
        this.script = script;
        this.away = away;
        this.cluster = cluster;
        this.kha = kha;
    }

    /** LAB-SCRIPT SECONDS */
    public static void main(String[] args) throws IOException {
        var lab = Lab.ofThisProcess();
        var cluster = lab.cluster();
        try (var kha = Kha.over(lab.ssh())) {
            kha.apply(kha.plan(cluster)).orThrow();
            var bench = new OutageBench(args[0], Duration.ofSeconds(Long.parseLong(args[1])), cluster, kha);
            bench.outage("switched off", "crash", "boot");
            bench.outage("its cable pulled", "cut", "heal");
        }
    }

    private void outage(String what, String begin, String end) throws IOException {
        healthy();
        var master = leading();
        try (var requests = Requests.toApi(kha.access(cluster).kubeconfig().reveal())) {
            Pause.of(Duration.ofSeconds(5)); // classes are loaded
            var from = requests.now();
            Pause.of(WHOLE);
            var whole = Figures.of(requests.since(from));
            System.out.printf("%nthe whole cluster for %d s%n  %s%n", WHOLE.toSeconds(), whole);
            lab(begin, master);
            var gone = requests.now();
            Pause.of(away);
            var all = requests.since(gone);
            var back = all.stream().filter(Requests.Answer::ok).findFirst();
            var settled = requests.since(gone + SETTLED);
            System.out.printf("%s for %d s: %s, which had the VIP and led etcd%n", what, away.toSeconds(), master);
            System.out.printf(
                    "  the VIP answers after %s%n",
                    back.map(a -> "%.1f s".formatted(a.at() + a.took() - gone)).orElse("no time at all: it does not"));
            System.out.printf(
                    "  from %.0f s on: %s, %.1f of 100 take over three times the whole cluster's median%n",
                    SETTLED, Figures.of(settled), Figures.slower(settled, 3 * whole.median()));
            all.stream()
                    .filter(a -> !a.ok())
                    .reduce((_, last) -> last)
                    .ifPresent(a -> System.out.printf(
                            "  the last that failed began after %.1f s: %s%n", a.at() - gone, a.failure()));
            var returned = requests.now();
            lab(end, master);
            healthy();
            System.out.printf("while it came back: %s%n", Figures.of(requests.since(returned)));
        }
    }

    /** Waits until verify finds nothing wrong. */
    private void healthy() {
        for (int turn = 0; !kha.verify(cluster).healthy(); turn++) {
            if (turn == 60) {
                throw new IllegalStateException("not healthy again: " + kha.verify(cluster));
            }
            Pause.of(Duration.ofSeconds(3));
        }
    }

    /** The master that has the VIP; it is made to lead etcd. */
    private String leading() {
        var vip = cluster.endpoint().address();
        var holder = cluster.masters().stream()
                .map(Host::name)
                .filter(m -> lab("ssh", m, "ip -o addr show").contains(" " + vip + "/"))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no master has " + vip));
        lab("ssh", holder, """
                set -e
                here=https://127.0.0.1:2379 all=%s
                ask() { "$etcdctl" --endpoints="$1" --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt \\
                    --key=/etc/kubernetes/pki/etcd/server.key "${@:2}"; }
                export ETCDCTL_API=3
                etcdctl=$(command -v etcdctl /usr/local/bin/etcdctl | head -1)
                id=$(ask "$here" endpoint status | cut -d, -f2 | tr -d ' ')
                ask "$all" move-leader "$id"
                """.formatted(String.join(
                ",",
                cluster.masters().stream()
                        .map(m -> "https://" + m.address() + ":2379")
                        .toList())));
        return holder;
    }

    private String lab(String... arguments) {
        var argv = new ArrayList<>(List.of(script));
        argv.addAll(List.of(arguments));
        try {
            var process = new ProcessBuilder(argv).redirectErrorStream(true).start();
            process.getOutputStream().close();
            var out = new String(process.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
            if (process.waitFor() != 0) {
                throw new IllegalStateException("lab " + arguments[0] + " failed: " + out);
            }
            return out;
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
