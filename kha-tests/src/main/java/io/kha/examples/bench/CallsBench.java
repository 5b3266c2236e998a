package io.kha.examples.bench;

import io.kha.examples.bench.Calls.Call;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What each of the {@link Calls} costs on a small input and on one of ten times the size. */
final class CallsBench {
    /** The clock of a process is coarse, so a quick call is repeated for so long. */
    private static final int LEAST_MILLIS = 100;

    /** The calls that are polled. They are also measured without and with a large manifest. */
    private static final Set<String> POLLED = Set.of("Kha.status", "kha status", "kha metrics");

    private static final String WITH_MANIFEST = ", 10 MB manifest";
    private static final String LINE = "%-34s %9s %9s %7s %10s %10s %7s%n";

    private record Row(String name, Cost small, Cost large) {
        double allocation() {
            return large.megabytes() / Math.max(small.megabytes(), 0.01);
        }

        double cpu() {
            return large.millis() / Math.max(small.millis(), 0.01);
        }

        @Override
        public String toString() {
            var figures =
                    List.of(small.millis(), large.millis(), cpu(), small.megabytes(), large.megabytes(), allocation());
            var cells = new ArrayList<Object>(List.of(name));
            figures.forEach(figure -> cells.add("%.1f".formatted(figure)));
            return LINE.formatted(cells.toArray());
        }
    }

    private final List<Row> rows = new ArrayList<>();
    private final List<String> failed = new ArrayList<>();

    private CallsBench() {}

    /** FOLDER WORKERS SEED PATTERN. The seed may be empty, for a new one. */
    public static void main(String[] args) throws IOException {
        var folder = Files.createDirectories(Path.of(args[0]));
        int few = Integer.parseInt(args[1]);
        long seed = args[2].isEmpty() ? new Random().nextInt(1_000_000) : Long.parseLong(args[2]);
        Predicate<String> wanted = Pattern.compile(args[3]).asPredicate();
        var calls =
                Calls.all().stream().filter(call -> wanted.test(call.name())).toList();
        var polled = Calls.all().stream()
                .filter(call -> POLLED.contains(call.name()) && wanted.test(call.name() + WITH_MANIFEST))
                .map(call -> new Call(call.name() + WITH_MANIFEST, true, call.work()))
                .toList();
        if (calls.isEmpty() && polled.isEmpty()) {
            throw new IllegalArgumentException(
                    "no call matches " + args[3] + ": give a part of a name, such as Kha.plan");
        }
        System.out.printf(
                "seed %d; %d and %d workers on simulated hosts, ten times as many for calls without hosts%n",
                seed, few, 10 * few);
        var bench = new CallsBench();
        var parts = calls.stream().collect(Collectors.partitioningBy(Call::onHosts));
        Input small = () -> new Workload(folder, seed, few, 1, 0);
        bench.compare(
                parts.getOrDefault(false, List.of()),
                () -> new Workload(folder, seed, 10 * few, 1, 0),
                () -> new Workload(folder, seed, 100 * few, 1, 0));
        bench.compare(polled, small, () -> new Workload(folder, seed, few, 1, 10));
        bench.compare(parts.getOrDefault(true, List.of()), small, () -> new Workload(folder, seed, 10 * few, 10, 0));
        System.out.printf(LINE, "", "CPU, ms", "larger", "ratio", "alloc., MB", "larger", "ratio");
        bench.rows.stream()
                .sorted(Comparator.comparingDouble(row -> -Math.max(row.allocation(), row.cpu())))
                .forEach(System.out::print);
        if (!bench.failed.isEmpty()) {
            throw new IllegalStateException("these calls have failed: " + bench.failed);
        }
    }

    private interface Input {
        Workload make() throws IOException;
    }

    /** A third input warms the JVM up, because some calls work only once on a cluster. */
    private void compare(List<Call> calls, Input few, Input many) throws IOException {
        if (calls.isEmpty()) {
            return;
        }
        try (var warm = few.make();
                var small = few.make();
                var large = many.make()) {
            for (var call : calls) {
                try {
                    call.work().on(warm);
                    var larger = cost(call, large);
                    rows.add(new Row(call.name(), cost(call, small), larger));
                    System.err.print(rows.getLast());
                } catch (RuntimeException e) {
                    System.err.println(call.name() + " has failed: " + e);
                    failed.add(call.name());
                }
            }
        }
    }

    /** The mean of as many turns as it takes. */
    private static Cost cost(Call call, Workload in) throws IOException {
        var start = Cost.soFar();
        var sum = new Cost(0, 0);
        int turns = 0;
        do {
            in.began = Cost.soFar();
            call.work().on(in);
            sum = sum.plus(Cost.soFar().minus(in.began));
            turns++;
        } while (Cost.soFar().minus(start).millis() < LEAST_MILLIS);
        return new Cost(sum.millis() / turns, sum.megabytes() / turns);
    }
}
