package io.kha.internal.recipe.state;

import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.releases.Architecture;
import io.kha.internal.step.Inventory;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.stream.Stream;

/** A host's processor, which chooses among the files of a cluster with several architectures. Other clusters read nothing for that. */
public final class Machine {
    public static final Read.Command READ = Read.command("uname", "-m");

    private Machine() {}

    public static String of(Seen seen) {
        return CommandOutput.of(seen, READ).strip();
    }

    /** The reads for {@link #files}. */
    public static List<Read<?>> reads(Inventory all) {
        return all.isMixed() ? List.of(READ) : List.of();
    }

    /** The files that a host gets. */
    public static Inventory files(Seen seen, Inventory all) {
        return all.isMixed() ? all.on(of(seen)) : all;
    }

    /** The files that a host may get, for reads that are announced before its processor is known. */
    public static Stream<Inventory> choices(Inventory all) {
        return all.isMixed() ? Stream.of(Architecture.values()).map(each -> all.on(each.machine())) : Stream.of(all);
    }
}
