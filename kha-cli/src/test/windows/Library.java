import io.kha.Definition;
import io.kha.Kha;
import io.kha.testing.SimulatedFleet;
import java.nio.file.Path;
import java.util.List;

/** Builds a definition on simulated hosts, and fails if anything of Windows shows on them. */
public final class Library {
    public static void main(String[] args) {
        var cluster = Definition.read(Path.of(args[0]));
        var fleet = SimulatedFleet.of(cluster);
        try (var kha = Kha.over(fleet)) {
            kha.apply(kha.plan(cluster)).orThrow();
        }
        for (var host : fleet.hosts()) {
            for (var top : List.of("/etc", "/opt", "/usr", "/var")) {
                for (var path : host.below(top)) {
                    require(!path.contains("\\") && !host.text(path).contains("\r\n"), path);
                }
            }
            host.link("/srv/tools", "../usr/./local");
            require(host.text("/srv/tools/bin/greet").contains("Gr\u00fc\u00dfe"), "the script behind a link");
        }
    }

    private static void require(boolean holds, String what) {
        if (!holds) {
            throw new AssertionError(what);
        }
    }
}
