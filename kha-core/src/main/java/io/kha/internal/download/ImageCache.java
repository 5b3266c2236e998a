package io.kha.internal.download;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.TextDigest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Pulls images into archives in the folder of a {@link DownloadCache}, with their digests kept. Every failure is a {@link KhaException} that
 * says what to do, and leaves no part of an image.
 *
 * <ul>
 *   <li>It needs the program skopeo, 1.6 or later, on the PATH. skopeo follows redirects by its own rules, trusts the authorities of this
 *       machine rather than the JVM's, obeys {@code /etc/containers}, and reaches {@code localhost} without the proxy. Logins of {@code docker
 *       login} are not used.
 *   <li>A tag is looked up every time; an image is copied only if the cache lacks it. A pinned image that is there costs no request.
 *   <li>The mirrors are asked in their order, then the registry, in up to four rounds. A mirror with a path cannot be used. A pull ends when
 *       nothing has come for five minutes, and is not resumed. For a moment an image needs twice its size.
 * </ul>
 */
@SuppressWarnings("try") // locks are held, not used
public final class ImageCache {
    private final String program;
    private final Store store;
    private final Network network;
    private final Routes routes;
    private final Map<String, List<String>> mirrors;
    private final Watcher watcher;

    /**
     * The folder is made when the first image is pulled.
     *
     * @param network with each registry's login for {@code https://REGISTRY}, as in {@code https://docker.io}, and each mirror's for its address
     * @param mirrors the addresses of mirrors by registry, as {@link io.kha.Images#mirrors()} has them
     */
    public ImageCache(Path folder, Network network, Map<String, List<String>> mirrors, Watcher watcher) {
        this("skopeo", folder, network, mirrors, watcher);
    }

    ImageCache(String program, Path folder, Network network, Map<String, List<String>> mirrors, Watcher watcher) {
        this.program = program;
        this.store = new Store(folder, watcher);
        this.network = network;
        this.routes = new Routes(network, watcher);
        this.mirrors = mirrors;
        this.watcher = watcher;
    }

    /**
     * Returns an archive for each architecture.
     *
     * @param image a name with a tag, a digest or both
     * @param architectures such as {@code amd64}; the image must exist for all of them
     */
    public Map<String, Pulled> pull(String image, Collection<String> architectures) throws InterruptedException {
        var name = Reference.of(image);
        try {
            var known = new TreeMap<String, Pulled>();
            if (name.digest().isPresent()) {
                for (var architecture : architectures) {
                    var pulled = pulled(name, name.digest().get(), architecture);
                    if (store.isUntouched(pulled.file())) {
                        known.put(architecture, pulled);
                    }
                }
            }
            return known.keySet().containsAll(architectures)
                    ? known
                    : fromAnyServer(name, server -> from(server, name, architectures));
        } catch (IOException e) {
            throw store.unusable("the image " + name, e);
        }
    }

    /** Asks for an image's manifests and configurations as a pull would, but for no layer. Returns the digest that the name stands for. */
    public String find(String image, Collection<String> architectures) throws InterruptedException {
        var name = Reference.of(image);
        try {
            return fromAnyServer(name, server -> {
                var top = top(server, name);
                for (var each : images(name, top, architectures).entrySet()) {
                    var platform = server.platform(name, each.getValue().getFirst());
                    if (!top.isIndex() && !platform.equals("linux/" + each.getKey())) {
                        throw lacks(each.getKey(), platform);
                    }
                }
                return top.digest();
            });
        } catch (IOException e) {
            throw store.unusable("the image " + name, e);
        }
    }

    private interface Request<T> {
        T to(Skopeo server) throws IOException, InterruptedException;
    }

    private <T> T fromAnyServer(Reference name, Request<T> request) throws IOException, InterruptedException {
        var servers = new ArrayList<URI>();
        mirrors.getOrDefault(name.registry().toLowerCase(Locale.ROOT), List.of())
                .forEach(mirror -> servers.add(Addresses.require(URI.create(mirror))));
        servers.add(Addresses.require(URI.create("https://" + name.registry())));
        var failures = new Failed[servers.size()];
        for (int round = 1; ; round++) {
            var again = false;
            var error = Diagnostic.error("", "cannot pull " + name, "").withCode(ErrorCode.DOWNLOAD_REFUSED);
            var message = new StringBuilder(error.headline());
            for (int i = 0; i < failures.length; i++) {
                if (round == 1 || failures[i].isPassing()) {
                    try {
                        var server = servers.get(i);
                        return routes.send(server, route -> request.to(new Skopeo(program, server, route, watcher)));
                    } catch (Failed e) {
                        failures[i] = e;
                        again |= e.isPassing();
                    }
                }
                var from = "from " + Addresses.shown(servers.get(i)) + ": ";
                message.append(i == 0 ? " " : "\nnor ").append(from).append(failures[i].getMessage());
                error = failures[i].addedTo(error, from);
            }
            if (!again || round == Network.ATTEMPTS) {
                var last = again ? error.withCode(ErrorCode.DOWNLOAD_FAILED) : error;
                throw KhaException.about(last, message.toString(), null);
            }
            Stop.pause(network.pauseAfter(round), watcher);
        }
    }

    private static Manifest top(Skopeo server, Reference name) throws IOException, InterruptedException {
        var top = server.manifest(name);
        if (name.digest().isPresent() && !name.digest().get().equals(top.digest())) {
            throw Failed.lasting(
                    "the registry sends a manifest with the unexpected digest " + top.digest(),
                    "have the image pushed again");
        }
        return top;
    }

    /** The digests of the images for each architecture. */
    private static Map<String, List<String>> images(Reference name, Manifest top, Collection<String> architectures)
            throws Failed {
        var images = new TreeMap<String, List<String>>();
        for (var architecture : architectures) {
            var digests = top.isIndex() ? top.imagesFor(architecture) : List.of(top.digest());
            if (digests.isEmpty()) {
                throw lacks(architecture, String.join(", ", top.platforms()));
            }
            images.put(architecture, name.digest().isPresent() ? digests : digests.subList(0, 1));
        }
        return images;
    }

    private Map<String, Pulled> from(Skopeo server, Reference name, Collection<String> architectures)
            throws IOException, InterruptedException {
        var top = top(server, name);
        var all = new TreeMap<String, Pulled>();
        for (var each : images(name, top, architectures).entrySet()) {
            var pulled = pulled(name, name.digest().orElse(each.getValue().getFirst()), each.getKey());
            var key = String.valueOf(pulled.file().getFileName());
            try (var _ = store.lock(key, name.toString())) {
                if (!store.isUntouched(pulled.file())) {
                    var work = store.partial(key + ".image");
                    try {
                        Disk.delete(work); // of a process that was killed
                        Files.createDirectory(work);
                        Disk.publish(archive(server, name, top, each.getKey(), each.getValue(), work), pulled.file());
                    } finally {
                        Disk.delete(work);
                    }
                    store.checked(pulled.file(), key);
                }
            }
            all.put(each.getKey(), pulled);
        }
        return all;
    }

    private Path archive(
            Skopeo server, Reference name, Manifest top, String architecture, List<String> digests, Path work)
            throws IOException, InterruptedException {
        var shown = name + " for " + architecture;
        var layout = new Layout();
        var images = new ArrayList<Manifest>();
        var size = 0L;
        watcher.progress(shown, 0, -1);
        for (var digest : digests) {
            var before = size;
            var folder = work.resolve(Layout.hex(digest));
            var image = server.copy(name, digest, folder, bytes -> watcher.progress(shown, before + bytes, -1));
            if (!image.digest().equals(digest)) {
                throw Failed.lasting(
                        "the image index refers to a nested index, which kha does not read",
                        "name an image from the nested index");
            }
            if (!top.isIndex()) { // then only its configuration tells
                var platform = Manifest.platform(
                        JsonTrees.read(Files.readAllBytes(folder.resolve(Layout.hex(image.config())))));
                if (!platform.equals("linux/" + architecture)) {
                    throw lacks(architecture, platform);
                }
            }
            layout.add(image, folder);
            images.add(image);
            size += image.size();
        }
        Disk.requireRoom(work, size);
        var file = work.resolve("image.tar");
        layout.write(name, name.digest().isPresent() ? top : images.getFirst(), images.getFirst(), file);
        watcher.progress(shown, size, size);
        return file;
    }

    private static Failed lacks(String architecture, String platforms) {
        return Failed.lasting(
                "the image is only for " + platforms + ", not for linux/" + architecture,
                "use an image that is built for it, or leave this architecture out");
    }

    private Pulled pulled(Reference name, String digest, String architecture) {
        var file = store.folder("images").resolve(TextDigest.of(name + " " + digest + " " + architecture) + ".tar");
        return new Pulled(file, name.toString(), digest);
    }
}
