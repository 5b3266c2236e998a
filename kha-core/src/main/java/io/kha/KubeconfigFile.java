package io.kha;

import io.kha.internal.definition.Environment;
import io.kha.internal.userfiles.GivenFile;
import io.kha.internal.util.DocumentText;
import io.kha.internal.util.GivenText;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Logins;
import io.kha.internal.util.NewFile;
import io.kha.internal.util.NoBreakSpaces;
import io.kha.internal.util.Shown;
import io.kha.internal.util.UnreadableYaml;
import io.kha.internal.util.YamlDocuments;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Puts a kubeconfig into a file of this machine, which is new or has others. No message has a part of either. */
final class KubeconfigFile {
    private static final List<String> LISTS = List.of("clusters", "users", "contexts");
    private static final String ADMINISTRATOR = "kubernetes-admin";
    private static final int LARGEST = 16 << 20;

    private KubeconfigFile() {}

    /** Returns the name of the context. The warnings come after the file is written. */
    static String merge(Secret kubeconfig, Path typed, Consumer<Diagnostic> warnings) {
        var told = new ArrayList<Diagnostic>();
        var context =
                write(kubeconfig, typed, (what, remedy) -> told.add(Diagnostic.warning("kubeconfig", what, remedy)));
        told.forEach(warnings);
        return context;
    }

    private static String write(Secret kubeconfig, Path typed, BiConsumer<String, String> warn) {
        var given = Environment.expanded(typed);
        try {
            var file = Files.exists(given) ? given.toRealPath() : given.toAbsolutePath();
            Files.createDirectories(Objects.requireNonNullElse(file.getParent(), file));
            var lock = Files.createFile(Path.of(given + ".lock")); // as kubectl does
            try {
                var all = Files.exists(file) ? read(file) : new LinkedHashMap<Object, Object>();
                var context = add(parse(kubeconfig.revealText(), "the cluster's kubeconfig"), all, file, warn);
                NewFile.whole(
                        file,
                        "kubeconfig",
                        part -> NewFile.synced(part, DocumentText.plainYaml(all)),
                        StandardCopyOption.ATOMIC_MOVE);
                return context;
            } finally {
                Files.delete(lock);
            }
        } catch (IOException e) {
            throw ErrorCode.LOCAL_IO.exception(
                    given + " was not changed: "
                            + (e instanceof FileAlreadyExistsException && Files.exists(Path.of(given + ".lock"))
                                    ? "another process is writing it; try again, or remove " + given
                                            + ".lock if none is"
                                    : e instanceof AccessDeniedException
                                            ? "this user may not write " + e.getMessage()
                                            : e),
                    e);
        }
    }

    private static Map<Object, Object> read(Path file) {
        var given = GivenFile.read(file, LARGEST).asText(file);
        if (!given.trouble().isEmpty()) {
            throw ErrorCode.LOCAL_IO.exception("the kubeconfig was not changed: " + given.trouble());
        }
        return parse(GivenText.of(given.bytes()), file.toString());
    }

    private static Map<Object, Object> parse(String text, String name) {
        Function<String, KhaException> refusal = hint -> ErrorCode.INVALID_FILE.exception(
                name + " is not a kubeconfig, and nothing was written" + hint, "correct it, or name another file");
        List<Object> documents;
        try {
            documents = YamlDocuments.read(text);
        } catch (UnreadableYaml e) {
            throw refusal.apply(NoBreakSpaces.hint(text, e.line()));
        }
        var read = documents.isEmpty() ? Map.of() : documents.getFirst();
        if (documents.size() > 1
                || !(read instanceof Map<?, ?> fields)
                || !(fields.isEmpty()
                        || "Config".equals(fields.get("kind"))
                        || LISTS.stream().anyMatch(fields::containsKey))
                || LISTS.stream().map(fields::get).anyMatch(list -> list != null && !(list instanceof List))) {
            throw refusal.apply(NoBreakSpaces.hint(text, 0));
        }
        return new LinkedHashMap<>(fields);
    }

    private static String add(
            Map<Object, Object> own, Map<Object, Object> all, Path file, BiConsumer<String, String> warn) {
        var cluster = only(own, "clusters");
        var user = only(own, "users");
        var name = String.valueOf(cluster.get("name"));
        // Every cluster of kubeadm has a user of the same name.
        var context = user.get("name") + "@" + name;
        // A rotation changes the authority and a move the server, but only another cluster differs in both.
        if (entries(all, "clusters")
                .anyMatch(other -> name.equals(field(other, "name"))
                        && Stream.of("server", "certificate-authority-data")
                                .noneMatch(key -> field(field(other, "cluster"), key)
                                        .equals(field(field(cluster, "cluster"), key))))) {
            throw ErrorCode.OTHER_CLUSTER.exception(
                    file + " has another cluster named " + name + ", and was not changed",
                    "name another file, or first run `kubectl config delete-cluster " + name + "`");
        }
        all.putIfAbsent("apiVersion", "v1");
        all.putIfAbsent("kind", "Config");
        var server = field(settings(all, "cluster", name), "server");
        var wanted = field(field(cluster, "cluster"), "server");
        if (!server.equals("") && !server.equals(wanted)) {
            warn.accept(
                    "the server of " + name + " was " + shown(server) + ", and is now " + wanted,
                    "if you had set it, run `kubectl config set-cluster " + name + " --server=" + shown(server)
                            + "` for this file");
        }
        var others = entries(all, "users")
                .map(other -> shown(field(other, "name")))
                .filter(other -> !other.equals(shown(context)))
                .toList();
        if (!ADMINISTRATOR.equals(user.get("name")) && !others.isEmpty()) {
            warn.accept(
                    file + " also has the credentials of " + String.join(", ", others),
                    "do not pass this file on; for another person, name a new file");
        }
        put(all, "cluster", name, fields(field(cluster, "cluster")), warn);
        put(all, "user", context, fields(field(user, "user")), warn);
        put(all, "context", context, new TreeMap<>(Map.of("cluster", name, "user", context)), warn);
        if (field(all, "current-context").equals("")) {
            all.put("current-context", context);
        }
        return context;
    }

    private static Map<?, ?> only(Map<Object, Object> kubeconfig, String list) {
        var entries = entries(kubeconfig, list).toList();
        if (entries.size() != 1) {
            throw ErrorCode.UNREADABLE_STATE.exception(
                    "the cluster's kubeconfig has " + entries.size() + " " + list + ", and one was expected");
        }
        return fields(entries.getFirst());
    }

    private static String shown(Object value) {
        return Shown.visible(Logins.masked(value.toString()));
    }

    private static Map<?, ?> settings(Map<Object, Object> all, String kind, String name) {
        return entries(all, kind + "s")
                .filter(entry -> name.equals(field(entry, "name")))
                .<Map<?, ?>>map(entry -> fields(field(entry, kind)))
                .findFirst()
                .orElse(Map.of());
    }

    /** Keeps what the user has added to an entry, such as a proxy or a namespace, unless kubectl would refuse it beside kha's fields. */
    private static void put(
            Map<Object, Object> all, String kind, String name, Map<?, ?> own, BiConsumer<String, String> warn) {
        var value = new LinkedHashMap<Object, Object>(settings(all, kind, name));
        value.putAll(own);
        for (var key : List.copyOf(value.keySet())) {
            var data = key.equals("insecure-skip-tls-verify") ? "certificate-authority-data" : key + "-data";
            if (own.containsKey(data) && !Boolean.FALSE.equals(value.remove(key))) {
                warn.accept(
                        "the " + kind + " " + name + " had " + key + ", and now has " + data + " in its place",
                        "to keep your setting, put it into a kubeconfig entry with another name");
            }
        }
        var entries = new ArrayList<Object>(entries(all, kind + "s").toList());
        var entry = new TreeMap<>(Map.of("name", name, kind, value));
        entries.replaceAll(other -> name.equals(field(other, "name")) ? entry : other);
        all.put(kind + "s", entries.contains(entry) ? entries : Lists.with(entries, entry));
    }

    private static Stream<?> entries(Map<Object, Object> kubeconfig, String list) {
        return kubeconfig.get(list) instanceof List<?> entries
                ? entries.stream().filter(Objects::nonNull)
                : Stream.empty();
    }

    private static Map<?, ?> fields(Object mapping) {
        return mapping instanceof Map<?, ?> fields ? fields : Map.of();
    }

    /** An empty text if there is no such field. */
    private static Object field(Object mapping, String name) {
        return Objects.requireNonNullElse(fields(mapping).get(name), "");
    }
}
