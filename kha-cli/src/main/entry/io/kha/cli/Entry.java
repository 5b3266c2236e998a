package io.kha.cli;

/** The main class of kha.jar. It is compiled for Java 8, so that an old Java can say what is wrong instead of failing to load {@link Main}. */
public final class Entry {
    private static final int NEEDED = 25;

    private Entry() {}

    public static void main(String[] args) {
        int version = Integer.parseInt(System.getProperty("java.specification.version").replace("1.", ""));
        if (version < NEEDED) {
            System.err.println("kha: " + System.getProperty("java.home") + " is Java " + version + ", which is too old: use Java " + NEEDED + " or later");
            System.exit(1);
        }
        Main.main(args);
    }
}
