package io.kha;

import io.kha.internal.definition.Environment;
import io.kha.internal.step.Source;
import io.kha.step.Check;
import io.kha.step.ClusterApi;
import io.kha.step.Recipe;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What a {@link Kha.Builder} was given. */
final class KhaOptions {
    @Nullable
    Recipe recipe;

    @Nullable
    ClusterApi api;

    @Nullable
    Executor executor;

    @Nullable
    Source source;

    @Nullable
    FileCache fileCache;

    @Nullable
    Path downloadCache;

    @Nullable
    Function<String, List<String>> resolver;

    int parallelism = 16;
    Duration reconnectTimeout = Duration.ofMinutes(2);
    String author = Environment.user();
    Consumer<RunEvent> listener = _ -> {};
    final List<Consumer<? super String>> logs = new ArrayList<>();
    final List<Check> checks = new ArrayList<>();
}
