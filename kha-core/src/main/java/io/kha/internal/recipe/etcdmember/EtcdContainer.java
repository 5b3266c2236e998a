package io.kha.internal.recipe.etcdmember;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.EtcdFolder;
import io.kha.internal.render.EtcdArguments;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.Inventory;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.ContainerSpec;
import io.kha.transport.Engine;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** An etcd member as a Docker container. Labels record how the container was made. */
public record EtcdContainer(Cluster cluster, Host host, Inventory inventory) {
    public static final String NAME = EtcdFolder.CONTAINER;
    public static final Read.Container READ = new Read.Container(NAME);
    private static final String CONFIG = "io.kha.config";
    private static final String IMAGE = "io.kha.image";
    private static final String MEMBERS = "io.kha.members";

    /**
     * The definition's image, else kha's default. With the default, a member keeps the patch release that it was made with, so that a
     * new kha restarts no etcd, and a new member uses an image from the archives.
     */
    public String image(Seen seen) {
        var choice = Runtimes.etcdImage(cluster);
        if (cluster.etcd().image().isPresent()) {
            return choice;
        }
        var archived = inventory.archives().stream().flatMap(archive -> archive.images().stream());
        return Stream.concat(Stream.of(label(seen, IMAGE)), archived)
                .filter(image -> EtcdImage.differOnlyInPatch(image, choice))
                .findFirst()
                .orElse(choice);
    }

    /** The image that the container was made with; without a container, the one that it would get. */
    public String imageInUse(Seen seen) {
        return label(seen, IMAGE).isEmpty() ? image(seen) : label(seen, IMAGE);
    }

    private static String label(Seen seen, String name) {
        return seen.get(READ).labels().getOrDefault(name, "");
    }

    /** The digest of the arguments and the image that the container was made with. */
    String digest(Seen seen) {
        return label(seen, CONFIG);
    }

    ContainerSpec spec(Seen seen, EtcdArguments arguments, String digest) {
        var command = new ArrayList<>(List.of("etcd"));
        command.addAll(arguments.all());
        var data = cluster.etcd().dataDir();
        return new ContainerSpec(
                NAME,
                image(seen),
                command,
                Map.of(data, data, PkiFiles.ETCD_FOLDER, PkiFiles.ETCD_FOLDER + ":ro"),
                Map.of(CONFIG, digest, IMAGE, image(seen), MEMBERS, arguments.members()));
    }

    /** Refuses an image whose etcd cannot use the existing data. */
    Optional<Decision> imageRefusal(Seen seen) {
        var was = label(seen, IMAGE);
        var is = image(seen);
        if (was.isEmpty() || was.equals(is)) {
            return Optional.empty();
        }
        // Docker calls a container running while it restarts again and again.
        var down = !seen.get(READ).running() || !new EtcdMember(cluster, host, inventory).mayServe(seen);
        return EtcdImage.refusal(host, was, is, down, cluster.wording())
                .or(() -> EtcdImage.version(was)
                        .flatMap(old ->
                                EtcdImage.version(is).flatMap(next -> EtcdV2.refusal(seen, cluster, old, next))));
    }

    /** Whether the container was made with another list of members. Containers of earlier releases do not record the list. */
    boolean startedWithOtherMembers(Seen seen, EtcdArguments arguments) {
        var was = label(seen, MEMBERS);
        return !was.isEmpty() && !was.equals(arguments.members());
    }

    /** Whether a member still runs in a container, and the definition has a unit. Docker is asked last: most hosts have none. */
    public static boolean isToBecomeUnit(Seen seen, Cluster cluster, Inventory inventory) {
        return !Runtimes.runsEtcd(cluster)
                && cluster.binaries().isEmpty()
                && seen.text(EtcdUnit.PATH).isEmpty()
                && (cluster.runtime().engine() == Engine.DOCKER
                        || seen.file(new EtcdMember(cluster, seen.host(), inventory).data())
                                .exists())
                && seen.get(EtcdContainer.READ).exists();
    }

    /** The command that runs a program of etcd in a container of its own; the words are further options, then the image. */
    public static List<String> once(String network, String... words) {
        return Lists.with(List.of("docker", "run", "--rm", "--network=" + network, "--env=ETCDCTL_API=3"), words);
    }
}
