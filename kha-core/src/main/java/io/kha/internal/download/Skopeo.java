package io.kha.internal.download;

import io.kha.ErrorCode;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** Has the program skopeo ask one registry or mirror. Logins reach it in a private file, the proxy's in its environment. */
record Skopeo(String program, URI server, Network network, Watcher watcher) {

    /** Returns the index or the manifest that a name stands for, byte for byte. */
    Manifest manifest(Reference image) throws IOException, InterruptedException {
        return new Manifest(inspect(image.repository() + image.version(), "--raw"));
    }

    /** Returns the platform that an image's configuration names. No layer is fetched. */
    String platform(Reference image, String digest) throws IOException, InterruptedException {
        return Manifest.platform(JsonTrees.read(inspect(image.repository() + "@" + digest, "--config")));
    }

    private byte[] inspect(String path, String option) throws IOException, InterruptedException {
        try (var work = TemporaryFolder.make()) {
            var words = Lists.concat(List.of("inspect", option), access("--", work.folder()), List.of(source(path)));
            run(words, work.folder(), work.folder(), _ -> {});
            return Files.readAllBytes(work.folder().resolve("out"));
        }
    }

    /** Copies an image into a folder. Not into an OCI layout: skopeo would have to convert Docker's manifests, which changes their digests. */
    Manifest copy(Reference image, String digest, Path into, LongConsumer progress)
            throws IOException, InterruptedException {
        try (var work = TemporaryFolder.make()) {
            var words = new ArrayList<>(List.of("copy", "--quiet", "--preserve-digests", "--remove-signatures"));
            words.addAll(access("--src-", work.folder()));
            words.addAll(List.of(source(image.repository() + "@" + digest), "dir:" + into));
            run(words, work.folder(), into, progress);
            return new Manifest(Files.readAllBytes(into.resolve("manifest.json")));
        }
    }

    private String source(String path) throws Failed {
        if (!server.getRawPath().matches("(/v2)?/*")) {
            throw Failed.lasting("skopeo cannot use a mirror with a path", "use one with a dedicated host name");
        }
        return "docker://" + server.getRawAuthority() + "/" + path;
    }

    private List<String> access(String prefix, Path work) throws IOException {
        var words = new ArrayList<String>();
        var login = network.loginFor(server);
        if (login.isPresent()) {
            var file = JsonTrees.JSON.createObjectNode();
            file.putObject("auths")
                    .putObject(server.getRawAuthority())
                    .put("auth", Get.basic(login.get().user(), login.get().password()));
            words.add(prefix + "authfile=" + Files.writeString(work.resolve("auth.json"), file.toString()));
        } else {
            words.add(prefix + "no-creds");
        }
        if (!Addresses.isTls(server)) {
            words.add(prefix + "tls-verify=false"); // the only way to allow http
        } else if (!network.authorities().isBlank()) {
            Files.writeString(work.resolve("ca.crt"), network.authorities());
            words.add(prefix + "cert-dir=" + work);
        }
        return words;
    }

    private void run(List<String> words, Path work, Path growing, LongConsumer progress)
            throws IOException, InterruptedException {
        Stop.check(watcher);
        var process = start(words, work);
        try {
            var patience = network.stall().multipliedBy(10); // at a rate limit it waits for minutes, without a word
            var size = 0L;
            var changed = System.nanoTime();
            while (!process.waitFor(2 * Stop.MILLIS, TimeUnit.MILLISECONDS)) {
                Stop.check(watcher);
                var now = size(growing, size);
                if (now != size) {
                    size = now;
                    changed = System.nanoTime();
                    progress.accept(size);
                } else if (Duration.ofNanos(System.nanoTime() - changed).compareTo(patience) > 0) {
                    throw Failed.lasting(
                            "no data has arrived for " + patience.toSeconds() + " s",
                            "check the network, and try again");
                }
            }
        } finally {
            end(process);
        }
        if (process.exitValue() != 0) {
            Stop.check(watcher); // Ctrl-C reaches skopeo too
            var output = new String(Files.readAllBytes(work.resolve("err")), StandardCharsets.UTF_8);
            var failure = failure(output);
            throw failure instanceof Failed failed ? failed.ofGoProgram(output) : failure;
        }
    }

    /** Waits even if interrupted: the folders that it writes are deleted next. */
    private static void end(Process process) {
        var interrupted = Thread.interrupted();
        while (process.destroyForcibly().isAlive()) {
            try {
                process.waitFor();
            } catch (InterruptedException _) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private Process start(List<String> words, Path work) {
        var builder = new ProcessBuilder(Lists.concat(List.of(program), words))
                .redirectOutput(work.resolve("out").toFile())
                .redirectError(work.resolve("err").toFile());
        var environment = builder.environment();
        environment.keySet().removeIf(name -> name.toLowerCase(Locale.ROOT).matches("(https?|no|all)_proxy"));
        environment.putAll(network.environment());
        try {
            return builder.start();
        } catch (IOException e) {
            throw ErrorCode.MISSING_DEPENDENCY.exception(
                    "kha pulls images with skopeo, which cannot be started (" + e.getMessage() + ")",
                    "install skopeo 1.6 or later on this machine, for example with `apt-get install"
                            + " skopeo`, `dnf install skopeo` or `brew install skopeo`",
                    e);
        }
    }

    private static long size(Path folder, long before) throws IOException {
        try {
            var sum = 0L;
            for (var path : Disk.tree(folder)) {
                sum += Files.isRegularFile(path) ? Files.size(path) : 0;
            }
            return sum;
        } catch (NoSuchFileException | UncheckedIOException _) {
            return before; // it has just renamed a blob
        }
    }

    /** skopeo has one exit code for all, so its words decide. One of the disk is no {@link Failed}. */
    private IOException failure(String output) {
        var lines = output.strip().lines().toList();
        var last = lines.stream()
                .filter(line -> line.contains("level=fatal"))
                .findFirst()
                .orElse(lines.isEmpty() ? "nothing" : lines.getFirst())
                .replaceFirst("^time=.* level=fatal msg=\"(.*)\"\\s*$", "$1")
                .replace("\\\"", "\"")
                .replaceAll("(https?://[^\\s?\"]*)\\?[^\\s\"]*", "$1") // queries have signatures
                .replaceAll("://[^\\s/@]*@", "://");
        var said = "skopeo says: " + Shown.visible(last.substring(Math.max(0, last.length() - 500)));
        var text = last.toLowerCase(Locale.ROOT).replaceAll("docker://\\S+", "");
        if (has(text, "no space left", "quota exceeded")) {
            return new IOException("No space left on device");
        }
        if (has(text, "toomanyrequests", "too many requests", " 429 ")) {
            return Failed.lasting(
                    "the registry limits the rate of pulls",
                    said,
                    "try again later, set credentials for this registry, or use a mirror");
        }
        if (has(text, "proxy authentication required")) {
            return Failed.lasting("the proxy requires valid credentials", said, "check its user and password");
        }
        if (has(text, "unauthorized", "denied:", "authentication required", "invalid username", "forbidden")) {
            return Failed.lasting(
                    "the registry refuses access",
                    said,
                    "check the image's name, and "
                            + (network.loginFor(server).isPresent()
                                    ? "the credentials"
                                    : "whether it needs credentials"));
        }
        if (has(text, "manifest unknown", "name unknown", "not found")) {
            return Failed.lasting("the registry has no such image", said, "check the name, and the tag or digest");
        }
        if (has(text, "x509:")) {
            return Failed.lasting(
                    "the registry's certificate is not trusted", said, "add its CA to this machine's trust store");
        }
        if (has(text, "unknown flag")) {
            return Failed.lasting("skopeo is too old", said, "install skopeo 1.6 or later");
        }
        if (has(text, "digest did not match", "does not match", "digest mismatch")) {
            return Failed.lasting(
                    "the data from the registry has a wrong digest", said, "have the image pushed there again");
        }
        return Failed.passing("the pull fails", said, "check the network, and whether this machine needs a proxy");
    }

    private static boolean has(String text, String... words) {
        return Stream.of(words).anyMatch(text::contains);
    }
}
