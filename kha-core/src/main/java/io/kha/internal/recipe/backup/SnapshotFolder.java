package io.kha.internal.recipe.backup;

import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.render.ScriptText;
import io.kha.transport.Read;
import java.util.Locale;

/** A snapshot of etcd on a host: compressed, and split into pieces that every transport can read. */
public record SnapshotFolder(String path) {
    /** The file with the number of pieces, which is written last. */
    public Read.File count() {
        return Read.text(path + "/count");
    }

    public Read.File piece(int index) {
        return Read.secret(path + String.format(Locale.ROOT, "/%06d", index));
    }

    /** The names of the nodes that etcd had, one a line. */
    public Read.File nodes() {
        return Read.text(path + "/nodes");
    }

    /** Of a kept snapshot: its settings, and the paths of its keys. */
    public Read.File about() {
        return Read.text(path + "/backup.json");
    }

    /** Of a kept snapshot: the copy of a master's file. */
    public Read.File key(String file) {
        return Read.secret(path + "/keys" + file);
    }

    /** A script that may call the function {@code save}, which fills such a folder. */
    static HostScript script(String name, String... arguments) {
        return HostScript.of(name, arguments).using(ScriptText.of("snapshots"));
    }
}
