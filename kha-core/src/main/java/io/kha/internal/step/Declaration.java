package io.kha.internal.step;

import io.kha.ErrorCode;
import io.kha.internal.util.Lists;
import java.util.List;

/**
 * What kind of work a step does, and what it needs. Postponements, moves and the steps of a restore or a renewal follow from it.
 *
 * @param code the usual code of the step's refusals
 */
public record Declaration(
        Area area,
        ErrorCode code,
        List<Trait> traits,
        List<Need> needed,
        List<Need> given,
        InRestore restore,
        List<Reason> reasons) {
    /** Why the operations that match these patterns lose nothing; see {@link Harmless}. */
    public record Reason(String why, List<String> ops) {}

    private static final Declaration OF_USER = installs(Area.OTHER).coded(ErrorCode.CUSTOM);

    public static Declaration of(String step) {
        return StepId.behind(step).map(StepId::declared).orElse(OF_USER);
    }

    /** Checks or sets up a part of the definition. */
    static Declaration builds(Area area, Trait... traits) {
        var needed = List.of(Need.SETUP, Need.VERSION);
        return new Declaration(
                area, area.code, List.of(traits), needed, List.of(Need.SETUP), InRestore.ON_NEW_HOSTS, List.of());
    }

    /** Protects the data or starts the cluster, so a restore needs it on every host. */
    static Declaration vital(Area area, Trait... traits) {
        return builds(area, traits).inRestore(InRestore.NEEDED);
    }

    /** Gives running components other settings. */
    static Declaration configures(Area area, Trait... traits) {
        return builds(area, traits).inRestore(InRestore.UNLESS_EDITED);
    }

    /** May build on earlier add-ons. */
    static Declaration installs(Area area, Trait... traits) {
        return builds(area, traits).needs(Need.READY_ADDONS);
    }

    /** Repairs the cluster or makes way for a new host, so it waits for none of kha's steps. */
    static Declaration repairs(Area area, Trait... traits) {
        return vital(area, traits).with(Trait.REPAIRS).needsOnly();
    }

    /** Joins a host, which gets the definition's version and endpoint. */
    static Declaration joins(Area area, Trait... traits) {
        return vital(area, traits)
                .with(Trait.JOINS)
                .needsOnly(Need.VERSION, Need.NEW_ENDPOINT)
                .gives(Need.EARLIER_JOINS, Need.NEW_NODES);
    }

    /** Waits for a postponed join, but not for postponed maintenance. */
    static Declaration followsJoins(Area area, Trait... traits) {
        return vital(area, traits).needsOnly(Need.NEW_NODES).gives(Need.NEW_NODES);
    }

    /** Work that can wait: it holds up only other maintenance, and a restore goes without it. */
    static Declaration maintains(Area area, Trait... traits) {
        return builds(area, traits)
                .needs(Need.MAINTENANCE)
                .givesOnly(Need.MAINTENANCE)
                .inRestore(InRestore.NEVER);
    }

    private Declaration with(Trait trait) {
        return new Declaration(area, code, Lists.with(traits, trait), needed, given, restore, reasons);
    }

    Declaration needs(Need more) {
        return new Declaration(area, code, traits, Lists.with(needed, more), given, restore, reasons);
    }

    Declaration needsOnly(Need... all) {
        return new Declaration(area, code, traits, List.of(all), given, restore, reasons);
    }

    Declaration gives(Need... more) {
        return new Declaration(area, code, traits, needed, Lists.concat(given, List.of(more)), restore, reasons);
    }

    Declaration givesOnly(Need... all) {
        return new Declaration(area, code, traits, needed, List.of(all), restore, reasons);
    }

    Declaration inRestore(InRestore other) {
        return new Declaration(area, code, traits, needed, given, other, reasons);
    }

    Declaration harmless(String why, String... ops) {
        var all = Lists.with(reasons, new Reason(why, List.of(ops)));
        return new Declaration(area, code, traits, needed, given, restore, all);
    }

    /** The step is {@link Destructive}, and names what these operations destroy. */
    Declaration namesLosses(String... ops) {
        return harmless(Harmless.NAMED, ops);
    }

    Declaration coded(ErrorCode other) {
        return new Declaration(area, other, traits, needed, given, restore, reasons);
    }
}
