package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No code depends on the words of kha's messages: {@link MessageScenarios} end the same when {@link GarblingLoader} garbles them. */
@Tag("slow")
class GarbledMessagesTest {
    private static final GarblingLoader LOADER = new GarblingLoader();

    private static Map<String, List<String>> plain = Map.of();
    private static Map<String, List<String>> garbled = Map.of();

    @BeforeAll
    @SuppressWarnings("unchecked")
    static void run() throws ReflectiveOperationException {
        plain = new MessageScenarios().get();
        var thread = Thread.currentThread();
        var former = thread.getContextClassLoader();
        thread.setContextClassLoader(LOADER); // for kha's services
        try {
            var scenarios = LOADER.loadClass(MessageScenarios.class.getName())
                    .getConstructor()
                    .newInstance();
            garbled = ((Supplier<Map<String, List<String>>>) scenarios).get();
        } finally {
            thread.setContextClassLoader(former);
        }
    }

    private static List<String> of(Map<String, List<String>> results, String name) {
        return Objects.requireNonNull(results.get(name), name);
    }

    @Test
    void noDecisionCodeSeverityOrRemedyChanges() {
        assertAll(plain.keySet().stream()
                .filter(name -> !name.equals(MessageScenarios.MESSAGES) && !name.equals(MessageScenarios.READER))
                .map(name -> () -> assertIterableEquals(of(plain, name), of(garbled, name), name)));
    }

    @Test
    void aReaderOfMessagesIsNoticed() {
        assertNotEquals(of(plain, MessageScenarios.READER), of(garbled, MessageScenarios.READER));
    }

    @Test
    void everyMessageIsGarbled() {
        var readable = Pattern.compile("[!-~]").asPredicate();
        assertEquals(Set.of(), LOADER.unused());
        assertTrue(of(plain, MessageScenarios.MESSAGES).stream()
                        .filter(readable)
                        .distinct()
                        .count()
                > 300);
        assertEquals(
                List.of(),
                of(garbled, MessageScenarios.MESSAGES).stream().filter(readable).toList());
    }

    @Test
    void theScenariosReachEachKindOfResult() {
        var facts = plain.values().stream().flatMap(List::stream).toList();
        var missing = Stream.of(
                        "thrown InvalidClusterException",
                        "outcome Failed",
                        "outcome Postponed",
                        "ERROR invalid-definition",
                        "ERROR host-unreachable",
                        "ERROR authentication-failed",
                        "ERROR etcd-quorum",
                        "ERROR disk-full",
                        "ERROR wait-timed-out",
                        "ERROR other-cluster",
                        "WARNING postponed",
                        "WARNING drift",
                        "remedy [edit",
                        "remedy [call",
                        "remedy [command",
                        "loss")
                .filter(start -> facts.stream().noneMatch(fact -> fact.startsWith(start)));
        assertEquals(List.of(), missing.toList());
    }
}
