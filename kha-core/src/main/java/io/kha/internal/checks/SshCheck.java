package io.kha.internal.checks;

import io.kha.Host;
import io.kha.Pool;
import io.kha.SshLogin;
import io.kha.internal.model.Draft;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Shown;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Checks the logins of the cluster, its pools and its hosts. Their files are read only by whoever connects. */
final class SshCheck implements Check {
    private static final String USER = "[^\\p{C}\\p{Z}:,]{1,256}";
    private static final Pattern JUMP = Pattern.compile("(?:" + USER + "@)?(?:\\[([^\\]]+)]|([^:@]+))(?::(\\d{1,5}))?");

    /** Also in Base64 once more, and without its first line. */
    private static final Pattern KEY_ITSELF =
            Pattern.compile("PRIVATE KEY|PuTTY-User-Key|LS0tLS1CRUdJTi|b3BlbnNzaC1rZXktdjE|\n");

    @Override
    public void check(Draft draft, Findings findings) {
        login("ssh", draft.ssh(), false, findings);
        var lists = new LinkedHashMap<String, List<Host>>();
        lists.put("masters", draft.masters());
        lists.put("workers", draft.listedWorkers());
        var pooled = draft.poolHosts();
        for (int i = 0; i < draft.pools().size(); i++) {
            login("pools[" + i + "].ssh", draft.pools().get(i).ssh(), false, findings);
            lists.put("pools[" + i + "].hosts", pooled.get(i));
        }
        lists.put("leaving", draft.leaving());
        lists.put("etcd.members", draft.etcdMembers());
        var left = new LinkedHashMap<>(draft.ssh().hosts());
        var pools = left.isEmpty() ? Map.<Host, Pool>of() : draft.poolsByHost();
        var ways = new HashMap<List<?>, Host>();
        lists.forEach((list, hosts) -> {
            for (int i = 0; i < hosts.size(); i++) {
                var host = hosts.get(i);
                var own = left.remove(host.name());
                if (own != null) {
                    var where = list + "[" + i + "].ssh";
                    login(where, own, true, findings);
                    var pool =
                            Optional.ofNullable(pools.get(host)).map(Pool::ssh).orElse(draft.ssh());
                    var same = ways.putIfAbsent(way(host, own, pool, draft.ssh()), host);
                    if (same != null && own.address().isPresent()) {
                        findings.error(
                                where,
                                Shown.plain(same.name()) + " is reached at the same address and port as this host",
                                "give each host its own address or port for SSH");
                    }
                }
            }
        });
        left.keySet()
                .forEach(word -> findings.error(
                        "ssh",
                        "the SSH settings for " + Shown.quoted(word)
                                + " match no host, or a host that already has SSH settings",
                        "give each host's SSH settings once, under the host's name"));
    }

    private static List<?> way(Host host, SshLogin own, SshLogin pool, SshLogin common) {
        return List.of(
                Ip.canonical(own.address().orElse(host.address())).toLowerCase(Locale.ROOT),
                own.port()
                        .orElse(host.port() == 22 ? pool.port().or(common::port).orElse(22) : host.port()),
                own.jump().or(pool::jump).or(common::jump).orElse("none"));
    }

    /** No message repeats a user, a jump host or an address, in which people write passwords. */
    private static void login(String where, SshLogin login, boolean ofHost, Findings findings) {
        if (!login.user().orElse("root").matches(USER)) {
            findings.error(where + ".user", "this is not the name of a user", "write one word, such as ops");
        }
        login.port().ifPresent(port -> findings.port(where + ".port", port));
        if (login.key().filter(key -> KEY_ITSELF.matcher(key.toString()).find()).isPresent()) {
            findings.error(
                    where + ".key",
                    "this is the content of a private key, but a path is expected",
                    "put it into a file, and give its path");
        }
        if (!List.of(login.jump().orElse("none").split(",", -1)).stream().allMatch(SshCheck::isJump)) {
            findings.error(
                    where + ".jump",
                    "this is not a jump host",
                    "write [USER@]HOST[:PORT], such as ops@gate:22, or the word none. Separate several hosts with commas and no spaces, and put an IPv6 address in brackets");
        }
        if (login.address().isPresent() && !ofHost) {
            findings.error(
                    where + ".address",
                    "an SSH address can be set only for a single host",
                    "set it in the SSH settings of that host");
        } else if (login.address().filter(address -> !isHost(address)).isPresent()) {
            findings.error(
                    where + ".address",
                    "this is not one address or DNS name",
                    "write it without a user, a port or a range");
        }
        if (!where.equals("ssh")
                && (login.config().or(login::inventory).isPresent()
                        || !login.hosts().isEmpty())) {
            findings.error(
                    where,
                    "an SSH config file, an inventory and the list of per-host SSH settings can be set only for the whole cluster",
                    "set them in the cluster's SSH settings");
        }
    }

    private static boolean isJump(String text) {
        var parts = JUMP.matcher(text);
        if (!parts.matches()) {
            return false;
        }
        int port = parts.group(3) == null ? 22 : Integer.parseInt(parts.group(3));
        return port >= 1 && port <= 65535 && isHost(parts.group(parts.group(1) == null ? 2 : 1));
    }

    /** A name may be one that only an SSH configuration knows. */
    private static boolean isHost(String text) {
        return text.matches("(?![\\d.]+$)\\w[\\w.-]{0,252}") || Ip.address(text).isPresent();
    }
}
