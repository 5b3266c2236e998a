package io.kha.internal.simulation.host;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.simulation.base.Json;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Resources;
import io.kha.testing.SimulatedHost;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A machine as a distribution's installer or cloud image leaves it. The resource {@code portraits.yaml} has them, and explains its keys.
 *
 * @param parts the parts that it is like, then its own
 */
public record Portrait(List<JsonNode> parts) {
    private static final JsonNode ALL = Json.read(Resources.text(Portrait.class, "portraits.yaml"));

    public static List<String> names() {
        return ALL.path("portraits").properties().stream()
                .map(Map.Entry::getKey)
                .toList();
    }

    public static Portrait named(String name) {
        var own = ALL.path("portraits").path(name);
        if (own.isMissingNode()) {
            throw new IllegalArgumentException(
                    "there is no portrait " + name + ": choose one of " + String.join(", ", names()));
        }
        var like = words(own.path("like")).map(ALL.path("parts")::required).toList();
        return new Portrait(Lists.with(like, own));
    }

    /** Makes a bare host such a machine, and boots it. Called with the fleet's lock held. */
    public void install(SimulatedHost host) {
        var of = HostParts.of(host);
        var repository = FleetParts.of(host).repository;
        of.powerLost();
        // Programs that no portrait knows are the user's, and stay.
        ALL.findValues("programs").stream()
                .flatMap(Portrait::words)
                .forEach(program -> of.files.remove("/usr/bin/" + program));
        of.packages.remove("tar");
        repository.add("curl", "8.14.1-2", "/usr/bin/curl", "", "");
        repository.add("iptables", "1.8.11-2", "/usr/sbin/iptables /usr/sbin/ip6tables", "", "");
        repository.add("policycoreutils-python-utils", "3.6-3.el9", "/usr/sbin/semanage", "", "");
        repository.add("container-selinux", "2.250-1.el9", "", "", "");
        all("packages").forEach(name -> of.packages.install(Map.of(name, "*"), false));
        all("programs").forEach(of::place);
        var user = all("user").findFirst().orElse("root");
        each(
                "files",
                (path, text) ->
                        host.write(path, text.replace("$NAME", host.name()).replace("$USER", user)));
        each("links", of.files::link);
        each("settings", of.kernel.defaults::put);
        all("services").forEach(name -> {
            var unit = name + ".service";
            host.write("/usr/libexec/" + name, "");
            host.write(Repository.UNITS + unit, Repository.unit(name, "/usr/libexec/" + name));
            of.units.enable(unit);
        });
        of.kernel.release = asText(last("kernel"));
        each("modules", (module, name) -> {
            var file = "/usr/lib/modules/" + of.kernel.release + "/" + module + ".ko";
            of.kernel.packaged.put(module, file);
            repository.add(name, of.kernel.release, file, "", "");
        });
        of.diskKib = last("disk").required("size").asLong(0) * 1024;
        of.freeKib = last("disk").required("free").asLong(0) * 1024;
        of.boot();
    }

    private Stream<String> all(String key) {
        return parts.stream().flatMap(part -> words(part.path(key)));
    }

    private void each(String key, BiConsumer<String, String> use) {
        parts.forEach(part ->
                part.path(key).properties().forEach(entry -> use.accept(entry.getKey(), asText(entry.getValue()))));
    }

    private JsonNode last(String key) {
        return parts.stream()
                .filter(part -> part.has(key))
                .reduce((_, later) -> later)
                .orElseThrow()
                .get(key);
    }

    private static Stream<String> words(JsonNode text) {
        return UnitFile.words(asText(text)).stream();
    }
}
