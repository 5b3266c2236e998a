package io.kha.internal.engine;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.kha.Kha;
import io.kha.fixtures.Hooks;
import io.kha.internal.step.StatusPart;
import io.kha.step.ClusterApi;
import io.kha.step.Recipe;
import java.util.List;
import org.junit.jupiter.api.Test;

class StatusReaderTest {
    private final Bench bench = new Bench();

    @Test
    void aPartThatThrowsStopsNeitherTheStatusNorTheChecks() throws ReflectiveOperationException {
        var part = mock(StatusPart.class);
        when(part.hosts(any())).thenThrow(new IllegalStateException("no hosts"));
        when(part.findsLeaders()).thenReturn(true);
        var api = mock(ClusterApi.class);
        when(api.throughHosts()).thenReturn(true);
        try (var kha = Kha.over(
                bench.fleet,
                o -> o.executor(Runnable::run).recipe(Recipe.of(List.of())).api(api))) {
            Hooks.addStatusPart(kha, part);
            var unknown = kha.status(bench.cluster).unknown();
            assertTrue(
                    unknown.contains("the values of " + part.getClass().getSimpleName() + " are unknown:"
                            + " the part failed with java.lang.IllegalStateException: no hosts"),
                    unknown.toString());
            assertDoesNotThrow(() -> kha.verify(bench.cluster));
        }
    }
}
