package io.kha;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The references among kha's top-level classes. Like jdeps it reads constant pools, so it also sees the constants and casts that ArchUnit misses. */
final class ClassGraph {
    private static final Pattern IN_SIGNATURE = Pattern.compile("L(io/kha/[\\w/$]+)[;<]");

    private final Map<String, Set<String>> uses = new TreeMap<>();

    /** Leaves out the references of the facades and of their nested classes. */
    ClassGraph(Path classes, Set<String> facades) {
        try (var files = Files.walk(classes.resolve("io/kha"))) {
            for (var file : files.filter(it -> it.toString().endsWith(".class")).toList()) {
                var model = ClassFile.of().parse(file);
                var name = model.thisClass().asInternalName().replace('/', '.');
                if (facades.stream().anyMatch(facade -> (name + "$").startsWith(facade + "$"))) {
                    continue;
                }
                var used = uses.computeIfAbsent(topLevel(name), _ -> new TreeSet<>());
                for (var entry : model.constantPool()) {
                    if (entry instanceof ClassEntry type
                            && type.asInternalName().startsWith("io/kha/")) {
                        used.add(topLevel(type.asInternalName()));
                    } else if (entry instanceof Utf8Entry text) {
                        IN_SIGNATURE.matcher(text).results().forEach(found -> used.add(topLevel(found.group(1))));
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ClassGraph(ClassGraph other) {
        uses.putAll(other.uses);
    }

    /** Returns this graph without the references of a top-level class. */
    ClassGraph without(String type) {
        var copy = new ClassGraph(this);
        copy.uses.remove(type);
        return copy;
    }

    /** For each class, the shortest cycle that returns to it from another package. Only the ten shortest of all are listed. */
    List<String> cyclesAcrossPackages() {
        return uses.keySet().stream()
                .flatMap(start -> shortestPath(
                        start,
                        last -> usedBy(last).contains(start) && !packageOf(last).equals(packageOf(start)))
                        .map(path -> path + " -> " + start)
                        .stream())
                .sorted(Comparator.comparingInt(cycle -> cycle.split(" -> ").length))
                .limit(10)
                .toList();
    }

    /** The classes from the start to the nearest goal, joined by arrows. */
    Optional<String> shortestPath(String start, Predicate<String> goal) {
        var before = new HashMap<>(Map.of(start, start));
        var queue = new ArrayDeque<>(List.of(start));
        while (!queue.isEmpty()) {
            var type = queue.remove();
            if (goal.test(type)) {
                var path = new ArrayDeque<>(List.of(type));
                while (!path.getFirst().equals(start)) {
                    path.addFirst(before.get(path.getFirst()));
                }
                return Optional.of(String.join(" -> ", path));
            }
            for (var next : usedBy(type)) {
                if (before.putIfAbsent(next, type) == null) {
                    queue.add(next);
                }
            }
        }
        return Optional.empty();
    }

    private Set<String> usedBy(String type) {
        return uses.getOrDefault(type, Set.of());
    }

    private static String topLevel(String name) {
        return name.replace('/', '.').split("\\$")[0];
    }

    private static String packageOf(String type) {
        return type.substring(0, type.lastIndexOf('.'));
    }
}
