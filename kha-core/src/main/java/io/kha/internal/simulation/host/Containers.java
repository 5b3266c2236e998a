package io.kha.internal.simulation.host;

import io.kha.internal.simulation.base.Changes;
import io.kha.internal.simulation.faults.OpFailure;
import io.kha.testing.Daemon;
import io.kha.testing.Launch;
import io.kha.testing.SimulatedHost;
import io.kha.transport.ContainerSpec;
import io.kha.transport.ContainerState;
import io.kha.transport.Engine;
import io.kha.transport.ImageList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Images and Docker containers of one host. Guarded by the fleet's lock. */
public final class Containers {
    private record Box(ContainerSpec spec, boolean up) {}

    private final transient SimulatedHost host;
    private final transient Units units;
    private final transient Changes changes;
    private final Map<Engine, Set<String>> images = new EnumMap<>(Engine.class);
    private final Set<String> unflushed = new TreeSet<>();
    private final Set<String> broken = new TreeSet<>();
    private final TreeMap<String, Box> boxes = new TreeMap<>();

    Containers(SimulatedHost host, Units units, Changes changes) {
        this.host = host;
        this.changes = changes;
        this.units = units;
        for (var engine : Engine.values()) {
            images.put(engine, new TreeSet<>());
        }
    }

    public boolean answers(Engine engine) {
        return units.active(unit(engine), Daemon.State.ACTIVE);
    }

    public boolean installed(Engine engine) {
        return units.state(unit(engine)).exists();
    }

    private static String unit(Engine engine) {
        return engine == Engine.DOCKER ? "docker.service" : "containerd.service";
    }

    public ImageList images(Engine engine) {
        return answers(engine) ? new ImageList(true, held(engine)) : new ImageList(false, Set.of());
    }

    public void addImage(Engine engine, String name) {
        held(engine).add(name);
    }

    public void removeImage(Engine engine, String name) {
        held(engine).remove(name);
        unflushed.remove(name);
        broken.remove(name);
    }

    /** Adds an image whose layers are not on the disk yet. Those of an image that is there are not unpacked again. */
    public void unpack(Engine engine, String name) {
        if (held(engine).add(name)) {
            unflushed.add(name);
        }
    }

    public void flush() {
        unflushed.clear();
    }

    /** The images that the runtime takes for whole, although a power cut has lost their layers. */
    public Set<String> broken() {
        return Set.copyOf(broken);
    }

    public ContainerState state(String name) {
        var box = boxes.get(name);
        if (box == null || !answers(Engine.DOCKER)) {
            return ContainerState.ABSENT;
        }
        return new ContainerState(
                true, runs(box), box.spec().labels(), box.spec().command(), List.of());
    }

    /** The image that a container was made of; empty when there is no such container. */
    public String image(String name) {
        var box = boxes.get(name);
        return box == null ? "" : box.spec().image();
    }

    public List<String> names() {
        return List.copyOf(boxes.keySet());
    }

    /** The programs that run now, by container. */
    public Map<String, Launch> launches() {
        var launches = new TreeMap<String, Launch>();
        boxes.forEach((name, box) -> {
            if (box.up() && answers(Engine.DOCKER)) {
                launches.put(name, launch(box.spec()));
            }
        });
        return launches;
    }

    /** What all containers run, also those that are stopped. */
    List<Launch> created() {
        return boxes.values().stream().map(box -> launch(box.spec())).toList();
    }

    public void run(ContainerSpec spec) {
        if (!answers(Engine.DOCKER)) {
            throw new OpFailure(
                    1,
                    "Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?");
        }
        if (!held(Engine.DOCKER).contains(spec.image())) {
            FleetParts.of(host).programs.pull(spec.image());
            held(Engine.DOCKER).add(spec.image());
        }
        if (boxes.containsKey(spec.name())) {
            Restarts.of(host, List.of(program(spec)));
        }
        remove(spec.name());
        changes.mark();
        boxes.put(spec.name(), new Box(spec, true));
        daemon(spec).started(host, launch(spec));
    }

    public void stop(String name) {
        var box = boxes.get(name);
        if (box == null) {
            throw new OpFailure(1, "Error: No such container: " + name);
        }
        changes.mark();
        boxes.put(name, new Box(box.spec(), false));
        daemon(box.spec()).stopped(host, launch(box.spec()));
    }

    public void start(String name) {
        var box = boxes.get(name);
        if (box == null) {
            throw new OpFailure(1, "Error: No such container: " + name);
        }
        if (!box.up()) {
            changes.mark();
            boxes.put(name, new Box(box.spec(), true));
            daemon(box.spec()).started(host, launch(box.spec()));
        }
    }

    public void remove(String name) {
        changes.mark();
        var box = boxes.remove(name);
        if (box != null && box.up()) {
            daemon(box.spec()).stopped(host, launch(box.spec()));
        }
    }

    void powerLost() {
        broken.addAll(unflushed);
        unflushed.clear();
        boxes.values().stream().filter(Box::up).forEach(b -> daemon(b.spec()).stopped(host, launch(b.spec())));
    }

    /** Starts the containers that were up when the engine stopped. */
    void boot() {
        if (answers(Engine.DOCKER)) {
            boxes.values().stream()
                    .filter(Box::up)
                    .forEach(b -> daemon(b.spec()).started(host, launch(b.spec())));
        }
    }

    private boolean runs(Box box) {
        return box.up()
                && answers(Engine.DOCKER)
                && daemon(box.spec()).state(host, launch(box.spec())) != Daemon.State.FAILED;
    }

    private Set<String> held(Engine engine) {
        return images.computeIfAbsent(engine, _ -> new TreeSet<>());
    }

    private Daemon daemon(ContainerSpec spec) {
        return FleetParts.of(host).programs.daemon(program(spec));
    }

    private static Launch launch(ContainerSpec spec) {
        var argv = new java.util.ArrayList<>(spec.command());
        if (argv.isEmpty() || argv.getFirst().startsWith("-")) {
            argv.addFirst(program(spec));
        }
        return new Launch(spec.name(), argv, Map.of(), spec.mounts(), true);
    }

    /** The command's program, or what the image is called. */
    private static String program(ContainerSpec spec) {
        if (!spec.command().isEmpty() && !spec.command().getFirst().startsWith("-")) {
            return spec.command().getFirst();
        }
        var image = spec.image().substring(spec.image().lastIndexOf('/') + 1);
        return image.replaceFirst("[:@].*", "");
    }
}
