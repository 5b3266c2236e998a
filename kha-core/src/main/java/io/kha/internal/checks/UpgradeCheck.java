package io.kha.internal.checks;

import io.kha.Programs;
import io.kha.internal.model.Draft;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.releases.Release;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.util.Shown;
import java.util.HashSet;

/** Checks the settings for upgrades in parts and in stages. */
final class UpgradeCheck implements Check {
    @Override
    public void check(Draft draft, Findings findings) {
        if (draft.maintenance().holdWorkers()) {
            hold("maintenance.holdWorkers", draft, findings);
        }
        for (int i = 0; i < draft.pools().size(); i++) {
            var pool = draft.pools().get(i);
            var where = "pools[" + i + "].holdVersion";
            if (pool.holdVersion().orElse(false)) {
                hold(where, draft, findings);
                if (pool.isMasters()) {
                    findings.error(where, "masters always get the cluster's version", "hold only pools of workers");
                }
            }
        }
        var minors = new HashSet<Integer>();
        var through = draft.maintenance().upgradeThrough();
        for (int i = 0; i < through.size(); i++) {
            var where = "maintenance.upgradeThrough[" + i + "]";
            var version = KubeletSkew.version(through.get(i));
            if (version.isEmpty()) {
                findings.error(
                        where,
                        Shown.quoted(through.get(i)) + " is not a version",
                        "give all three parts, as 1.MINOR.PATCH");
            } else if (!new Release(version.get()).isKnown()
                    && draft.version()
                            .filter(it -> it.compareTo(version.get()) >= 0)
                            .isEmpty()) {
                findings.error(
                        where,
                        version.get() + " is newer than 1." + Release.NEWEST
                                + ", the newest version that this kha knows",
                        "check the version");
            } else if (!minors.add(version.get().minor())) {
                findings.error(where, "two releases of 1." + version.get().minor() + " are named", "keep one of them");
            }
        }
    }

    private static void hold(String where, Draft draft, Findings findings) {
        if (draft.programs() instanceof Programs.Present) {
            findings.error(
                    where,
                    "kha does not install the Kubernetes binaries on these hosts, so it cannot hold their version",
                    Remedies.either(KeyEdits.remove("the setting"), "let kha install the binaries"));
        } else if (draft.version()
                .filter(version -> !KubeletSkew.allowsHolding(version))
                .isPresent()) {
            findings.error(
                    where,
                    "kha can hold workers at an older version only in clusters of Kubernetes 1.25 or later",
                    KeyEdits.remove("the setting"));
        }
    }
}
