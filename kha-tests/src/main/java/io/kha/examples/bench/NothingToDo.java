package io.kha.examples.bench;

import io.kha.Kha;
import io.kha.examples.Lab;

/** What {@code kha apply} does on a cluster of the lab that is as it should be: one plan. It fails if that is not empty. */
final class NothingToDo {
    private NothingToDo() {}

    public static void main(String[] args) {
        var lab = Lab.ofThisProcess();
        try (var kha = Kha.over(lab.ssh())) {
            System.out.printf("%6.2f s  the plan%n", PlanBench.seconds(kha, lab.cluster()));
        }
    }
}
