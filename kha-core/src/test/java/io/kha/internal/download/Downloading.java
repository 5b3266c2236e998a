package io.kha.internal.download;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.KhaException;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.function.Executable;

/** What the tests of downloads share, and a process that fetches one file. */
final class Downloading {
    static final Network QUICK =
            Network.direct().waiting(Duration.ofSeconds(60), Duration.ZERO).trusting(Site.AUTHORITY.certificate());

    private Downloading() {}

    static byte[] bytes(int size, long seed) {
        var bytes = new byte[size];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    static String refused(Executable call, String... parts) {
        var message = assertThrows(KhaException.class, call).getMessage();
        for (var part : parts) {
            assertTrue(message.contains(part), () -> "no `" + part + "` in: " + message);
        }
        return message;
    }

    /** The files of a cache, without its locks. */
    static List<String> kept(Path cache) throws IOException {
        return Disk.tree(cache).stream()
                .filter(Files::isRegularFile)
                .map(file -> cache.relativize(file).toString())
                .filter(name -> !name.startsWith("locks"))
                .sorted()
                .toList();
    }

    static List<String> command(Path cache, URI address, String sha256) throws URISyntaxException {
        // Maven patches the tests into the module, so neither path need have them
        var tests = Path.of(
                Child.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                String.join(
                        ":",
                        tests.toString(),
                        System.getProperty("jdk.module.path", ""),
                        System.getProperty("java.class.path")),
                Child.class.getName(),
                cache.toString(),
                address.toString(),
                sha256);
    }

    /** Prints the failure, and what is in the cache afterwards. */
    static final class Child {
        private Child() {}

        public static void main(String[] args) throws Exception {
            try {
                new DownloadCache(Path.of(args[0]), Network.direct(), Watcher.NONE)
                        .fetch(Wanted.pinned(URI.create(args[1]), args[2]));
            } catch (KhaException e) {
                System.out.println(e.getMessage());
            }
            for (var path : Disk.tree(Path.of(args[0], "partial"))) {
                System.out.println("left " + path.getFileName());
            }
        }
    }
}
