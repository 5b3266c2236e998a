package io.kha.internal.definition;

/** How much of a definition has been read so far. The limits apply to all its files and lists together. */
final class Totals {
    /** The characters and values in the files' texts. */
    long writtenCharacters;

    int writtenValues;

    /** The characters and values after YAML aliases are expanded. */
    long characters;

    int values;

    /** The hosts' addresses and names after ranges are expanded. */
    int addresses;

    int names;

    /** Whether a limit was reported. No further file or list of hosts is read then. */
    boolean exceeded;
}
