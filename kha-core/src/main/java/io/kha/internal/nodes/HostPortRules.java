package io.kha.internal.nodes;

import io.kha.transport.CommandAnswer;
import io.kha.transport.Read;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The NAT rules of the CNI plugin portmap on a node, in iptables or nftables. The plugin writes them once, when a pod starts.
 *
 * @param booted when the node started, by its own clock
 * @param listed when the rules were read, by the same clock
 */
public record HostPortRules(Instant booted, Instant listed, String rules) {
    /** The name that follows the script. */
    public static final String NAME = "host-ports";

    /** Ends with both times only if the runtime's network, which is the first file, has portmap, and all rules could be read. */
    private static final String SCRIPT = """
            first=
            for file in "$1"/*; do
              case $file in *.conf | *.conflist | *.json) first=$file && break ;; esac
            done
            grep -qs '"portMappings" *: *true' "$first" && grep -q '"portmap"' "$first" || exit 0
            now=$(date +%s)
            for save in iptables-save ip6tables-save; do
              command -v $save >/dev/null || continue
              rules=$($save 2>&1) || exit 0
              case $rules in *"nat' "*incompatible*) exit 0 ;; esac
              printf '%s\\n' "$rules" | grep '^-A CNI-DN-.* DNAT '
            done
            if command -v nft >/dev/null; then
              tables=$(nft list tables) || exit 0
              for family in ip ip6; do
                case $tables in *" $family cni_hostport"*) nft -n list table $family cni_hostport || exit 0 ;; esac
              done
            fi
            echo "$(grep ^btime /proc/stat) $now"
            """;

    public static final Read.Command READ = Read.passing("sh", "-c", SCRIPT, NAME, "/etc/cni/net.d");

    private static final Pattern END = Pattern.compile("(?m)^btime (\\d{1,12}) (\\d{1,12})$");

    /** Empty if host ports do not depend on such rules there, or the rules are unknown. */
    public static Optional<HostPortRules> of(CommandAnswer answer) {
        return END.matcher(answer.out())
                .results()
                .findFirst()
                .map(end -> new HostPortRules(time(end.group(1)), time(end.group(2)), answer.out()));
    }

    private static Instant time(String seconds) {
        return Instant.ofEpochSecond(Long.parseLong(seconds));
    }

    /** Whether a pod that got ready at this time must be in the list. A status from before a reboot is stale. */
    public boolean covers(Instant ready) {
        return ready.isAfter(booted) && ready.isBefore(listed);
    }

    /** Early releases of the nftables backend match {@code th dport}, and name the protocol apart. */
    public boolean has(String protocol, long port) {
        return Pattern.compile(
                        "\\b(th|" + Pattern.quote(protocol.toLowerCase(Locale.ROOT)) + ") (--)?dport " + port + " ")
                .matcher(rules)
                .find();
    }
}
