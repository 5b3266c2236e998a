package io.kha.internal.checks;

import io.kha.ContainerdSettings;
import io.kha.internal.model.Draft;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.render.ContainerdConfig;
import io.kha.internal.util.Shown;
import io.kha.transport.Engine;
import java.util.regex.Pattern;

/** Checks containerd's settings, of the cluster and of its pools. Their words go into TOML as they are. */
final class ContainerdSettingsCheck implements Check {
    private static final Pattern PATH = Pattern.compile("(/(?!\\.\\.?(/|$))[A-Za-z0-9_.@+-]{1,128}){1,30}");
    private static final Pattern SHIM = Pattern.compile("[a-z0-9-]{1,63}(\\.[a-z0-9-]{1,63}){1,5}\\.v\\d{1,2}");

    /** The handler of a RuntimeClass. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    /** What is gone after a boot, belongs to the system, or is deleted by a reset. */
    private static final Pattern TAKEN = Pattern.compile(
            "/(proc|sys|dev|run|tmp|boot|etc|var/run|var/lib/(kubelet|kha|cni))(/.*)?|/(var|var/lib|usr|bin|sbin|lib|home|root|opt)");

    @Override
    public void check(Draft draft, Findings findings) {
        settings("system.containerd", draft.system().containerd(), draft, findings);
        for (int i = 0; i < draft.pools().size(); i++) {
            settings(
                    "pools[" + i + "].system.containerd",
                    draft.pools().get(i).system().containerd(),
                    draft,
                    findings);
        }
        draft.system().files().keySet().stream()
                .filter(path -> path.startsWith(ContainerdConfig.DROP_INS) && !ContainerdConfig.isDropIn(path))
                .forEach(path -> findings.warning(
                        "system.files." + Shown.plain(path),
                        "containerd imports only " + ContainerdConfig.DROP_INS + "*.toml, so it ignores this file",
                        "give a drop-in a name that matches this pattern, and put other files into another directory"));
    }

    private static void settings(String where, ContainerdSettings settings, Draft draft, Findings findings) {
        if (settings.equals(ContainerdSettings.asFound())) {
            return;
        }
        if (draft.runtime() != null && draft.runtime().engine() == Engine.DOCKER) {
            findings.error(
                    where,
                    "the cluster runs its pods with Docker",
                    Remedies.either(KeyEdits.remove("these settings"), "use containerd"));
        }
        settings.root().ifPresent(root -> {
            if (root.length() > 1 && root.endsWith("/")) {
                findings.error(
                        where + ".root",
                        Shown.quoted(root) + " ends in a slash",
                        KeyEdits.write(root.replaceFirst("(?<=.)/+$", "")).as("remove the trailing slash"));
            } else if (!PATH.matcher(root).matches()) {
                findings.error(
                        where + ".root",
                        Shown.quoted(root) + " is not the path of a directory",
                        "write an absolute path of letters, digits and _.@+-, such as /data/containerd");
            } else if (TAKEN.matcher(root).matches()
                    || (root + "/").startsWith(draft.etcd().dataDir() + "/")) {
                findings.error(
                        where + ".root",
                        "containerd cannot keep its data in " + root,
                        "choose a dedicated directory, such as /data/containerd");
            }
        });
        settings.runtimes().forEach((name, what) -> {
            var place = where + ".runtimes." + Shown.plain(name);
            if (!NAME.matcher(name).matches() || name.equals("runc")) {
                findings.error(
                        place,
                        Shown.quoted(name) + " cannot be the name of an additional runtime",
                        "use lower-case letters, digits and dashes, and a name other than runc");
            } else if (!PATH.matcher(what).matches() && !SHIM.matcher(what).matches()) {
                findings.error(
                        place,
                        Shown.quoted(what) + " is neither the path of a binary nor the type of a shim",
                        "write a path such as /usr/bin/crun, or a type such as io.containerd.runsc.v1");
            }
        });
        settings.defaultRuntime()
                .filter(name -> !name.equals("runc")
                        && !settings.runtimes().containsKey(name)
                        && !draft.system().containerd().runtimes().containsKey(name))
                .ifPresent(name -> findings.error(
                        where + ".defaultRuntime",
                        Shown.quoted(name) + " is not among the runtimes",
                        "add it to the runtimes, or name runc"));
    }
}
