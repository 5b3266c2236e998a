package io.kha.scenarios;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Loads kha and its tests anew, with every message garbled at the moment it is stored. The product has no code for this.
 *
 * <p>Each visible ASCII character becomes its fullwidth form and a dot. So a message has another length, and no word, name or
 * punctuation mark can be found in it. Unlike a reversal, this leaves a garbled text alone, as when a diagnostic is copied or quoted.
 */
public final class GarblingLoader extends ClassLoader {
    /** The fields that hold words for people. */
    private static final Map<String, Set<String>> MESSAGES = Map.of(
            "io.kha.Diagnostic", Set.of("what", "remedy", "headline", "details", "output"),
            "io.kha.Fix", Set.of("text", "lines"),
            "io.kha.Health", Set.of("reason"),
            "io.kha.Highlight", Set.of("text"),
            "io.kha.Loss", Set.of("what"),
            "io.kha.PlannedStep", Set.of("title", "reason"),
            "io.kha.internal.objects.Unmet", Set.of("state", "cause"),
            "io.kha.step.Decision$Change", Set.of("reason"),
            "io.kha.transport.TransportException", Set.of("reason"));

    /** The exceptions that get a garbled {@code getMessage()}, together with their subclasses. */
    private static final Set<String> EXCEPTIONS = Set.of("io.kha.KhaException", "io.kha.step.UnknownRead");

    private final Set<String> unused = ConcurrentHashMap.newKeySet();

    GarblingLoader() {
        super(GarblingLoader.class.getClassLoader());
        MESSAGES.forEach((type, fields) -> fields.forEach(field -> unused.add(type + "." + field)));
        unused.addAll(EXCEPTIONS);
    }

    /** The fields and exceptions above that no loaded class has, for example after a rename. */
    Set<String> unused() {
        return new TreeSet<>(unused);
    }

    /** Garbles a text, or each text of a list. The rewritten classes call this. */
    public static Object garbled(Object value) {
        return switch (value) {
            case null -> null;
            case List<?> all -> all.stream().map(GarblingLoader::garbled).toList();
            default -> {
                var text = new StringBuilder();
                ((String) value)
                        .chars()
                        .forEach(it -> text.append(
                                it >= '!' && it <= '~' ? (char) (it - '!' + '\uff01') + "\u00b7" : (char) it));
                yield text.toString();
            }
        };
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("io.kha.")) {
            return super.loadClass(name, resolve);
        }
        var loaded = findLoadedClass(name);
        return loaded != null ? loaded : findClass(name);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        try (var in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            var bytes = in.readAllBytes();
            if (MESSAGES.containsKey(name) || EXCEPTIONS.contains(name)) {
                var files = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(
                        ClassHierarchyResolver.ofResourceParsing(getParent())));
                bytes = files.transformClass(
                        files.parse(bytes), EXCEPTIONS.contains(name) ? garblingMessage(name) : garblingFields(name));
            }
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private ClassTransform garblingFields(String type) {
        return ClassTransform.transformingMethodBodies((code, element) -> {
            if (element instanceof FieldInstruction field
                    && field.opcode() == Opcode.PUTFIELD
                    && field.owner().asSymbol().equals(ClassDesc.of(type))
                    && MESSAGES.get(type).contains(field.name().stringValue())) {
                unused.remove(type + "." + field.name().stringValue());
                garble(code, field.typeSymbol());
            }
            code.with(element);
        });
    }

    private ClassTransform garblingMessage(String type) {
        unused.remove(type);
        var getter = MethodTypeDesc.of(CD_String);
        return ClassTransform.endHandler(it -> it.withMethodBody("getMessage", getter, ClassFile.ACC_PUBLIC, code -> {
            code.aload(0).invokespecial(ClassDesc.of(RuntimeException.class.getName()), "getMessage", getter);
            garble(code, CD_String).areturn();
        }));
    }

    /** Garbles the value on top of the stack. */
    private static CodeBuilder garble(CodeBuilder code, ClassDesc type) {
        return code.invokestatic(
                        ClassDesc.of(GarblingLoader.class.getName()),
                        "garbled",
                        MethodTypeDesc.of(CD_Object, CD_Object))
                .checkcast(type);
    }
}
