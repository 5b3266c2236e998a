package io.kha.project;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Cluster;
import io.kha.k8s.KubernetesApi;
import io.kha.ssh.Ssh;
import io.kha.step.Step;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Transport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each module's {@code api.txt} lists what it exports, so that a reviewer sees each change of the API. {@code -Dkha.api=write} rewrites it. */
class ApiListingTest {

    @Test
    void core() throws IOException {
        check("kha-core", ApiListing.of(Cluster.class, Step.class, Transport.class, SimulatedFleet.class));
    }

    @Test
    void ssh() throws IOException {
        check("kha-ssh", ApiListing.of(Ssh.class));
    }

    @Test
    void kubernetes() throws IOException {
        check("kha-k8s", ApiListing.of(KubernetesApi.class));
    }

    /** With wildcard imports, a name that two packages have does not compile. JShell imports these packages of the JDK. */
    @Test
    void noTwoTypesShareAName() throws IOException {
        var jdk = "lang io math net nio/file util util/concurrent util/function util/prefs util/regex util/stream";
        var types = new TreeSet<String>();
        for (var module : List.of("kha-core", "kha-ssh", "kha-k8s")) {
            Files.readAllLines(Path.of("..", module, "api.txt")).forEach(line -> types.add(line.split("[ $]")[0]));
        }
        var names = new TreeSet<String>();
        var shared = new TreeSet<String>();
        for (var type : types) {
            var name = type.substring(type.lastIndexOf('.') + 1);
            if (!names.add(name)
                    || Stream.of(jdk.split(" "))
                            .anyMatch(in ->
                                    ClassLoader.getSystemResource("java/" + in + "/" + name + ".class") != null)) {
                shared.add(type);
            }
        }
        assertEquals(List.of(), List.copyOf(shared), "give the new type another name");
    }

    private static void check(String module, SortedSet<String> offered) throws IOException {
        assertEquals(
                List.of(),
                offered.stream().filter(line -> line.contains(".internal.")).toList(),
                "these name internal types");
        var file = Path.of("..", module, "api.txt");
        if ("write".equals(System.getProperty("kha.api"))) {
            Files.write(file, offered);
        }
        var listed = new TreeSet<>(Files.readAllLines(file));
        var difference = Stream.concat(
                listed.stream().filter(line -> !offered.contains(line)).map(line -> "- " + line),
                offered.stream().filter(line -> !listed.contains(line)).map(line -> "+ " + line));
        assertEquals(
                List.of(),
                difference.toList(),
                "the API of " + module + " has changed; if that is meant: bin/test ApiListingTest -Dkha.api=write");
    }
}
