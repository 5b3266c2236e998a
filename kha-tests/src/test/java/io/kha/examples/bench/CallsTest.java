package io.kha.examples.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Cluster;
import io.kha.Definition;
import io.kha.Kha;
import io.kha.cli.InProcess;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CallsTest {
    @Test
    void theBenchmarkHasEveryCommandAndPublicCall() {
        var expected = new TreeSet<String>();
        InProcess.commands().forEach(command -> expected.add("kha " + command));
        for (var type : List.of(Kha.class, Definition.class, Cluster.Builder.class)) {
            Stream.of(type.getDeclaredMethods())
                    .filter(method -> Modifier.isPublic(method.getModifiers()))
                    .forEach(method -> expected.add(type.getSimpleName() + "." + method.getName()));
        }
        var measured = Calls.all().stream().map(call -> call.name().replaceFirst(",.*", ""));

        assertEquals(expected, new TreeSet<>(measured.toList()), "give each a row in Calls");
    }
}
