package io.kha.examples.bench;

import java.util.List;

/** What a number of requests came to, in seconds; the longest counts those that failed too. */
record Figures(int count, long failed, double median, double most, double longest) {

    static Figures of(List<Requests.Answer> answers) {
        var took = answers.stream().mapToDouble(Requests.Answer::took).sorted().toArray();
        return new Figures(
                took.length, answers.stream().filter(a -> !a.ok()).count(), at(took, 0.5), at(took, 0.99), at(took, 1));
    }

    private static double at(double[] sorted, double share) {
        return sorted.length == 0 ? Double.NaN : sorted[(int) Math.ceil(share * sorted.length) - 1];
    }

    /** How many of 100 took longer, or failed. */
    static double slower(List<Requests.Answer> answers, double limit) {
        var slow = answers.stream().filter(a -> !a.ok() || a.took() > limit).count();
        return 100.0 * slow / Math.max(1, answers.size());
    }

    @Override
    public String toString() {
        return "%d requests, %d failed; median %.0f ms, 99 of 100 within %.0f ms, the longest %.0f ms"
                .formatted(count, failed, median * 1e3, most * 1e3, longest * 1e3);
    }
}
