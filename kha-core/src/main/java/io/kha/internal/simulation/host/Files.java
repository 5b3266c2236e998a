package io.kha.internal.simulation.host;

import io.kha.Secret;
import io.kha.internal.recipe.base.HostFiles;
import io.kha.internal.simulation.base.Changes;
import io.kha.internal.simulation.faults.OpFailure;
import io.kha.internal.util.FileText;
import io.kha.transport.Digests;
import io.kha.transport.FileState;
import io.kha.transport.FileState.Kind;
import io.kha.transport.Read;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The files of one host. Guarded by the fleet's lock. */
public final class Files {
    static final List<String> VOLATILE = List.of("/run/", "/tmp/", "/sys/class/net/", "/sys/fs/bpf/");

    /** The entry at a path; a link's bytes are its target. Digests of the bytes are kept, because files are read more than written. */
    public static final class Node {
        private final Kind kind;
        private final String mode;
        private final String owner;
        private final byte[] bytes;
        private transient @Nullable String text;
        private @Nullable String digest;

        Node(Kind kind, String mode, String owner, byte[] bytes) {
            this.kind = kind;
            this.mode = mode;
            this.owner = owner;
            this.bytes = bytes;
        }

        Kind kind() {
            return kind;
        }

        public String mode() {
            return mode;
        }

        public String owner() {
            return owner;
        }

        public byte[] bytes() {
            return bytes;
        }

        String text() {
            var known = text;
            if (known == null) {
                text = known = FileText.of(bytes);
            }
            return known;
        }

        String digest() {
            var known = digest;
            if (known == null) {
                digest = known = Digests.sha256(bytes);
            }
            return known;
        }
    }

    private final TreeMap<String, Node> nodes = new TreeMap<>();
    private final Set<String> users = new TreeSet<>(Set.of("root", "daemon", "nobody", "www-data", "adm", "nogroup"));
    private final transient Changes changes;
    private final transient Map<String, Node> written;
    private final Map<String, Optional<Node>> before = new TreeMap<>();
    private boolean buffered;
    private boolean full;
    /** Whether a link to a folder was ever made. Without one, no path has to be taken apart. */
    private boolean linksFolders;

    private long unitChanges;

    /** @param written the file that was last written at each path on any host of the fleet; hosts share equal ones */
    Files(Changes changes, Map<String, Node> written) {
        this.written = written;
        this.changes = changes;
        for (var path :
                List.of("/", "/etc", "/run", "/tmp", "/usr", "/usr/bin", "/usr/local/bin", "/var", "/var/lib")) {
            nodes.put(path, new Node(Kind.DIRECTORY, path.equals("/tmp") ? "1777" : "0755", "root:root", new byte[0]));
        }
    }

    /** Counts what changes in systemd's folders. */
    long unitChanges() {
        return unitChanges;
    }

    public void full(boolean full) {
        this.full = full;
    }

    public boolean full() {
        return full;
    }

    public boolean hasUser(String name) {
        return users.contains(name);
    }

    /** Gives what is at a path another mode and owner. As on a host, systemd does not take that for a change. */
    void change(String path, String mode, String owner) {
        requireOwner(owner);
        var old = Objects.requireNonNull(node(path));
        var node = new Node(old.kind(), mode, owner, old.bytes());
        node.digest = old.digest;
        changes.mark();
        put(path, node);
    }

    public void addUser(String name) {
        users.add(name);
    }

    @Nullable
    public Node node(String path) {
        return nodes.get(real(path));
    }

    /** A path without the links to folders that lie on its way. */
    public String real(String path) {
        for (int slash = path.indexOf('/', 1); linksFolders && slash > 0; slash = path.indexOf('/', slash + 1)) {
            var node = nodes.get(path.substring(0, slash));
            if (node != null && node.kind() == Kind.LINK) {
                return target(path.substring(0, slash), node.text()) + path.substring(slash);
            }
        }
        return path;
    }

    /** Where a link leads. The JDK's paths would follow the rules of this machine, not those of a host. */
    private static String target(String link, String text) {
        var names = new ArrayDeque<String>();
        for (var name : (text.startsWith("/") ? text : link + "/../" + text).split("/", -1)) {
            if (name.equals("..")) {
                names.pollLast();
            } else if (!name.isEmpty() && !name.equals(".")) {
                names.add(name);
            }
        }
        return "/" + String.join("/", names);
    }

    public boolean isFile(String path) {
        var node = node(path);
        return node != null && node.kind() == Kind.FILE;
    }

    /** The text of a regular file; empty when there is none. */
    public String text(String path) {
        var node = node(path);
        return node != null && node.kind() == Kind.FILE ? node.text() : "";
    }

    /** The text of the regular file that a path leads to, over links; empty when there is none. */
    public String followed(String path) {
        var at = path;
        for (int i = 0; i < 40; i++) {
            var node = node(at);
            if (node == null || node.kind() != Kind.LINK) {
                return text(at);
            }
            at = target(at, node.text());
        }
        return "";
    }

    public FileState state(Read.File read) {
        var node = node(read.path());
        if (node == null) {
            return FileState.ABSENT;
        }
        if (node.kind() != Kind.FILE) {
            var target = node.kind() == Kind.LINK ? node.text() : "";
            return new FileState(node.kind(), node.mode(), node.owner(), 0, target, null, null);
        }
        boolean fits = node.bytes().length < Read.File.LIMIT;
        return new FileState(
                Kind.FILE,
                node.mode(),
                node.owner(),
                node.bytes().length,
                node.digest(),
                fits && read.depth() == Read.Depth.TEXT ? node.text() : null,
                fits && read.depth() == Read.Depth.SECRET ? Secret.of(node.bytes()) : null);
    }

    public void write(String path, String mode, String owner, byte[] bytes) {
        var node = written.get(path);
        if (node == null || !node.mode.equals(mode) || !node.owner.equals(owner) || !Arrays.equals(node.bytes, bytes)) {
            node = new Node(Kind.FILE, mode, owner, bytes.clone());
            written.put(path, node);
        }
        write(path, node);
    }

    private void write(String path, Node node) {
        requireSpace(path);
        requireOwner(node.owner());
        var old = node(path);
        if (old != null && old.kind() == Kind.DIRECTORY) {
            throw new OpFailure(1, path + ": Is a directory");
        }
        parents(path);
        changes.mark();
        put(path, node);
    }

    /** Writes a file that says less than the one it stands for, and has the digest of that one. */
    public void write(String path, String mode, String owner, byte[] bytes, String digest) {
        var node = new Node(Kind.FILE, mode, owner, bytes.clone());
        node.digest = digest;
        write(path, node);
    }

    public void link(String path, String target) {
        var there = node(target(path, target));
        linksFolders |= there != null && there.kind() == Kind.DIRECTORY;
        requireSpace(path);
        parents(path);
        changes.mark();
        put(path, new Node(Kind.LINK, "0777", "root:root", target.getBytes(StandardCharsets.UTF_8)));
    }

    public void mkdir(String path, String mode, String owner) {
        requireOwner(owner);
        var old = node(path);
        if (old != null && old.kind() != Kind.DIRECTORY) {
            throw new OpFailure(1, "mkdir: cannot create directory '" + path + "': File exists");
        }
        if (old == null) {
            requireSpace(path);
            parents(path);
        }
        changes.mark();
        put(path, new Node(Kind.DIRECTORY, mode, owner, new byte[0]));
    }

    /** Removes a file or a link; a folder is refused. */
    public void remove(String path) {
        Disks.requireWritable(this, path);
        var old = node(path);
        if (old != null && old.kind() == Kind.DIRECTORY) {
            throw new OpFailure(1, "rm: cannot remove '" + path + "': Is a directory");
        }
        changes.mark();
        put(path, null);
    }

    /** Removes a path and all below it. */
    public void removeTree(String path) {
        Disks.requireWritable(this, path);
        changes.mark();
        below(path).forEach(p -> put(p, null));
        put(path, null);
    }

    /** All paths below a folder, in order. */
    public List<String> below(String folder) {
        var prefix = folder.endsWith("/") ? folder : folder + "/";
        return nodes.tailMap(prefix, true).keySet().stream()
                .takeWhile(p -> p.startsWith(prefix))
                .toList();
    }

    /** The files that {@link HostFiles} asks for, with their texts, over links. */
    public SortedMap<String, String> listed() {
        var listed = new TreeMap<String, String>();
        nodes.keySet().stream().filter(HostFiles::counts).forEach(path -> listed.put(path, followed(path)));
        return listed;
    }

    /** All regular files and links with what they hold, for comparing fleets. */
    public Map<String, String> snapshot() {
        var all = new LinkedHashMap<String, String>();
        nodes.forEach((path, n) -> all.put(path, n.kind() + " " + n.mode() + " " + n.owner() + " " + n.digest()));
        return all;
    }

    /** From here on a program writes, or does no more: what it writes is in memory only, until all is flushed. */
    public void buffered(boolean buffered) {
        this.buffered = buffered;
    }

    /** All that was written is on disk. */
    public void flush() {
        before.clear();
    }

    private void put(String given, @Nullable Node node) {
        var path = real(given);
        if (path.contains("/systemd/")) {
            unitChanges++;
        }
        if (buffered) {
            before.putIfAbsent(path, Optional.ofNullable(node(path)));
        } else {
            before.remove(path);
        }
        nodes.compute(path, (_, _) -> node);
    }

    /** Loses what is kept in memory only, and what programs wrote, unless that was on disk by chance. */
    void powerLost(boolean flushed) {
        changes.mark();
        buffered = false;
        if (!flushed) {
            var unflushed = new TreeMap<>(before).descendingMap(); // what is in a folder comes before the folder
            unflushed.forEach((path, node) -> put(path, torn(path, node.orElse(null), unflushed.size())));
        }
        before.clear();
        unitChanges++;
        nodes.keySet().removeIf(p -> VOLATILE.stream().anyMatch(p::startsWith));
    }

    /** What is left of a file that was not flushed. Those of kubeadm and the kubelet may have their names without their data. */
    private @Nullable Node torn(String path, @Nullable Node old, int chance) {
        var now = node(path);
        if (now != null && old == null && !below(path).isEmpty()) {
            return now; // no file outlasts its folder
        }
        if (now == null || now.kind() != Kind.FILE || !path.matches("/(etc/kubernetes|var/lib/kubelet)/.*")) {
            return old;
        }
        return switch (Math.floorMod(path.hashCode() + chance, 4)) {
            case 0 -> old;
            case 1 -> now;
            case 2 -> new Node(Kind.FILE, now.mode(), now.owner(), new byte[0]);
            default -> new Node(Kind.FILE, now.mode(), now.owner(), new byte[now.bytes().length]);
        };
    }

    /** Whether this is the text of a file that has lost its data. */
    public static boolean isTorn(String text) {
        return text.isEmpty() || text.charAt(0) == 0;
    }

    private void parents(String given) {
        var path = real(given);
        int slash = path.lastIndexOf('/');
        if (slash <= 0) {
            return;
        }
        var parent = path.substring(0, slash);
        var node = nodes.get(parent);
        if (node == null) {
            parents(parent);
            put(parent, new Node(Kind.DIRECTORY, "0755", "root:root", new byte[0]));
        } else if (node.kind() != Kind.DIRECTORY) {
            throw new OpFailure(1, parent + ": Not a directory");
        }
    }

    private void requireSpace(String path) {
        Disks.requireWritable(this, path);
        if (full && VOLATILE.stream().noneMatch(path::startsWith)) {
            throw new OpFailure(1, path + ": No space left on device");
        }
    }

    private void requireOwner(String owner) {
        for (var name : owner.split(":", -1)) {
            if (!users.contains(name) && !name.matches("[0-9]+")) {
                throw new OpFailure(1, "chown: invalid user: '" + owner + "'");
            }
        }
    }
}
