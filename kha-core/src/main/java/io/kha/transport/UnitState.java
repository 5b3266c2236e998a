package io.kha.transport;

/**
 * The state of a systemd unit. Immutable.
 *
 * @param exists whether systemd can load the unit
 * @param enabled the state of the unit file, in systemd's words: {@code enabled}, {@code disabled}, {@code static}, {@code masked}, or
 *     empty
 * @param active the state of the unit, in systemd's words: {@code active}, {@code inactive}, {@code failed}, {@code activating}, ...
 * @param digest the digest of the configuration with which the running process was started, from its environment variable
 *     {@code KHA_CONFIG}; empty if the variable is not set
 * @param needsReload whether unit files have changed on disk since systemd read them
 */
@SuppressWarnings("InvalidParam") // "inactive" is a word of systemd
public record UnitState(boolean exists, String enabled, String active, String digest, boolean needsReload) {

    /** A unit that does not exist. */
    public static final UnitState ABSENT = new UnitState(false, "", "inactive", "", false);

    /** Returns whether the unit runs, also while it reloads its configuration. */
    public boolean isActive() {
        return active.equals("active") || active.equals("reloading");
    }
}
