package io.kha.internal.util;

import java.io.IOException;
import java.lang.StackWalker.StackFrame;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.Optional;

/**
 * Finds out whether a program drops the result of the running method, as in {@code cluster.with(..);}. It reads the caller's class file,
 * because nothing else tells a dropped result from one that is used later. If in doubt, the result counts as used.
 */
public final class DroppedResult {
    private DroppedResult() {}

    /** The call of the method that calls this one, as in "Cluster.with at Main.java:12"; empty if its result is used. */
    public static Optional<String> call() {
        var frames = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(all -> all.dropWhile(it -> it.getDeclaringClass() == DroppedResult.class)
                        .limit(2)
                        .toList());
        var method = frames.getFirst();
        var caller = frames.getLast();
        return caller.getClassName().startsWith("io.kha.") || !pops(caller, method)
                ? Optional.empty()
                : Optional.of(method.getDeclaringClass().getSimpleName() + "." + method.getMethodName() + " at "
                        + place(caller));
    }

    /** Refuses the call of the method that calls this one, if its result is dropped. */
    public static void refuse(String instead) {
        call().ifPresent(call -> {
            throw new IllegalStateException("the result of " + call
                    + " is dropped, so the call would have no effect. Use the result, as in " + instead);
        });
    }

    /** The file and line of a call. */
    public static String place(StackFrame frame) {
        return (frame.getFileName() == null ? frame.getClassName() : frame.getFileName()) + ":" + frame.getLineNumber();
    }

    private static boolean pops(StackFrame caller, StackFrame method) {
        var file = "/" + caller.getClassName().replace('.', '/') + ".class";
        try (var in = caller.getDeclaringClass().getResourceAsStream(file)) {
            return in != null
                    && ClassFile.of().parse(in.readAllBytes()).methods().stream()
                            .filter(it -> it.methodName().equalsString(caller.getMethodName())
                                    && it.methodType().equalsString(caller.getDescriptor()))
                            .flatMap(it -> it.code().stream())
                            .anyMatch(code -> pops(code, caller.getByteCodeIndex(), method.getMethodName()));
        } catch (IOException | IllegalArgumentException _) { // as for the class file of a newer Java
            return false;
        }
    }

    /** Checks the called name too, because an agent may have changed the running code, or a method reference may be in between. */
    private static boolean pops(CodeModel code, int index, String name) {
        int at = 0;
        boolean called = false;
        for (var element : code) {
            if (element instanceof Instruction instruction) {
                if (at > index) {
                    return called && instruction.opcode() == Opcode.POP;
                }
                called = at == index
                        && instruction instanceof InvokeInstruction it
                        && it.name().equalsString(name);
                at += instruction.sizeInBytes();
            }
        }
        return false;
    }
}
