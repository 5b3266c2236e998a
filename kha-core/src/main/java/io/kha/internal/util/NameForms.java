package io.kha.internal.util;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.regex.Pattern;

/** Checks the form of names. */
public final class NameForms {
    public static final String LABEL_REMEDY = "use at most 63 of a-z, 0-9 and -, with a letter or digit at both ends";
    public static final String NODE_REMEDY =
            "use at most 63 of a-z, 0-9, - and dots, with a letter or digit at both ends of each part, and no number as the last of several parts";
    public static final String DOMAIN_REMEDY =
            "use labels of a-z, 0-9 and - with dots between them, at most 253 characters";
    public static final String IMAGE_REMEDY =
            "write it as registry/name:tag, for example registry.example.org/nginx:1.28";
    public static final String REPOSITORY_REMEDY =
            "write it as registry/path without a tag, for example registry.example.org/k8s";

    private static final String LABEL_FORM = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";
    private static final Pattern LABEL = Pattern.compile(LABEL_FORM);
    private static final Pattern DOMAIN = Pattern.compile(LABEL_FORM + "(\\." + LABEL_FORM + ")*");
    private static final Pattern DIGITS_LAST = Pattern.compile("(.*\\.)?[0-9]+");
    private static final Pattern INTERFACE = Pattern.compile("[a-zA-Z0-9._-]{1,15}");
    private static final Pattern FLAG = Pattern.compile("[a-z0-9]([a-z0-9-]{0,126}[a-z0-9])?");
    private static final Pattern PATH = Pattern.compile("(/[A-Za-z0-9_][A-Za-z0-9._-]*)+");
    private static final String REPOSITORY_FORM = "([a-zA-Z0-9]([a-zA-Z0-9.-]*[a-zA-Z0-9])?(:[0-9]{1,5})?/)?"
            + "[a-z0-9]+([._-]+[a-z0-9]+)*(/[a-z0-9]+([._-]+[a-z0-9]+)*)*";
    private static final Pattern REPOSITORY = Pattern.compile(REPOSITORY_FORM + "|[a-zA-Z0-9.-]+(:[0-9]{1,5})?");
    private static final Pattern IMAGE = Pattern.compile(
            REPOSITORY_FORM + "(:[A-Za-z0-9_][A-Za-z0-9._-]{0,127}(@sha256:[0-9a-f]{64})?|@sha256:[0-9a-f]{64})");

    private static final Pattern REGISTRY = Pattern.compile("[a-z0-9]([a-z0-9.-]*[a-z0-9])?(:[0-9]{1,5})?");

    private NameForms() {}

    /** An RFC 1123 label. */
    public static boolean label(String text) {
        return LABEL.matcher(text).matches();
    }

    /** A node's name. It becomes the value of the label {@code kubernetes.io/hostname}, which has at most 63 characters. */
    public static boolean node(String text) {
        return label(text) || (text.length() <= 63 && dnsName(text));
    }

    /** An RFC 1123 subdomain. */
    public static boolean domain(String text) {
        return text.length() <= 253 && DOMAIN.matcher(text).matches();
    }

    /** Whether a text is a DNS name that cannot be mistaken for an IPv4 address. */
    public static boolean dnsName(String text) {
        return domain(text) && !DIGITS_LAST.matcher(text).matches();
    }

    /** A name of a network interface. */
    public static boolean interfaceName(String text) {
        return INTERFACE.matcher(text).matches() && !text.equals(".") && !text.equals("..");
    }

    /** A flag's name without dashes in front. */
    public static boolean flag(String text) {
        return FLAG.matcher(text).matches();
    }

    /** An absolute path of plain characters, without dots as whole names. */
    public static boolean path(String text) {
        return text.length() <= 1024 && PATH.matcher(text).matches();
    }

    /** An image's name with a tag, a digest or both. */
    public static boolean image(String text) {
        return text.length() <= 512 && IMAGE.matcher(text).matches();
    }

    /** A registry, or a path in one, without a tag. */
    public static boolean repository(String text) {
        return text.length() <= 255 && REPOSITORY.matcher(text).matches();
    }

    /** A registry without a path. */
    public static boolean registry(String text) {
        return text.length() <= 255 && REGISTRY.matcher(text).matches();
    }

    /** An http or https URI without a query. */
    public static boolean web(String text) {
        try {
            var uri = new URI(text);
            return ("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))
                    && text.length() <= 2048
                    && uri.getHost() != null
                    && uri.getRawQuery() == null
                    && uri.getRawFragment() == null
                    && text.chars().allMatch(c -> c > ' ' && c < 0x7f);
        } catch (URISyntaxException _) {
            return false;
        }
    }
}
