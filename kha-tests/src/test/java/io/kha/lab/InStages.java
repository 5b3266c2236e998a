package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Health;
import io.kha.Report;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests that are the stages of one story. A stage that has ended leaves a file in the lab's folder {@code stages/CLASS}, so that another
 * run on the same lab goes on after it. The file lists what was not {@linkplain #expect as expected}.
 *
 * <p>{@code KHA_LAB_STAGES} has beginnings of stages' names, with commas between them. Only these stages run, also if they have ended.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class InStages extends OnTheLab {
    private final Path stages =
            Path.of(lab.get("LAB_STATE"), "stages", getClass().getSimpleName());
    private final Path running = Path.of(lab.get("LAB_STATE"), "stage");
    private final String chosen = lab.env().getOrDefault("KHA_LAB_STAGES", "");
    private boolean failed;

    @RegisterExtension
    final InvocationInterceptor eachOnce = new InvocationInterceptor() {
        @Override
        public void interceptTestMethod(
                Invocation<Void> stage, ReflectiveInvocationContext<Method> call, ExtensionContext context)
                throws Throwable {
            assumeFalse(failed && !goesOnAfterAFailure(), "an earlier stage has failed");
            var name = call.getExecutable().getName();
            var ended = Files.createDirectories(stages).resolve(name);
            if (call.getExecutable().getDeclaringClass() == InStages.class) {
                stage.proceed(); // the summary is no stage
            } else if (chosen.isEmpty() && Files.exists(ended)) {
                System.out.println("    ended in an earlier run; to repeat it, set KHA_LAB_STAGES=" + name);
                stage.skip();
            } else if (Stream.of(chosen.split(",")).noneMatch(name::startsWith)) {
                System.out.println("    " + name + " is not in KHA_LAB_STAGES");
                stage.skip();
            } else {
                run(stage, ended);
            }
        }
    };

    private void run(InvocationInterceptor.Invocation<Void> stage, Path ended) throws Throwable {
        Files.deleteIfExists(ended);
        Files.writeString(running, "");
        var begun = System.nanoTime();
        failed = true;
        try {
            stage.proceed();
            failed = false;
            Files.move(running, ended);
        } finally {
            System.out.printf(
                    "    %s %s %.0f s%n",
                    ended.getFileName(), failed ? "FAILED after" : "took", (System.nanoTime() - begun) / 1e9);
        }
    }

    /** Whether the stages do without each other, so that the later ones run after one has failed. */
    boolean goesOnAfterAFailure() {
        return false;
    }

    /** An assertion that fails the last stage instead of this one, for what does not keep the story from going on. */
    void expect(boolean holds, String what) {
        System.out.println((holds ? "    as expected: " : "    NOT AS EXPECTED: ") + what);
        try {
            Files.writeString(running, holds ? "" : what + "\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void expectEqual(Object expected, Object found, String what) {
        boolean equal = expected.equals(found);
        expect(equal, equal ? what : what + ": expected <" + expected + ">, but found <" + found + ">");
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void allWasAsExpected() throws IOException {
        var unexpected = new StringBuilder();
        try (var files = Files.list(stages)) {
            for (var file : files.sorted().toList()) {
                Files.readAllLines(file).forEach(line -> unexpected.append("\n" + file.getFileName() + ": " + line));
            }
        }
        assertEquals("", unexpected.toString());
    }

    /** An etcd of two members is degraded although nothing has failed. */
    static boolean isWell(Cluster defined, Report report) {
        var health = report.health().orElseThrow();
        return defined.etcdMembers().size() == 2
                ? health.state() == Health.State.DEGRADED
                        && !health.differs()
                        && report.findings().stream().noneMatch(Diagnostic::isError)
                : report.healthy();
    }

    /** Waits until the cluster is as healthy as its layout allows, and prints its report. */
    Health healthy(Cluster defined) {
        var last = new AtomicReference<Report>();
        eventually("verify finds no error", Duration.ofMinutes(2), () -> {
            if (last.get() != null) {
                System.out.println("    not yet: " + last.get().health().orElseThrow());
                pause(Duration.ofSeconds(4));
            }
            last.set(kha.verify(defined));
            return isWell(defined, last.get()) ? "" : last.get().toString();
        });
        System.out.println(last.get());
        return last.get().health().orElseThrow();
    }

    void expectNothingLeft(Cluster defined) {
        var plan = kha.plan(defined);
        System.out.print(plan.isEmpty() ? plan.summary() : plan.diff());
        expect(plan.isEmpty() && plan.errors().isEmpty(), "the next plan is empty");
    }
}
