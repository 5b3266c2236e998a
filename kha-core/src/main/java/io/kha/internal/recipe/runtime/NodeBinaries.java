package io.kha.internal.recipe.runtime;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.render.Templates;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.transport.Engine;
import io.kha.transport.Read;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The binaries that a node needs to start pods, as its units and its configurations of the runtime and of CNI name them.
 *
 * @param told the output of {@link #read}
 */
public record NodeBinaries(String told) {
    /** The name that follows the script. */
    public static final String NAME = "node-binaries";

    private static final String SCRIPT = Templates.text(NAME);

    public static Read.Command read(Engine engine) {
        return Read.passing("sh", "-c", SCRIPT, NAME, unit(engine));
    }

    public static String unit(Engine engine) {
        return engine == Engine.DOCKER ? "docker" : "containerd";
    }

    /** The path of the unit's command, if that is missing. */
    public List<String> missingOf(String unit) {
        return after("lacks " + unit + " ").toList();
    }

    /** containerd's shim and its OCI runtime, if they are missing. */
    public List<String> missingOfContainers() {
        return missingOf("pods");
    }

    /** The CNI plugins that are in none of the runtime's directories. */
    public List<String> missingPlugins() {
        var present = after("has ").toList();
        return after("network ")
                .flatMap(json -> Stream.concat(Stream.of("loopback"), plugins(JsonTrees.orMissing(json))))
                .filter(name -> !name.isEmpty() && !present.contains(name))
                .filter(name -> !name.equals("azure-cns")) // an IPAM type that its plugin serves itself
                .distinct()
                .toList();
    }

    /** Other keys named {@code type}, such as that of Calico's policy, name no binary. */
    private static Stream<String> plugins(JsonNode network) {
        var type = asText(network.path("type"));
        var ipam = asText(network.at("/ipam/type"));
        var delegate = asText(network.at("/delegate/type"));
        var own = type.equals("flannel")
                ? Stream.of(type, delegate.isEmpty() ? "bridge" : delegate, ipam.isEmpty() ? "host-local" : ipam)
                : Stream.of(type, ipam);
        var nested = Stream.of("plugins", "delegates").flatMap(key -> Lists.stream(network.path(key)));
        return Stream.concat(own, nested.flatMap(NodeBinaries::plugins));
    }

    private Stream<String> after(String start) {
        return told.lines().filter(line -> line.startsWith(start)).map(line -> line.substring(start.length()));
    }
}
