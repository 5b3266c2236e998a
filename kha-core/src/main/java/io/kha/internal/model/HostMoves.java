package io.kha.internal.model;

import io.kha.Host;
import io.kha.Pool;
import io.kha.SshLogin;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One change of hosts, in every list that names them. A word is a host's name or address. Each list is passed once for all hosts. */
public final class HostMoves {
    private final MutableDraft values;
    private final Draft before;

    public HostMoves(MutableDraft values) {
        this.values = values;
        this.before = values.draft().normalised();
    }

    public void addToPool(String name, List<Host> hosts) {
        var names = values.pools.stream().map(Pool::name).toList();
        if (!names.contains(name)) {
            throw unknown("pool", name, names);
        }
        values.pools = values.pools.stream()
                .map(pool -> pool.name().equals(name) ? pool.hosts(Lists.concat(pool.hosts(), hosts)) : pool)
                .toList();
    }

    public void retire(List<String> words) {
        var hosts = find("host", words, Lists.concat(before.hosts(), before.leaving()));
        if (!before.etcd().members().isEmpty() && Set.copyOf(hosts).containsAll(before.etcdMembers())) {
            // An empty list would move etcd to the masters.
            throw new IllegalArgumentException(
                    "etcd would have no member without " + before.etcdMembers() + "; add another member first");
        }
        leave(hosts, before.poolsByHost(), null);
    }

    public void replace(String word, Host replacement) {
        var host = find("host", List.of(word), before.hosts()).getFirst();
        var old = new HostWords(List.of(host));
        if (old.has(replacement.name()) || old.has(replacement.address())) {
            throw new IllegalArgumentException(
                    "the replacement of " + host + " needs another name and another address,"
                            + " because both are in the cluster for a while; a new machine with the same name and address needs no change of the definition");
        }
        leave(List.of(host), before.poolsByHost(), replacement);
    }

    public void takeOutForRepair(List<String> words) {
        values.outForRepair = Lists.concat(before.outForRepair(), names(find("host", words, before.hosts())));
    }

    public void bringBack(List<String> words) {
        var back = Set.copyOf(names(find("host", words, before.hosts())));
        values.outForRepair = before.outForRepair().stream()
                .filter(name -> !back.contains(name))
                .toList();
    }

    /** Returns the hosts' names. */
    public List<String> forget(List<String> words) {
        var gone = find("leaving host", words, before.leaving());
        values.leaving = before.leaving().stream()
                .filter(Predicate.not(Set.copyOf(gone)::contains))
                .toList();
        setLogins(gone, Map.of());
        return names(gone);
    }

    /**
     * Puts the hosts that entries of {@code leaving} stand for in their places. An address that a host still has, or a name that
     * has just moved to another address, is left to the checks, because it may be that of a successor.
     */
    void resolve(List<Host> entries, Draft earlier) {
        var present = new HostWords(before.hosts());
        var former = new HostWords(Lists.concat(earlier.hosts(), earlier.leaving()));
        var found = new HashMap<Host, Host>();
        var gone = new LinkedHashMap<String, Host>();
        Predicate<Host> stays = host -> !gone.containsKey(host.name());
        for (var entry : entries) {
            var word = entry.address();
            var called = present.all(word).filter(stays).findFirst();
            var named = called.filter(host -> host.name().equals(word));
            // A pool may still have the bare name of a host that is gone from the workers.
            var other = named.filter(host -> !host.equals(entry));
            boolean moved = other.flatMap(host ->
                            former.first(word).filter(old -> !old.address().equals(host.address())))
                    .isPresent();
            if (!moved && (named.isPresent() || called.isEmpty())) {
                other.or(() -> former.first(word))
                        .or(() -> named)
                        .filter(host ->
                                named.isPresent() || present.all(host.name()).noneMatch(stays))
                        .ifPresent(host -> {
                            found.putIfAbsent(entry, host);
                            gone.put(host.name(), host);
                        });
            }
        }
        if (!gone.isEmpty()) {
            values.leaving = values.leaving.stream()
                    .map(entry -> found.getOrDefault(entry, entry))
                    .distinct()
                    .toList();
            var pools = new HashMap<>(earlier.poolsByHost());
            before.hosts().forEach(pools::remove);
            pools.putAll(before.poolsByHost());
            leave(List.copyOf(gone.values()), pools, null);
        }
    }

    private void leave(List<Host> hosts, Map<Host, Pool> pools, @Nullable Host successor) {
        var now = values.draft().normalised();
        var gone = Set.copyOf(hosts);
        var called = new HostWords(hosts);
        // An entry that only refers to a host by a word refers to the successor by a word too.
        var next = Stream.ofNullable(successor).toList();
        UnaryOperator<List<Host>> edit = list -> list.stream()
                .flatMap(entry -> gone.contains(entry)
                        ? next.stream()
                        : called.has(entry.address()) && isWord(entry)
                                ? next.stream().map(it -> isWord(it) ? it : Host.of(it.name()))
                                : Stream.of(entry))
                .toList();
        values.masters = edit.apply(now.masters());
        values.workers = edit.apply(now.listedWorkers());
        values.pools = now.pools().stream()
                .map(pool -> pool.hosts(edit.apply(pool.hosts())))
                .toList();
        values.etcd = values.etcd.members(edit.apply(now.etcd().members()));
        values.outForRepair =
                now.outForRepair().stream().filter(word -> !called.has(word)).toList();
        var listed = new HashSet<>(now.leaving());
        values.leaving =
                Lists.concat(now.leaving(), hosts.stream().filter(listed::add).toList());
        var logins = new HashMap<String, SshLogin>();
        for (var host : hosts) {
            var pool = pools.get(host);
            if (pool != null) {
                var own = now.ssh().hosts().getOrDefault(host.name(), SshLogin.defaults());
                logins.put(host.name(), inherited(own, pool, host));
            }
        }
        logins.values().removeIf(SshLogin::isEmpty);
        setLogins(hosts.stream().filter(pools::containsKey).toList(), logins);
    }

    /** A leaving host is in no pool, but has to be reached as before. */
    private static SshLogin inherited(SshLogin own, Pool pool, Host host) {
        var shared = pool.ssh();
        var login = own.user().or(shared::user).map(own::user).orElse(own);
        login = own.key().or(shared::key).map(login::key).orElse(login);
        login = own.jump().or(shared::jump).map(login::jump).orElse(login);
        login = own.knownHosts().or(shared::knownHosts).map(login::knownHosts).orElse(login);
        var port = shared.port().filter(_ -> host.port() == 22);
        return own.port().or(() -> port).map(login::port).orElse(login);
    }

    /** Replaces the logins of these hosts, by whichever word they were given. */
    private void setLogins(List<Host> hosts, Map<String, SshLogin> logins) {
        var words = values.ssh.hosts().keySet().stream().filter(new HostWords(hosts)::has);
        values.ssh = values.ssh.withoutHosts(words.toList()).hosts(logins);
    }

    private List<Host> find(String kind, List<String> words, List<Host> hosts) {
        var known = new HostWords(hosts);
        return words.stream()
                .map(word -> known.first(word).orElseThrow(() -> unknown(kind, word, names(hosts))))
                .toList();
    }

    private IllegalArgumentException unknown(String kind, String word, List<String> known) {
        return new IllegalArgumentException(Shown.plain(before.name()) + " has no " + kind + " " + Shown.quoted(word)
                + (known.isEmpty() ? "; it has none" : "; its " + kind + "s are " + String.join(", ", known)));
    }

    private static boolean isWord(Host entry) {
        return entry.equals(Host.of(entry.address()));
    }

    private static List<String> names(List<Host> hosts) {
        return hosts.stream().map(Host::name).toList();
    }
}
