package io.kha.project;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Cluster;
import io.kha.k8s.KubernetesApi;
import io.kha.ssh.Ssh;
import io.kha.step.Step;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Transport;
import java.lang.reflect.Modifier;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What JShell and logs print of the exported classes. */
class ExportedValuesTest {
    /** These are no values: they collect something, or do work. */
    private static final Set<String> TOOLS = Set.of(
            "Builder", "Options", "Cancellation", "Chaos", "ClusterClient", "FileCache", "KubernetesApi", "Timeline");

    @Test
    void noValuePrintsAsAHashCode() throws Exception {
        var unreadable = new TreeSet<String>();
        for (var line : ApiListing.of(
                Cluster.class, Step.class, Transport.class, SimulatedFleet.class, Ssh.class, KubernetesApi.class)) {
            var type = Class.forName(line.split(" ")[0]);
            if (!Modifier.isAbstract(type.getModifiers())
                    && !TOOLS.contains(type.getSimpleName())
                    && type.getMethod("toString").getDeclaringClass() == Object.class
                    && Stream.of(type.getMethods())
                            .anyMatch(it ->
                                    it.getDeclaringClass() != Object.class && !Modifier.isStatic(it.getModifiers()))) {
                unreadable.add(type.getName());
            }
        }
        assertEquals(Set.of(), unreadable, "give them a toString() that shows no secret");
    }
}
