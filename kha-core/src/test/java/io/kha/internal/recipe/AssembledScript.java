package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.HostScript;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Lets tests of other packages assemble a script as the recipe does. */
public final class AssembledScript {
    private AssembledScript() {}

    public static Op.Exec of(
            String name,
            List<String> arguments,
            @Nullable Host restarting,
            Cluster cluster,
            String functions,
            Map<String, List<String>> commands) {
        var script = HostScript.of(name).with(arguments).using(functions);
        if (restarting != null) {
            script = script.restarting(restarting, cluster);
        }
        for (var each : commands.entrySet()) {
            script = script.defining(each.getKey(), each.getValue());
        }
        return script.attached(Duration.ofMinutes(1), Map.of());
    }
}
