package io.kha.internal.engine;

import io.kha.Host;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import java.util.Optional;
import java.util.regex.Pattern;

/** What an operator does when apt or dnf fails to install packages. */
final class PackageRemedies {
    /** In the words of gpgv, of sqv, and of rpm with Sequoia. */
    private static final Pattern EXPIRED = Pattern.compile("EXPKEYSIG|KEYEXPIRED|Expired on |is not (a)?live");

    private static final Pattern OTHER_KEY = Pattern.compile("NO_PUBKEY|Missing key |not correct for this package");
    /** dnf 4 and 5 quote the package differently. */
    private static final Pattern NO_MODULES = Pattern.compile("No match for argument:? '?kernel-modules-extra");

    static final Remedies USUAL =
            Remedies.manual("check that the host's package repositories answer and have these packages");

    private PackageRemedies() {}

    /** The remedy for a lasting cause in what the package manager said. */
    static Optional<Remedies> of(Host host, String said) {
        if (said.contains("is not considered secure since")) {
            return Optional.of(Remedies.manual(
                            "this apt refuses the outdated signature of the repository named above, as Debian 13 does for older versions at pkgs.k8s.io. Use a repository with a newer signature")
                    .or("or install Kubernetes with ", Remedy.PROGRAMS_ARCHIVE));
        }
        if (EXPIRED.matcher(said).find()) {
            return Optional.of(Remedies.manual(
                    "the signing key of the repository named above has expired: get the renewed key, and set it as programs.apt.key if the"
                            + " repository is Kubernetes', or else replace it on the host"));
        }
        if (OTHER_KEY.matcher(said).find()) {
            return Optional.of(Remedies.manual(
                    "the repository named above is signed with a key that the host lacks: get its current key, and set it as"
                            + " programs.apt.key if the repository is Kubernetes', or else put it on the host"));
        }
        if (NO_MODULES.matcher(said).find()) {
            return Optional.of(Remedies.of(
                    "the repositories no longer have the modules of the running kernel: run ",
                    Remedies.command(host, "dnf -y update kernel && dnf -y install kernel-modules-extra"),
                    Remedies.manual(" on the host, reboot it")));
        }
        return Optional.empty();
    }
}
