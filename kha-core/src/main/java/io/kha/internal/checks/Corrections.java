package io.kha.internal.checks;

import io.kha.Host;
import io.kha.internal.model.Draft;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Ip;
import io.kha.internal.util.NameForms;
import io.kha.internal.util.Shown;
import io.kha.internal.util.YesNo;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Remedies for addresses that have the author's own value in the right form, or else describe the form. */
final class Corrections {
    private static final Pattern PARTS = Pattern.compile(
            "(?:[a-z]+://)?(?:(?<user>[^@/]+)@)?(?:\\[(?<six>[^]]+)]|(?<host>[^:/]+))(?::(?<port>[0-9]{1,5}))?(?:/[0-9]*)?");

    private Corrections() {}

    /** For the address of a host, which people write as they do for {@code ssh} or {@code ip}. */
    static Remedies host(Host given, Draft draft, Findings findings) {
        var text = given.address();
        // An edit replaces the whole entry, which would drop a name, a port or SSH settings.
        boolean bare = given.equals(Host.of(text)) && !draft.ssh().hosts().containsKey(given.name());
        var range = Ip.DASHED_RANGE.matcher(text);
        if (range.matches()) {
            var meant = range.replaceFirst("$1[$2:$3]");
            return KeyEdits.write(meant).when(bare).as("write a range as " + findings.syntax(Remedy.HOST_RANGE, meant));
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
        var entry = port == null ? address : Map.of("address", address, "port", Integer.valueOf(port));
        return Remedies.of(
                "write ", host, KeyEdits.set(KeyEdits.HERE, entry).when(bare), user.when(parts.group("user") != null));
    }

    static String vip(String text) {
        var parts = PARTS.matcher(text);
        return parts.matches() && parts.group("port") != null
                ? "give the address alone, and set the port " + parts.group("port") + " beside it"
                : "give a free address of the masters' network, with or without a / and the network's prefix length";
    }

    /** For a mirror or a repository. */
    static Remedies web(String path, String text) {
        return withScheme("https", text.replaceFirst("[?#].*", ""))
                .map(url -> KeyEdits.set(path, url).as("write " + url))
                .orElse(Remedies.of("give an address that begins with https:// or http://, without spaces"));
    }

    static Remedies proxy(String text) {
        return withScheme("http", text)
                .map(url -> url.replaceFirst("(//[^/]+)/.*", "$1"))
                .map(url -> url.matches(".*:[0-9]+")
                        ? KeyEdits.write(url)
                        : Remedies.of("write " + url + ":PORT with the proxy's port"))
                .orElse(Remedies.of("write it as http://HOST:PORT"));
    }

    private static Optional<String> withScheme(String scheme, String text) {
        return Optional.of(text.contains("//") ? text : scheme + "://" + text)
                .filter(url -> NameForms.web(url) && !YesNo.declines(text))
                .map(Shown::plain);
    }
}
