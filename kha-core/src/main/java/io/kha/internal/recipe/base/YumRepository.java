package io.kha.internal.recipe.base;

import io.kha.transport.Op;
import java.util.List;

/**
 * A file with a repository for dnf and yum.
 *
 * @param id the repository's id, which is also the name of the file
 * @param title the repository's name for people
 * @param uri the address; dnf and yum replace variables such as {@code $basearch}
 * @param verified whether packages must be signed
 * @param key the address of the key, a {@code file:} or {@code https:} URI; empty if the host knows the key
 * @param excluded packages that updates of the host leave alone
 */
public record YumRepository(String id, String title, String uri, boolean verified, String key, List<String> excluded) {
    /** What earlier versions of kha gave to release 8. It has had no update since May 2024. */
    public static final YumRepository DOCKER_FROZEN = docker("centos", 8);

    /** Docker's packages of containerd and Docker, which RHEL and its rebuilds do not have. */
    static YumRepository docker(String distribution, int release) {
        return new YumRepository(
                "kha-docker",
                "Docker",
                "https://download.docker.com/linux/" + distribution + "/" + release + "/$basearch/stable",
                true,
                "https://download.docker.com/linux/" + distribution + "/gpg",
                List.of());
    }

    public String path() {
        return Op.Install.RPM + "/" + id + ".repo";
    }

    public String text() {
        return "# Written by kha.\n[" + id + "]\nname=" + title + "\nbaseurl=" + uri + "\nenabled=1\n"
                + (verified ? "gpgcheck=1\n" : "gpgcheck=0\n")
                + (key.isEmpty() ? "" : "gpgkey=" + key + "\n")
                + (excluded.isEmpty() ? "" : "exclude=" + String.join(" ", excluded) + "\n");
    }

    /** Whether a file has Docker's repository, by its name: everybody calls it docker-ce.repo. */
    static boolean isDocker(String file) {
        return file.endsWith(".repo") && file.contains("docker");
    }
}
