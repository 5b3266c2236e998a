package io.kha.internal.recipe;

import io.kha.internal.recipe.addons.ChartsCheck;
import io.kha.internal.recipe.agents.NetworkReady;
import io.kha.internal.recipe.backup.TimerCheck;
import io.kha.internal.recipe.backup.TimerPart;
import io.kha.internal.recipe.binaries.ControllerManagerCheck;
import io.kha.internal.recipe.binaries.UnitsCheck;
import io.kha.internal.recipe.certificates.CertificatesCheck;
import io.kha.internal.recipe.certificates.CertificatesPart;
import io.kha.internal.recipe.certificates.ServingCertificatesCheck;
import io.kha.internal.recipe.drift.DriftCheck;
import io.kha.internal.recipe.drift.KeysCheck;
import io.kha.internal.recipe.endpoint.EndpointReached;
import io.kha.internal.recipe.endpoint.ProxyCheck;
import io.kha.internal.recipe.endpoint.ReadyApiserversCheck;
import io.kha.internal.recipe.endpoint.VipCheck;
import io.kha.internal.recipe.endpoint.VipPart;
import io.kha.internal.recipe.etcd.EtcdCheck;
import io.kha.internal.recipe.etcd.EtcdPart;
import io.kha.internal.recipe.etcd.EtcdServersCheck;
import io.kha.internal.recipe.foreign.ExistingEtcdPart;
import io.kha.internal.recipe.foreign.ExistingEtcdReached;
import io.kha.internal.recipe.hardening.HardeningHolds;
import io.kha.internal.recipe.host.HostFitCheck;
import io.kha.internal.recipe.host.OsPart;
import io.kha.internal.recipe.identity.IdentityCheck;
import io.kha.internal.recipe.network.BridgeCheck;
import io.kha.internal.recipe.network.FlannelLeasesCheck;
import io.kha.internal.recipe.node.ImagesCheck;
import io.kha.internal.recipe.node.KubeletCheck;
import io.kha.internal.recipe.node.SigningKeys;
import io.kha.internal.recipe.node.VersionsCheck;
import io.kha.internal.recipe.removal.FormerMembersCheck;
import io.kha.internal.recipe.restore.RestoreFinished;
import io.kha.internal.recipe.rotation.RotationCheck;
import io.kha.internal.recipe.runtime.ContainerdCheck;
import io.kha.internal.recipe.runtime.ContainerdHolds;
import io.kha.internal.recipe.settings.DefinedFilesCheck;
import io.kha.internal.recipe.settings.IssuersCheck;
import io.kha.internal.recipe.system.SystemHolds;
import io.kha.internal.step.StatusPart;
import io.kha.step.Check;
import io.kha.step.Recipe;
import java.util.List;

/** What verify and status look at without the Kubernetes API. */
public final class StandardChecks {
    private StandardChecks() {}

    /** The checks that need no API. */
    public static List<Check> all(Recipe recipe) {
        return List.of(
                new RestoreFinished(),
                new HostFitCheck(),
                new IdentityCheck(),
                new EtcdCheck(),
                new FormerMembersCheck(),
                new TimerCheck(),
                new ExistingEtcdReached(),
                new EtcdServersCheck(),
                new VipCheck(),
                new ProxyCheck(),
                new ReadyApiserversCheck(),
                new EndpointReached(),
                new BridgeCheck(),
                new ContainerdCheck(),
                new ContainerdHolds(),
                new ImagesCheck(),
                new KubeletCheck(),
                new DriftCheck(recipe),
                new VersionsCheck(),
                new UnitsCheck(),
                new ControllerManagerCheck(),
                new FlannelLeasesCheck(),
                new DefinedFilesCheck(),
                new SystemHolds(),
                new IssuersCheck(),
                new KeysCheck(),
                new CertificatesCheck(),
                new ServingCertificatesCheck(),
                new SigningKeys(),
                new ChartsCheck(),
                new NetworkReady.Check(),
                new HardeningHolds(),
                new RotationCheck(),
                new AppliedCheck());
    }

    /** The parts of a status that need no Kubernetes API. */
    public static List<StatusPart> statusParts() {
        return List.of(
                new OsPart(),
                new EtcdPart(),
                new TimerPart(),
                new VipPart(),
                new MasterUnitsPart(),
                new ExistingEtcdPart(),
                new CertificatesPart(),
                new UnfinishedPart());
    }
}
