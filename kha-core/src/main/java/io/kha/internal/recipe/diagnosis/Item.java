package io.kha.internal.recipe.diagnosis;

import io.kha.internal.util.Lists;
import io.kha.transport.Read;
import java.util.List;

/**
 * One text that a host gives for a diagnosis.
 *
 * @param name its path in the host's folder of the archive
 * @param subject the path of a file, or the words of a command
 * @param size the most bytes that are worth asking for
 */
public record Item(String name, Kind kind, List<String> subject, int size) {
    /** No item has more bytes. It is less than the answer to a command may have. */
    public static final int LARGEST = 250_000;

    /** Room for what is written between the listing and the reading. */
    private static final int GROWTH = 4096;

    /** Where the text comes from. */
    public enum Kind {
        /** A file with settings. */
        SETTINGS,
        /** A file with a log. */
        LOG,
        /** The file with the output of a detached command. */
        RUN,
        /** What a command prints. */
        OUTPUT,
        /** The same without the lines that repeat. */
        DISTINCT
    }

    static Item of(String name, Kind kind, Listing.File file) {
        return new Item(name, kind, List.of(file.path()), (int) Math.min(LARGEST, file.size() + GROWTH));
    }

    /** Reads the last bytes of the text. */
    public Read.Command read(int bytes) {
        var count = String.valueOf(bytes);
        return Listing.call(Lists.concat(
                switch (kind) {
                    case SETTINGS, LOG, RUN -> List.of("last", count, "tail", "-c", count, "--");
                    case OUTPUT -> List.of("last", count);
                    case DISTINCT -> List.of("distinct", count);
                },
                subject));
    }

    /** The state of the command that an item of the kind {@link Kind#RUN} is the output of. */
    public Read.Run run() {
        var parts = subject.getFirst().split("/", -1);
        return new Read.Run(parts[parts.length - 2]);
    }

    /** The largest limit for one item with which all fit into so many bytes. Small items stay whole, and the others share the rest. */
    public static int limit(List<Item> items, long bytes) {
        int left = items.size();
        long room = bytes;
        for (int size : items.stream().mapToInt(Item::size).sorted().toArray()) {
            if (size > room / left) {
                return (int) (room / left);
            }
            room -= size;
            left--;
        }
        return LARGEST;
    }
}
