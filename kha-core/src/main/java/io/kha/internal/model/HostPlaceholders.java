package io.kha.internal.model;

import io.kha.Host;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Replaces a host's name and address in a text by placeholders, so that a layout can show the equal texts of several hosts once. */
public record HostPlaceholders(Map<String, String> addresses) {
    public static HostPlaceholders of(List<Host> hosts) {
        return new HostPlaceholders(hosts.stream().collect(Collectors.toMap(Host::name, Host::address, (a, _) -> a)));
    }

    /** Returns the text with placeholders for the host of this name, or unchanged if there is no such host. */
    public String in(String text, String host) {
        var address = addresses.get(host);
        return address == null ? text : replaced(replaced(text, host, "HOST"), address, "ADDRESS");
    }

    private static String replaced(String text, String word, String by) {
        return text.replaceAll("(?<!\\w)" + Pattern.quote(word) + "(?![\\w-])", by);
    }
}
