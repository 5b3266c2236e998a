package io.kha.scenarios.mistakes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.fixtures.Sample;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.util.Lists;
import io.kha.scenarios.mistakes.MistakeWalk.End;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** See {@link MistakeWalk}. {@code -Dkha.mistakes} says how many seeds, {@code -Dkha.mistake.first} which is the first. */
@Tag("slow")
class MistakeWalkTest {
    private static final int MISTAKES = 4;

    @TempDir
    static Path folder;

    private static List<Start> starts = List.of();

    @BeforeAll
    static void build() throws IOException {
        starts = Start.ofEachLayout(folder);
    }

    private static String walk(long seed, int mistakes, Consumer<End> count, UnaryOperator<MistakeWalk> how) {
        try {
            return how.apply(new MistakeWalk(seed, starts, Files.createTempDirectory(folder, "job"), count))
                    .run(mistakes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** With {@code -Dkha.unaimed=true} the walks are the usual ones. Those that begin near the protection come first. */
    @ParameterizedTest
    @EnumSource
    @TakesTurns
    void aProtectionThatIsTakenOutIsFound(Gap gap) {
        boolean unaimed = Boolean.getBoolean("kha.unaimed");
        var finding = Pattern.compile("! .*" + gap.finding).asPredicate();
        var far = LongStream.range(0, unaimed ? 1000 : 20)
                .boxed()
                .collect(Collectors.partitioningBy(each ->
                        unaimed && MistakeWalk.beginning(each, starts).noneMatch(what -> what.matches(gap.aim))));
        var seed = Lists.concat(far.get(false), far.get(true)).stream()
                .filter(each -> finding.test(
                        walk(each, unaimed ? MISTAKES : 1, _ -> {}, walk -> walk.with(gap, unaimed ? ".*" : gap.aim))))
                .findFirst();
        assertTrue(seed.isPresent(), "no seed finds it");
        System.out.println(gap + " is found by seed " + seed.orElseThrow());
    }

    @Test
    @TakesTurns
    void nothingIsLostThatThePlanHasNotNamed() {
        long count = Long.getLong("kha.mistakes", 12);
        long first = Long.getLong("kha.mistake.first", Sample.firstSeed(count, 1000));
        Map<End, Integer> ends = new ConcurrentSkipListMap<>();
        var failed = LongStream.range(first, first + count)
                .parallel()
                .filter(seed -> {
                    var wrong = walk(seed, MISTAKES, end -> ends.merge(end, 1, Integer::sum), walk -> walk);
                    if (!wrong.isEmpty()) {
                        System.out.println("-Dkha.mistakes=1 -Dkha.mistake.first=" + seed + "\n" + wrong);
                    }
                    return !wrong.isEmpty();
                })
                .boxed()
                .toList();
        System.out.println(count + " walks of mistakes: " + ends);
        assertEquals(List.of(), failed, "these seeds have lost something; their mistakes are printed above");
        int applied = ends.getOrDefault(End.APPLIED, 0) + ends.getOrDefault(End.CONFIRMED, 0);
        // About a third is usual. A small sample varies more.
        long least = count * MISTAKES / (count < 100 ? 10 : 5);
        assertTrue(count < 10 || applied >= least, () -> "too few mistakes are applied: " + ends);
    }
}
