package io.kha.examples.bench;

import io.kha.Cluster;
import io.kha.Definition;
import io.kha.Hosts;
import io.kha.Kha;
import io.kha.Plan;
import io.kha.testing.SimulatedFleet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What the plan of an upgrade costs with few workers and with ten times as many, each with thirty pods. Fails if that is over 12 times as much. */
final class ForecastBench {
    private static final int LIMIT = 12;
    private static final int TURNS = 3;
    private static final String CPU = "CPU, ms";
    private static final String ALLOCATED = "allocated, MB";

    private final Cluster cluster;
    private final SimulatedFleet fleet;
    private final Map<String, List<String>> objects = new HashMap<>();

    /** The workloads that a volume or a selector ties to their nodes. */
    private final Set<String> pinned = new TreeSet<>();

    private ForecastBench(int workers) {
        cluster = Definition.parse(definition("flannel", workers));
        fleet = SimulatedFleet.of(cluster);
        try (var kha = Kha.over(fleet)) {
            kha.apply(kha.plan(cluster.with(c -> c.kubernetes("1.35.6")))).orThrow();
        }
        for (int i = 0; i < 10 * workers; i++) {
            addWorkload(i);
        }
    }

    /** FEW */
    public static void main(String[] args) {
        int few = Integer.parseInt(args[0]);
        var large = new ForecastBench(10 * few).figures();
        var small = new ForecastBench(few).figures(); // last, when the JVM is at its quickest
        System.out.printf("%-40s %10d %10d %7s%n", "workers", few, 10 * few, "ratio");
        var over = new ArrayList<String>();
        small.forEach((figure, first) -> {
            double second = large.getOrDefault(figure, Double.NaN);
            System.out.printf("%-40s %10.0f %10.0f %7.1f%n", figure, first, second, second / first);
            if (second > LIMIT * first && !figure.equals(CPU)) { // which depends on the machine's load
                over.add(figure);
            }
        });
        if (!over.isEmpty()) {
            throw new IllegalStateException("more than " + LIMIT + " times as much: " + over);
        }
    }

    /** Three masters behind a VIP, and workers that are listed one by one. */
    static String definition(String network, int workers) {
        return """
                name: bench
                kubernetes: 1.36.2
                masters: [10.0.0.1, 10.0.0.2, 10.0.0.3]
                endpoint: {vip: 10.0.0.10}
                network: {%s: 100.64.0.0/10}
                programs: {apt: {uri: "https://packages.example.org/k8s"}}
                workers:
                """.formatted(network)
                + Hosts.range("10.0.1.1", workers).stream()
                        .map(host -> "- " + host.address() + "\n")
                        .collect(Collectors.joining());
    }

    private void addWorkload(int number) {
        var app = "app" + number;
        add("/api/v1/services", service(app));
        add("/apis/policy/v1/poddisruptionbudgets", budget(app));
        for (int i = 0; i < 3; i++) {
            var node = cluster.workers()
                    .get((3 * number + i) % cluster.workers().size())
                    .name();
            var spec = switch (number % 10) {
                case 0 -> {
                    add("/api/v1/persistentvolumes", volume(app + "-" + i, node));
                    yield claim(app + "-" + i);
                }
                case 1 -> selector(node);
                case 2 -> apart(app);
                default -> "";
            };
            add("/api/v1/pods", pod(app, i, node, 900 + number % 199, spec));
        }
        if (number % 10 < 2) {
            pinned.add("shop/StatefulSet/" + app);
        }
    }

    private static String service(String app) {
        return """
                {"metadata":{"name":"%1$s","namespace":"shop"},"spec":{"selector":{"app":"%1$s"}}}""".formatted(app);
    }

    private static String budget(String app) {
        return """
                {"metadata":{"name":"%1$s","namespace":"shop"},"spec":{"selector":{"matchLabels":{"app":"%1$s"}}},
                "status":{"expectedPods":3,"currentHealthy":3,"desiredHealthy":2,"disruptionsAllowed":1}}""".formatted(app);
    }

    private static String volume(String name, String node) {
        return """
                {"metadata":{"name":"%1$s"},"spec":{"claimRef":{"namespace":"shop","name":"%1$s"},
                "nodeAffinity":{"required":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"kubernetes.io/hostname","operator":"In","values":["%2$s"]}]}]}}}}""".formatted(name, node);
    }

    private static String claim(String name) {
        return """
                "volumes":[{"persistentVolumeClaim":{"claimName":"%s"}}],""".formatted(name);
    }

    private static String selector(String node) {
        return """
                "nodeSelector":{"kubernetes.io/hostname":"%s"},""".formatted(node);
    }

    private static String apart(String app) {
        return """
                "affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"topologyKey":"kubernetes.io/hostname","labelSelector":{"matchLabels":{"app":"%s"}}}]}},""".formatted(app);
    }

    private static String pod(String app, int index, String node, int milliCpus, String spec) {
        return """
                {"metadata":{"name":"%1$s-%2$d","namespace":"shop","labels":{"app":"%1$s"},"ownerReferences":[{"kind":"StatefulSet","name":"%1$s","controller":true}]},
                "spec":{%5$s"nodeName":"%3$s","containers":[{"resources":{"requests":{"cpu":"%4$dm"}}}]},
                "status":{"phase":"Running","conditions":[{"type":"Ready","status":"True"}]}}""".formatted(app, index, node, milliCpus, spec);
    }

    private void add(String list, String object) {
        objects.computeIfAbsent(list, _ -> new ArrayList<>()).add(object);
    }

    private Map<String, Double> figures() {
        var without = plans(Map.of(), Set.of());
        var figures = plans(objects, pinned);
        figures.put(
                "of these for the pods, MB",
                figures.getOrDefault(ALLOCATED, 0.0) - without.getOrDefault(ALLOCATED, 0.0));
        figures.put("workloads that fit on no other node", (double) pinned.size());
        return figures;
    }

    /** The least of each figure. */
    private Map<String, Double> plans(Map<String, List<String>> added, Set<String> expected) {
        var figures = new LinkedHashMap<String, Double>();
        var hosts = new FleetWithPods(fleet, added);
        try (var kha = Kha.over(hosts)) {
            for (int turn = 0; turn < TURNS; turn++) {
                System.gc();
                var began = Cost.soFar();
                var plan = kha.plan(cluster);
                var cost = Cost.soFar().minus(began);
                figures.merge("reads of the API", (double) hosts.reads.getAndSet(0), Math::min);
                figures.merge("their answers, kB", hosts.bytes.getAndSet(0) / 1e3, Math::min);
                figures.merge(CPU, cost.millis(), Math::min);
                figures.merge(ALLOCATED, cost.megabytes(), Math::min);
                requireForecast(plan, expected);
            }
        }
        return figures;
    }

    private static void requireForecast(Plan plan, Set<String> expected) {
        var named = Pattern.compile("shop/StatefulSet/\\w+")
                .matcher(plan.problems().toString())
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
        if (!plan.errors().isEmpty() || !named.equals(expected)) {
            throw new IllegalStateException(
                    "expected no error, and warnings of " + expected.size() + " workloads: " + plan.problems());
        }
    }
}
