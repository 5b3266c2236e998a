package io.kha.internal.simulation.host;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.simulation.base.Json;
import io.kha.internal.util.Lists;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** What systemd and cloud-init do at a boot before any service starts, by the host's files. Called with the fleet's lock held. */
record Boot(Files files, Kernel kernel, Units units) {
    /** A link to the partition of the root disk that has the GPT type "Linux swap". */
    private static final String GPT_SWAP = "/dev/disk/by-designator/swap";

    private static final String SWAPS = "/proc/swaps";
    private static final String HOST_NAME = "/etc/hostname";
    private static final String CLOUD = "/etc/cloud/cloud.cfg";
    private static final Pattern NUMBER = Pattern.compile("\\d{1,15}");

    void run() {
        boolean full = files.full();
        files.full(false); // the kernel's files take no space
        swap();
        if (files.isFile(CLOUD)) {
            cloudInit();
        }
        if (files.isFile(HOST_NAME)) {
            kernel.set("kernel.hostname", files.text(HOST_NAME).strip());
        }
        if (files.isFile("/sys/fs/selinux/enforce")) {
            var mode = new UnitFile(files.text("/etc/selinux/config")).last("SELINUX");
            if (!mode.isEmpty()) {
                write("/sys/fs/selinux/enforce", mode.equals("enforcing") ? "1" : "0");
            }
        }
        if (units.state("systemd-resolved.service").enabled().equals("enabled")) {
            write("/run/systemd/resolve/stub-resolv.conf", "nameserver 127.0.0.53\n");
            write("/run/systemd/resolve/resolv.conf", "nameserver 192.0.2.53\n");
        }
        files.full(full);
    }

    /** The generators make their units in any case, but only {@code swap.target} starts them. */
    private void swap() {
        var devices = new ArrayList<String>();
        files.text("/etc/fstab")
                .lines()
                .map(line -> line.strip().split("\\s+", -1))
                .filter(fields -> fields.length > 3 && !fields[0].startsWith("#") && fields[2].equals("swap"))
                .forEach(fields -> devices.add(generated("generator", fields[0])));
        var partition = files.node(GPT_SWAP);
        if (devices.isEmpty() && partition != null) {
            devices.add(generated("generator.late", partition.text()));
        }
        if (hasZram()) {
            devices.add(generated("generator", "/dev/zram0"));
        }
        files.below("/etc/systemd/system/swap.target.wants")
                .forEach(unit -> devices.add(new UnitFile(files.followed(unit)).last("What")));
        var table = new StringBuilder(files.text(SWAPS).lines().findFirst().orElse("Filename") + "\n");
        if (!units.state("swap.target").enabled().equals("masked")) {
            devices.forEach(device -> table.append(device).append(" partition 1048572 0 -2\n"));
        }
        write(SWAPS, table.toString());
    }

    private String generated(String folder, String device) {
        var name = device.replaceFirst("^/", "").replace('/', '-');
        write("/run/systemd/" + folder + "/swap.target.wants/" + name + ".swap", "[Swap]\nWhat=" + device + "\n");
        return device;
    }

    private boolean hasZram() {
        var own = "/etc/systemd/zram-generator.conf";
        var settings = files.text(files.isFile(own) ? own : "/usr/lib/systemd/zram-generator.conf");
        var limit = new UnitFile(settings).last("host-memory-limit");
        var memory = NUMBER.matcher(files.text("/proc/meminfo"));
        return settings.contains("[zram0]")
                && !(NUMBER.matcher(limit).matches()
                        && memory.find()
                        && Long.parseLong(memory.group()) / 1024 > Long.parseLong(limit));
    }

    /** Its modules {@code update_hostname} and {@code update_etc_hosts}. Those for swap, keys and packages run only at the first boot. */
    private void cloudInit() {
        var settings = Json.object();
        Lists.concat(List.of(CLOUD), files.below(CLOUD + ".d"))
                .forEach(path -> Json.readAll(files.text(path)).forEach(settings::setAll));
        var previous = "/var/lib/cloud/data/previous-hostname";
        var had = files.text(files.isFile(previous) ? previous : HOST_NAME);
        var name = asText(settings.path("hostname"), had.strip());
        if (!settings.path("preserve_hostname").asBoolean(false) && had.equals(files.text(HOST_NAME))) {
            write(HOST_NAME, name + "\n"); // a name that the user has set stays
            write(previous, name + "\n");
        }
        if (settings.path("manage_etc_hosts").asBoolean(false)) {
            write(
                    "/etc/hosts",
                    files.text("/etc/cloud/templates/hosts." + family(settings) + ".tmpl")
                            .replaceFirst("^## template:jinja\n", "")
                            .replace("{{fqdn}}", name)
                            .replace("{{hostname}}", name));
        }
    }

    private static String family(JsonNode settings) {
        return asText(settings.path("system_info").path("distro")).matches("debian|ubuntu") ? "debian" : "redhat";
    }

    private void write(String path, String text) {
        if (!files.isFile(path) || !files.text(path).equals(text)) {
            files.write(path, "0644", "root:root", text.getBytes(StandardCharsets.UTF_8));
        }
    }
}
