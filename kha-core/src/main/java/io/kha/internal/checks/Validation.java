package io.kha.internal.checks;

import io.kha.Diagnostic;
import io.kha.Wording;
import io.kha.internal.model.Draft;
import io.kha.internal.releases.Release;
import java.time.Instant;
import java.util.List;

/** Finds all problems of a cluster's definition. */
public final class Validation {
    private Validation() {}

    /**
     * All problems, errors and warnings, in the order of the settings.
     *
     * @param now the time that given certificates must be valid at
     */
    public static List<Diagnostic> of(Draft draft, Instant now, Wording wording) {
        return of(draft, now, new Findings(false, wording));
    }

    /** The same for a cluster from a document: the remedies tell what to write there. */
    public static List<Diagnostic> ofDocument(Draft draft, Instant now, Wording wording) {
        return of(draft, now, new Findings(true, wording));
    }

    private static List<Diagnostic> of(Draft draft, Instant now, Findings findings) {
        findings.needsFiles = !draft.forRenewal();
        findings.knowsRelease = !VersionCheck.lacks(draft, Release::isKnown);
        List<Check> checks = List.of(
                new NameCheck(),
                new VersionCheck(),
                new HostCheck(),
                new SshCheck(),
                new EtcdCheck(),
                new OwnAddresses(),
                new ExistingEtcdCheck(now),
                new EndpointCheck(),
                new NetworkCheck(),
                new DnsCheck(),
                new ServiceProxyCheck(),
                new NetworkChartCheck(),
                new CloudCheck(),
                new AddonCheck(),
                new DualStackCheck(),
                new ProgramCheck(),
                new DownloadCheck(),
                new SystemCheck(),
                new SystemNamesCheck(),
                new MaintenanceCheck(),
                new RepairCheck(),
                new PoolCheck(),
                new UpgradeCheck(),
                new ContainerdSettingsCheck(),
                new ImageCheck(),
                new AccessCheck(),
                new KubeadmCheck(),
                new ApiserverCheck(),
                new AuthenticationCheck(),
                new ConfigurationCheck(),
                new FilesCheck(),
                new PatchCheck(),
                new BinariesCheck(),
                new PkiCheck(now),
                new KubeletServingCheck(),
                new HardeningCheck(),
                new PortCheck());
        checks.forEach(c -> c.check(draft, findings));
        return findings.all();
    }
}
