package io.kha.internal.inventory;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kha.ErrorCode;
import io.kha.internal.releases.Artifact;
import io.kha.internal.releases.ReleaseFile;
import io.kha.internal.util.IoErrors;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Released files for simulated hosts. Each program is a few bytes that tell its processor and its version. */
public record StandInReleases(Path folder) implements ReleaseSource {
    private static final String PLUGINS = "bandwidth bridge dhcp dummy firewall host-device host-local ipvlan loopback"
            + " macvlan portmap ptp sbr static tap tuning vlan vrf";

    /** The programs of a file, by their paths in its archive. */
    public static Map<String, byte[]> programs(ReleaseFile file) {
        var paths = file.artifact() == Artifact.CNI ? Stream.of(PLUGINS.split(" ")) : file.programs().values().stream();
        var programs = new TreeMap<String, byte[]>();
        paths.forEach(path -> programs.put(path, program(file, path)));
        return programs;
    }

    private static byte[] program(ReleaseFile file, String path) {
        var text = file.artifact() == Artifact.ETCD // as Go records it
                ? "\ndep\tgo.etcd.io/etcd/api/v3\tv" + file.version() + "\n"
                : "\nv" + file.version() + "\n";
        var bytes = (text + path + "\n").getBytes(UTF_8);
        return ByteBuffer.allocate(20 + bytes.length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(new byte[] {0x7f, 'E', 'L', 'F', 2, 1})
                .putShort(18, Elf.code(file.architecture().machine()))
                .put(20, bytes)
                .array();
    }

    private Path place(ReleaseFile file) {
        return folder.resolve(file.id());
    }

    @Override
    public boolean has(ReleaseFile file) {
        return Files.exists(place(file));
    }

    @Override
    public Got get(ReleaseFile file) {
        var place = place(file);
        try {
            for (var program : programs(file).entrySet()) {
                var target = file.artifact().isArchive() ? place.resolve(program.getKey()) : place;
                if (!Files.exists(target)) {
                    Files.createDirectories(target.resolve("..").normalize());
                    Files.write(target, program.getValue());
                }
            }
        } catch (IOException e) {
            throw ErrorCode.LOCAL_IO.exception(
                    "cannot write binaries for the simulated hosts to " + folder + ": " + IoErrors.reason(e), e);
        }
        return new Got(place, "");
    }
}
