package io.kha.internal.ansible;

/** Counts what all files of one inventory cost together: ranges, aliases and nested groups make much of a small file. Not thread-safe. */
final class Limits {
    static final int MOST_BYTES = 16 << 20;
    static final int MOST_HOSTS = 20_000;

    final Count bytes = new Count(MOST_BYTES, "bytes");
    final Count files = new Count(50_000, "files");
    final Count hosts = new Count(MOST_HOSTS, "hosts");
    final Count groups = new Count(20_000, "groups");
    final Count values = new Count(400_000, "keys and values");
    final Count entries = new Count(1_000_000, "lines and entries, after its ranges, aliases and groups are expanded");
    final Count errors = new Count(100, "errors");

    static final class Count {
        private final int most;
        private final String what;
        private long count;

        private Count(int most, String what) {
            this.most = most;
            this.what = what;
        }

        void add(long more) {
            count += more;
            if (count > most) {
                throw new Exceeded("the inventory has more than " + most + " " + what);
            }
        }
    }

    static final class Exceeded extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Exceeded(String message) {
            super(message);
        }
    }
}
