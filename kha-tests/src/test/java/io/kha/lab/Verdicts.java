package io.kha.lab;

import io.kha.Cluster;
import io.kha.Health;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Report;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Verifies every ten seconds with a kha of its own, as monitoring does. The close holds each verdict against {@link ApiProbes}. */
final class Verdicts implements AutoCloseable {
    /** The API has answered throughout if it was never silent for so long, from so long before a verify until so long after it. */
    private static final Duration GAP = Duration.ofSeconds(2);

    private record Verdict(Instant began, Instant ended, Report report) {}

    private final List<Verdict> verdicts = new CopyOnWriteArrayList<>();
    private final List<String> thrown = new CopyOnWriteArrayList<>();
    private final Instant begun = Instant.now();
    private final InStages test;
    private final Kha kha;
    private final ApiProbes probes;
    private final Repeated verifying;

    Verdicts(InStages test, Cluster defined) {
        this.test = test;
        kha = Kha.over(test.lab.ssh());
        probes = new ApiProbes(defined.masters());
        OnTheLab.pause(GAP);
        verifying = new Repeated(Duration.ofSeconds(10), () -> verify(defined));
    }

    private void verify(Cluster defined) {
        var began = Instant.now();
        try {
            var report = kha.verify(defined);
            verdicts.add(new Verdict(began, Instant.now(), report));
        } catch (KhaException e) {
            thrown.add(began + ": " + e);
        }
    }

    private boolean apiAnswered(Verdict during) {
        return probes.longestSilence(during.began().minus(GAP), during.ended().plus(GAP))
                        .compareTo(GAP)
                < 0;
    }

    @Override
    public void close() {
        try (kha;
                probes) {
            verifying.close();
            OnTheLab.pause(GAP);
        } finally {
            judge();
        }
    }

    private void judge() {
        int answered = 0;
        int wrong = 0;
        for (var verdict : verdicts) {
            boolean throughout = apiAnswered(verdict);
            System.out.printf(
                    "    verify from second %d to %d, API %s: %s%n",
                    Duration.between(begun, verdict.began()).toSeconds(),
                    Duration.between(begun, verdict.ended()).toSeconds(),
                    throughout ? "answered" : "was silent at times",
                    verdict.report().health().orElseThrow());
            answered += throughout ? 1 : 0;
            if (throughout && JudgedCluster.state(verdict.report()) == Health.State.DOWN) {
                wrong++;
                System.out.println("    WRONG, at " + verdict.began() + ": " + verdict.report());
            }
        }
        test.expectEqual(List.of(), thrown, "each verify has a verdict");
        test.expect(
                answered > 0 && wrong == 0,
                "no verdict is DOWN while the API answers: " + wrong + " of " + answered + " such verdicts are");
    }
}
