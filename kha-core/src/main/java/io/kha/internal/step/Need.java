package io.kha.internal.step;

/** What steps give to later ones. A step is postponed with an earlier step that gives what it needs. */
public enum Need {
    /** Hosts and components as the definition has them. */
    SETUP,
    /** The end of earlier maintenance. */
    MAINTENANCE,
    /** A control plane of the definition's version. */
    VERSION,
    NEW_ENDPOINT,
    EARLIER_JOINS,
    NEW_NODES,
    /** The drain of leaving nodes. A dead host has none, so it needs no successor for its pods. */
    DRAIN,
    /** The objects of the same add-on without manual changes, with which it may not get ready. */
    OWN_OBJECTS,
    READY_ADDONS
}
