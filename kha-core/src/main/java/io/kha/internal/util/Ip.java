package io.kha.internal.util;

import inet.ipaddr.AddressStringParameters.RangeParameters;
import inet.ipaddr.IPAddress;
import inet.ipaddr.IPAddressString;
import inet.ipaddr.IPAddressStringParameters;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Addresses and networks, read strictly: full dotted quads or IPv6 text, no zones, no wildcards, no leading zeros. */
public final class Ip {
    private static final int LONGEST = 64;
    /** How people write a range of addresses elsewhere. By its form it would be a DNS name. */
    public static final Pattern DASHED_RANGE =
            Pattern.compile("([0-9]{1,3}(?:\\.[0-9]{1,3}){2}\\.)([0-9]{1,3})-\\1?([0-9]{1,3})");

    private static final IPAddressStringParameters ALONE = rules(false);
    private static final IPAddressStringParameters PREFIXED = rules(true);

    private Ip() {}

    /** Reads an address without a prefix length; empty for other text, addresses with a zone, and IPv4 addresses in IPv6 form. */
    public static Optional<IPAddress> address(String text) {
        return parse(text, false);
    }

    /** Reads a network in CIDR form with all host bits zero; empty for other text. */
    public static Optional<IPAddress> network(String text) {
        return text.contains("/")
                ? parse(text, true).filter(n -> n.toPrefixBlock().getLower().equals(n.getLower()) && n.isPrefixBlock())
                : Optional.empty();
    }

    /** Reads an address with a prefix length, whatever its host bits; empty for other text. */
    public static Optional<IPAddress> interfaceAddress(String text) {
        // If the host bits are zero, the library reads a whole network.
        return text.contains("/") ? parse(text, true).map(IPAddress::getLower) : Optional.empty();
    }

    /** The canonical text of an address, or the text itself when it is not one. */
    public static String canonical(String text) {
        // An IPv4 address has only one form here, and parsing is slow.
        return text.contains(":")
                ? address(text).map(IPAddress::toCanonicalString).orElse(text)
                : text;
    }

    /** The canonical text of networks with commas between them; what is not a network stays. */
    public static String canonicalNetworks(String text) {
        return Stream.of(text.split(",", -1))
                .map(String::strip)
                .map(Ip::canonicalNetwork)
                .collect(Collectors.joining(","));
    }

    /** The canonical text of a network, or the text itself when it is not one. */
    public static String canonicalNetwork(String text) {
        return network(text).map(IPAddress::toCanonicalString).orElse(text);
    }

    /** Whether a text is a DNS name, in any case of letters. No address is one, and no mistyped address that ends in a number. */
    public static boolean isDnsName(String text) {
        return NameForms.dnsName(text.toLowerCase(Locale.ROOT))
                && !DASHED_RANGE.matcher(text).matches();
    }

    /** The name or the address in a URL, or in a text such as {@code 10.0.0.2:53} or {@code registry.example.org/k8s}. */
    public static String host(String server) {
        var authority = server.replaceFirst("^\\w+://", "").replaceFirst("(?s)/.*", "");
        return address(authority).isPresent()
                ? authority
                : authority.replaceFirst(":[0-9]*$", "").replaceAll("[\\[\\]]", "");
    }

    /** An address fit for a URL: IPv6 in brackets. */
    public static String bracketed(String address) {
        return address.contains(":") ? "[" + address + "]" : address;
    }

    /** Says what is wrong with an address, as the end of a sentence that begins with the address; empty for a good one. */
    public static Optional<String> trouble(String text) {
        var address = address(text);
        if (address.isPresent()) {
            return address.filter(
                            a -> a.isZero() || a.isMulticast() || isBroadcast(a) || (a.isIPv6() && a.isLinkLocal()))
                    .map(_ -> "cannot be the address of a host");
        }
        if (text.contains(":") && text.contains("%")) {
            return Optional.of("has an IPv6 zone");
        }
        if (text.length() > LONGEST) {
            return Optional.of("is not an address");
        }
        var lenient = new IPAddressString(text).getAddress();
        return Optional.of(
                lenient != null && lenient.isIPv6() && lenient.toIPv6().isIPv4Mapped()
                        ? "is an IPv4 address in IPv6 form"
                        : "is not an address");
    }

    private static boolean isBroadcast(IPAddress a) {
        return a.isIPv4() && a.isMax();
    }

    private static Optional<IPAddress> parse(String text, boolean prefix) {
        if (text.isEmpty() || text.length() > LONGEST || !text.equals(text.strip())) {
            return Optional.empty();
        }
        return Optional.ofNullable(new IPAddressString(text, prefix ? PREFIXED : ALONE).getAddress())
                .filter(a -> !a.isIPv6() || !a.toIPv6().isIPv4Mapped());
    }

    private static IPAddressStringParameters rules(boolean prefix) {
        return new IPAddressStringParameters.Builder()
                .allowEmpty(false)
                .allowAll(false)
                .allowSingleSegment(false)
                .allowWildcardedSeparator(false)
                .allowMask(false)
                .allowPrefix(prefix)
                .allowPrefixOnly(false)
                .setRangeOptions(RangeParameters.NO_RANGE)
                .getIPv4AddressParametersBuilder()
                .allow_inet_aton(false)
                .allowLeadingZeros(false)
                .allowPrefixLengthLeadingZeros(false)
                .allowBinary(false)
                .getParentBuilder()
                .getIPv6AddressParametersBuilder()
                .allowZone(false)
                .allowBase85(false)
                .allowMixed(false)
                .allowPrefixLengthLeadingZeros(false)
                .allowBinary(false)
                .getParentBuilder()
                .toParams();
    }

    /** Whether an address or a name means the host itself. */
    public static boolean isLoopback(String host) {
        return host.equals("localhost")
                || address(host).filter(IPAddress::isLoopback).isPresent();
    }
}
