package io.kha.internal.checks;

import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Ip;
import io.kha.internal.util.NameForms;
import io.kha.internal.util.Shown;
import io.kha.internal.util.YesNo;
import java.util.Optional;
import java.util.regex.Pattern;

/** Remedies for addresses that have the author's own value in the right form, or else describe the form. */
final class Corrections {
    private static final Pattern PARTS = Pattern.compile(
            "(?:[a-z]+://)?(?:(?<user>[^@/]+)@)?(?:\\[(?<six>[^]]+)]|(?<host>[^:/]+))(?::(?<port>[0-9]{1,5}))?(?:/[0-9]*)?");

    private Corrections() {}

    /** For the address of a host, which people write as they do for {@code ssh} or {@code ip}. */
    static Remedies host(String text, Findings findings) {
        var range = Ip.DASHED_RANGE.matcher(text);
        if (range.matches()) {
            return Remedies.of(
                    "write a range as ", findings.syntax(Remedy.HOST_RANGE, range.replaceFirst("$1[$2:$3]")));
        }
        var parts = PARTS.matcher(text);
        var address = !parts.matches() ? "" : parts.group(parts.group("six") == null ? "host" : "six");
        if (Ip.trouble(address).isPresent() && !(address.contains(".") && Ip.isDnsName(address))) {
            return Remedies.of("use the host's IPv4 or IPv6 address, or its DNS name");
        }
        var port = parts.group("port");
        var host = port == null
                ? address
                : findings.syntax(
                        Remedy.HOST_PORT, address, port, address.contains(":") ? '"' + address + '"' : address);
        var user = Remedies.of(", and give the user ", findings.document ? "as " : "to ", findings.edit(Remedy.USER));
        return Remedies.of("write ", host, user.when(parts.group("user") != null));
    }

    static String vip(String text) {
        var parts = PARTS.matcher(text);
        return parts.matches() && parts.group("port") != null
                ? "give the address alone, and set the port " + parts.group("port") + " beside it"
                : "give a free address of the masters' network, with or without a / and the network's prefix length";
    }

    /** For a mirror or a repository. */
    static String web(String text) {
        return withScheme("https", text.replaceFirst("[?#].*", ""))
                .map("write "::concat)
                .orElse("give an address that begins with https:// or http://, without spaces");
    }

    static String proxy(String text) {
        return withScheme("http", text)
                .map(url -> url.replaceFirst("(//[^/]+)/.*", "$1"))
                .map(url -> url.matches(".*:[0-9]+") ? "write " + url : "write " + url + ":PORT with the proxy's port")
                .orElse("write it as http://HOST:PORT");
    }

    private static Optional<String> withScheme(String scheme, String text) {
        return Optional.of(text.contains("//") ? text : scheme + "://" + text)
                .filter(url -> NameForms.web(url) && !YesNo.declines(text))
                .map(Shown::plain);
    }
}
