package io.kha;

import io.kha.internal.util.Lists;
import java.lang.StackWalker.StackFrame;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Records a program's calls of setters, from which a plan warns of lost settings. A call is named by its place in the program, as in
 * "Kubeadm.certSans at Main.java:12". kha's own calls are not recorded.
 *
 * @param family the calls on all values that stem from one factory call, each with whether a result of it has reached a cluster
 * @param own the calls that have made this value
 * @param replacing those of them that have replaced the entries of a list
 */
record SetterCalls(Map<String, Boolean> family, Set<String> own, List<String> replacing) {
    SetterCalls() {
        this(new ConcurrentHashMap<>(), Set.of(), List.of());
    }

    /** Returns the running call of a setter of this type; empty if kha itself has made it. */
    static Optional<String> running(Class<?> type) {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> {
                    var setter = "";
                    for (var frame : (Iterable<StackFrame>) frames::iterator) {
                        var caller = frame.getDeclaringClass();
                        if (type.isAssignableFrom(caller)) {
                            setter = caller.getSimpleName() + "." + frame.getMethodName();
                        } else if (caller != SetterCalls.class && caller.getClassLoader() != null) { // not the JDK's
                            return caller.getName().startsWith("io.kha.")
                                    ? Optional.empty()
                                    : Optional.of(setter + " at " + place(frame));
                        }
                    }
                    return Optional.empty();
                });
    }

    private static String place(StackFrame frame) {
        return (frame.getFileName() == null ? frame.getClassName() : frame.getFileName()) + ":" + frame.getLineNumber();
    }

    /** Returns the calls of the value that a further call has made, given the fields before and after it. */
    SetterCalls plus(String call, List<Object> before, List<Object> after) {
        family.putIfAbsent(call, false);
        var all = new HashSet<>(own);
        all.add(call);
        boolean replaces = false;
        for (int i = 0; i < before.size(); i++) {
            replaces |= replaces(before.get(i), after.get(i));
        }
        return new SetterCalls(
                family, all, replaces && !replacing.contains(call) ? Lists.with(replacing, call) : replacing);
    }

    /** Whether this value was made from that one. */
    @SuppressWarnings("ReferenceEquality") // a family is one object
    boolean continues(SetterCalls earlier) {
        return family == earlier.family && own.containsAll(earlier.own);
    }

    /**
     * Whether a list, or the list of one component, has both lost entries and got new ones. A call that only adds loses nothing, and one that
     * only removes is deliberate.
     */
    static boolean replaces(Object before, Object after) {
        if (before instanceof Map<?, ?> earlier && after instanceof Map<?, ?> later) {

            return earlier.entrySet().stream()
                    .anyMatch(it -> it.getKey() instanceof Enum<?>
                            && later.containsKey(it.getKey())
                            && replaces(it.getValue(), later.get(it.getKey())));
        }
        if (!(before instanceof List<?> earlier && after instanceof List<?> later)) {
            return false;
        }
        var had = identities(earlier);
        var has = identities(later);
        return !has.containsAll(had) && !had.containsAll(has);
    }

    private static Set<Object> identities(List<?> entries) {
        return entries.stream()
                .map(entry -> switch (entry) {
                    case Addon addon -> addon.name();
                    case Pool pool -> pool.name();
                    default -> (Object) entry;
                })
                .collect(Collectors.toSet());
    }
}
