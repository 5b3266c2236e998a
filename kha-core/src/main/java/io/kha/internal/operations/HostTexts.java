package io.kha.internal.operations;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.engine.Engine;
import io.kha.internal.recipe.diagnosis.HostItems;
import io.kha.internal.recipe.diagnosis.Item;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Read;
import io.kha.transport.RunState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Collects the hosts' part of a diagnosis in two executions: one finds out what a host has, and one reads it. */
record HostTexts(Engine engine, Cluster cluster, SecretFilter filter, Consumer<String> missing) {
    /** A host keeps its answers in memory, in /run, until it has sent them. */
    private static final long ONE = 8_000_000;

    /** How much more room a host gets that matters more. */
    private static final int WEIGHT = 10;

    /** What a host has said, with the filter still to be applied. */
    record Text(Host host, Item item, String said, String closing, int limit) {
        void addTo(DiagnosisFile file) throws IOException {
            file.item("hosts/" + host.name(), item, said, closing, limit);
        }
    }

    private record Share(List<Item> items, int limit) {
        int of(Item item) {
            return Math.min(limit, item.size());
        }

        List<Read<?>> reads() {
            var reads = new ArrayList<Read<?>>();
            for (var item : items) {
                reads.add(item.read(of(item)));
                if (item.kind() == Item.Kind.RUN) {
                    reads.add(item.run());
                }
            }
            return reads;
        }
    }

    /** Reads at most so many bytes from hosts, and teaches the filter the secrets of their settings. */
    List<Text> read(List<Host> hosts, Predicate<Host> matters, long bytes) throws InterruptedException {
        var listed = engine.read(cluster, hosts, _ -> HostItems.reads(cluster));
        long weights = hosts.stream()
                .mapToLong(host -> matters.test(host) ? WEIGHT : 1)
                .sum();
        var shares = new LinkedHashMap<Host, Share>();
        for (var host : hosts) {
            try {
                // Without them the host's logs could not be cleaned, so it is left out if they cannot be read.
                HostItems.secrets(listed.seen(host)).forEach(file -> filter.learn(file.revealText()));
                var items = HostItems.of(listed.seen(host), cluster, what -> missing.accept(host.name() + ": " + what));
                long room = Math.min(ONE, bytes * (matters.test(host) ? WEIGHT : 1) / weights);
                shares.put(host, new Share(items, Item.limit(items, room)));
            } catch (UnknownRead e) {
                missing.accept(leftOut(host, e));
            }
        }
        var fleet = engine.read(
                cluster,
                List.copyOf(shares.keySet()),
                host -> Objects.requireNonNull(shares.get(host)).reads());
        var texts = new ArrayList<Text>();
        shares.forEach((host, share) -> {
            for (var item : share.items()) {
                try {
                    add(fleet.seen(host), item, share.of(item), texts);
                } catch (UnknownRead e) {
                    if (!fleet.answers(host)) {
                        missing.accept(leftOut(host, e));
                        return;
                    }
                    missing.accept(host.name() + ": " + item.name() + " cannot be read: " + reason(e));
                }
            }
        });
        return texts;
    }

    private void add(Seen seen, Item item, int limit, List<Text> texts) {
        var answer = seen.get(item.read(limit));
        var closing = answer.ok() ? "" : "\n[kha: " + trouble(answer) + "]\n";
        if (item.kind() == Item.Kind.RUN) {
            var run = seen.get(item.run());
            if (run.succeeded()) {
                return;
            }
            closing += "\n[kha: the command " + end(run) + "]\n";
        } else if (item.kind() == Item.Kind.SETTINGS) {
            filter.learn(answer.out());
        }
        texts.add(new Text(seen.host(), item, answer.out(), closing, limit));
    }

    private static String trouble(CommandAnswer answer) {
        return answer.exit() == CommandAnswer.NO_TIME || answer.exit() == 124 // that of `timeout`
                ? "reading this took too long"
                : "reading this ended with exit status " + answer.exit();
    }

    private static String end(RunState run) {
        return switch (run.status()) {
            case DONE -> "failed with exit status " + run.exit();
            case RUNNING -> "is still running";
            case LOST, ABSENT -> "was interrupted";
        };
    }

    static String leftOut(Host host, String reason) {
        return host.name() + " is left out: " + reason;
    }

    private static String leftOut(Host host, UnknownRead e) {
        return leftOut(
                host,
                e.read() instanceof Read.File file && e.why() != UnknownRead.Why.UNREACHABLE
                        ? file.path() + " cannot be read: " + reason(e)
                        : reason(e));
    }

    private static String reason(UnknownRead e) {
        return e.reason();
    }
}
