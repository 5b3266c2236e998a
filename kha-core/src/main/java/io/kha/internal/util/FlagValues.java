package io.kha.internal.util;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Keeps the values of a repeated flag in one string, so that flags are maps everywhere and compare as strings. */
public final class FlagValues {
    /** Regular expressions for the values that Go's {@code strconv.ParseBool} reads as true and as false. */
    public static final String TRUE = "(1|t|T|true|True|TRUE)";

    public static final String FALSE = "(0|f|F|false|False|FALSE)";

    /** ASCII's unit separator. No value may have a control character, and this one ends no line of a state file. */
    private static final String SEPARATOR = "\u001f";

    /** Repeating one of these means the same as a list with commas, which every release of kubeadm can pass on. */
    private static final Pattern WITH_COMMAS = Pattern.compile(
            "(en|dis)able-admission-plugins|admission-control|api-audiences"
                    + "|authorization-mode|etcd-servers(-overrides)?|tls-cipher-suites|feature-gates|runtime-config|oidc-signing-algs"
                    + "|requestheader-(allowed-names|\\w+-headers|extra-headers-prefix)|kubelet-preferred-address-types|controllers");

    /** A component takes only the last value of these. Any other flag may collect its values. */
    private static final Pattern SINGLE = Pattern.compile("(?!service-account-key-file$)"
            + "(.*-(file|port|address|path|config|dir|prefix|range|cidr|auth|elect|authority|url|size)"
            + "|.*(kubeconfig|cafile|certfile|keyfile)|v|config|profiling)");

    private FlagValues() {}

    /** Returns the one string for a flag's values. */
    public static String join(String name, List<String> values) {
        return String.join(WITH_COMMAS.matcher(name).matches() ? "," : SEPARATOR, values);
    }

    /** The same for a command line, without the values that the component ignores. */
    public static String inEffect(String name, List<String> values) {
        return isSingle(name) && !values.isEmpty() ? values.getLast() : join(name, values);
    }

    /** Returns a value for each time that the flag is given. */
    public static List<String> split(String joined) {
        return List.of(joined.split(SEPARATOR, -1));
    }

    public static boolean isRepeated(String joined) {
        return joined.contains(SEPARATOR);
    }

    public static boolean isSingle(String name) {
        return SINGLE.matcher(name).matches() && !WITH_COMMAS.matcher(name).matches();
    }

    /** Returns the flags that are repeated, with their values. */
    public static Map<String, List<String>> repeated(Map<String, String> flags) {
        var repeated = new TreeMap<String, List<String>>();
        flags.forEach((name, joined) -> repeated.put(name, split(joined)));
        repeated.values().removeIf(values -> values.size() == 1);
        return repeated;
    }

    /** Returns the arguments of a command line, as {@code --name=value}. */
    public static List<String> arguments(Map<String, String> flags) {
        return flags.entrySet().stream()
                .flatMap(flag -> split(flag.getValue()).stream().map(value -> "--" + flag.getKey() + "=" + value))
                .toList();
    }

    /** Returns the parts of a flag's values that may be paths. */
    public static Stream<String> parts(String joined) {
        return Stream.of(joined.split("[,:" + SEPARATOR + "]", -1));
    }

    /** Returns what a definition has for the flag: its value, or the list of its values. */
    public static Object written(String joined) {
        return isRepeated(joined) ? split(joined) : joined;
    }
}
