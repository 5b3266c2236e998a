package io.kha.tiers;

import io.kha.tiers.CallGraph.Call;
import io.kha.tiers.CallGraph.Reach;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * A method that JUnit runs.
 *
 * @param owner the internal name of its class
 * @param scenario whether it, its set-up or a helper can run kha on simulated hosts
 */
record TestMethod(String owner, String method, List<String> tags, boolean scenario) {
    private static final String TESTS = "Test|ParameterizedTest|RepeatedTest|TestFactory|TestTemplate";

    /** The engine's fixture runs a few artificial steps, which build no cluster. */
    private static final Call ARTIFICIAL_RECIPE = new Call("io/kha/internal/engine/Bench", "<init>");

    /** As {@code bin/test} takes it. */
    String name() {
        return owner.substring(owner.lastIndexOf('/') + 1) + "#" + method;
    }

    static List<TestMethod> allIn(CallGraph graph) {
        return graph.classes().stream()
                .filter(type -> !Modifier.isAbstract(type.access))
                .flatMap(type -> graph.methods(type.name)
                        .filter(method -> has(method, TESTS))
                        .map(method -> of(graph, type.name, method)))
                .distinct()
                .toList();
    }

    private static TestMethod of(CallGraph graph, String owner, MethodNode method) {
        var roots = new ArrayList<>(List.of(new Call(owner, method.name)));
        for (var source : values(method.visibleAnnotations, "MethodSources?")) {
            var parts = source.replace('.', '/').split("#", 2);
            roots.add(parts.length == 1 ? new Call(owner, source) : new Call(parts[0], parts[1]));
        }
        var tags = new ArrayList<>(values(method.visibleAnnotations, "Tags?"));
        for (var type : List.of(owner, owner.replaceFirst("\\$.*", ""))) { // a nested test has its outer class's set-up
            graph.hierarchy(type).forEach(each -> tags.addAll(values(each.visibleAnnotations, "Tags?")));
            graph.methods(type)
                    .filter(each -> each.name.equals("<init>") || has(each, "(Before|After)(Each|All)"))
                    .forEach(each -> roots.add(new Call(type, each.name)));
        }
        return new TestMethod(owner, method.name, tags, runsKha(graph.reach(owner, roots)));
    }

    private static boolean runsKha(Reach reach) {
        return reach.strings().stream().anyMatch(it -> it.contains("--simulated") || it.contains("KHA_SIMULATED"))
                || (calls(reach, "io/kha/testing/SimulatedFleet", "of|keptIn")
                        && (calls(reach, "io/kha/Kha", "over")
                                || calls(reach, "io/kha/internal/engine/Engine", "<init>")
                                || calls(reach, "io/kha/cli/Main", "run|main"))
                        && !reach.calls().contains(ARTIFICIAL_RECIPE));
    }

    private static boolean calls(Reach reach, String owner, String names) {
        return reach.calls().stream()
                .anyMatch(call -> call.owner().equals(owner) && call.name().matches(names));
    }

    private static boolean has(MethodNode method, String annotations) {
        return named(method.visibleAnnotations, annotations).findAny().isPresent();
    }

    private static Stream<AnnotationNode> named(List<AnnotationNode> annotations, String names) {
        return Stream.ofNullable(annotations)
                .flatMap(List::stream)
                .filter(annotation -> annotation.desc.matches("Lorg/junit/.*/(" + names + ");"));
    }

    private static List<String> values(List<AnnotationNode> annotations, String names) {
        return named(annotations, names).flatMap(TestMethod::strings).toList();
    }

    private static Stream<String> strings(Object value) {
        if (value instanceof AnnotationNode annotation) {
            return annotation.values == null ? Stream.empty() : strings(annotation.values.get(1));
        }
        return value instanceof List<?> list ? list.stream().flatMap(TestMethod::strings) : Stream.of(value.toString());
    }
}
