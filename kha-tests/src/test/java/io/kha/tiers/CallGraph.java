package io.kha.tiers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Which methods can call which, read from class files. It errs towards more calls: overloads count as one method. */
final class CallGraph {
    /** @param owner an internal name, such as {@code io/kha/Kha} */
    record Call(String owner, String name) {}

    /** The calls and the string constants in all code that can run. */
    record Reach(Set<Call> calls, Set<String> strings) {}

    private final Map<String, ClassNode> classes = new TreeMap<>();

    CallGraph(List<Path> folders) throws IOException {
        for (var folder : folders) {
            try (var files = Files.walk(folder)) {
                for (var file :
                        files.filter(it -> it.toString().endsWith(".class")).toList()) {
                    var type = new ClassNode();
                    new ClassReader(Files.readAllBytes(file)).accept(type, ClassReader.SKIP_DEBUG);
                    classes.put(type.name, type);
                }
            }
        }
    }

    Collection<ClassNode> classes() {
        return classes.values();
    }

    /** A class and its supertypes, as far as the folders have them. */
    Stream<ClassNode> hierarchy(String name) {
        return Stream.ofNullable(classes.get(name))
                .flatMap(type -> Stream.concat(
                        Stream.of(type),
                        Stream.concat(Stream.ofNullable(type.superName), type.interfaces.stream())
                                .flatMap(this::hierarchy)));
    }

    Stream<MethodNode> methods(String owner) {
        return hierarchy(owner).flatMap(type -> type.methods.stream());
    }

    /** @param test the class of the running test, whose methods override those that its supertypes call */
    Reach reach(String test, List<Call> roots) {
        var own = hierarchy(test).map(type -> type.name).toList();
        var reach = new Reach(new HashSet<>(), new HashSet<>());
        var open = new ArrayDeque<>(roots);
        while (!open.isEmpty()) {
            var call = open.pop();
            var type = classes.get(call.owner());
            if (!reach.calls().add(call) || type == null) {
                continue;
            }
            open.add(new Call(type.name, "<clinit>"));
            if (call.name().equals("<init>") && !own.contains(type.name) && hasSupertypes(type)) {
                type.methods.forEach(method -> open.add(new Call(type.name, method.name))); // any may be an override
            }
            var used = new ArrayList<>();
            methods(own.contains(type.name) ? test : type.name)
                    .filter(method -> method.name.equals(call.name()))
                    .forEach(method -> method.instructions.forEach(each -> used.addAll(operands(each))));
            for (var operand : used) {
                if (operand instanceof Call next) {
                    open.add(next);
                } else if (operand instanceof Handle lambda) {
                    open.add(new Call(lambda.getOwner(), lambda.getName()));
                } else if (operand instanceof Type program) { // a class literal, which may be started in another JVM
                    open.add(new Call(program.getInternalName(), "main"));
                } else if (operand instanceof String text) {
                    reach.strings().add(text);
                }
            }
        }
        return reach;
    }

    private static boolean hasSupertypes(ClassNode type) {
        return !type.interfaces.isEmpty() || !type.superName.matches("java/lang/(Object|Record|Enum)");
    }

    private static List<Object> operands(AbstractInsnNode instruction) {
        return switch (instruction) {
            case MethodInsnNode call -> List.of(new Call(call.owner, call.name));
            case FieldInsnNode field -> List.of(new Call(field.owner, "<clinit>"));
            case InvokeDynamicInsnNode dynamic -> List.of(dynamic.bsmArgs);
            case LdcInsnNode constant -> List.of(constant.cst);
            default -> List.of();
        };
    }
}
