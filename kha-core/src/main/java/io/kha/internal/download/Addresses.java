package io.kha.internal.download;

import io.kha.ErrorCode;
import io.kha.internal.util.Shown;
import java.net.URI;
import java.util.Locale;

/** The parts of an http or https address. */
final class Addresses {
    private Addresses() {}

    static boolean isValid(URI address) {
        return (isTls(address) || "http".equalsIgnoreCase(address.getScheme()))
                && address.getHost() != null
                && address.getPort() <= 0xffff
                && address.getRawUserInfo() == null;
    }

    static URI require(URI address) {
        if (!isValid(address)) {
            throw ErrorCode.INVALID_DEFINITION.exception(
                    Shown.quoted(address.toString()) + " is not an address that kha can use",
                    "give http:// or https:// and a host, without credentials");
        }
        return address;
    }

    static boolean isTls(URI address) {
        return "https".equalsIgnoreCase(address.getScheme());
    }

    /** Without the brackets of IPv6. */
    static String host(URI address) {
        return address.getHost().replaceAll("[\\[\\]]", "").toLowerCase(Locale.ROOT);
    }

    static int port(URI address) {
        return address.getPort() >= 0 ? address.getPort() : isTls(address) ? 443 : 80;
    }

    static String hostAndPort(URI address) {
        return address.getHost().toLowerCase(Locale.ROOT) + ":" + port(address);
    }

    /** What a login belongs to (RFC 6454). */
    static String origin(URI address) {
        return (isTls(address) ? "https://" : "http://") + hostAndPort(address);
    }

    /** Without the query, in which servers put signatures. */
    static String shown(URI address) {
        return Shown.visible(address.getScheme() + "://" + address.getRawAuthority() + address.getRawPath());
    }
}
