package io.kha.internal.simulation.transport;

import io.kha.internal.logs.LastErrors;
import io.kha.internal.pki.CertificateText;
import io.kha.internal.recipe.base.HostFiles;
import io.kha.internal.simulation.host.Disks;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.kubernetes.LoadedCertificates;
import io.kha.internal.simulation.kubernetes.Neighbourhood;
import io.kha.internal.simulation.kubernetes.Openssl;
import io.kha.internal.simulation.kubernetes.PodTokens;
import io.kha.testing.Program;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import io.kha.transport.ContainerState;
import io.kha.transport.Engine;
import io.kha.transport.Read;
import org.jspecify.annotations.Nullable;

/** Answers reads of a simulated host. Called with the fleet's lock held. */
record Answers(SimulatedFleet fleet) {

    /** The answer; null when what would know it does not answer. */
    @Nullable
    Object answer(SimulatedHost host, Read<?> read) {
        var parts = HostParts.of(host);
        return switch (read) {
            case Read.File file -> parts.files.state(file);
            case Read.Certificates(var path) -> CertificateText.in(parts.files.followed(path));
            case Read.Unit(var name) -> parts.units.state(name);
            case Read.Package(var name) -> parts.packages.state(name);
            case Read.Sysctl(var key) -> parts.kernel.setting(key);
            case Read.Images(var engine) ->
                parts.containers.installed(engine)
                                && !HostParts.of(host).containers.answers(engine)
                        ? null
                        : parts.containers.images(engine);
            case Read.Container _ when !HostParts.of(host).hasProgram("docker") -> ContainerState.ABSENT;
            case Read.Container(var name) ->
                HostParts.of(host).containers.answers(Engine.DOCKER) ? parts.containers.state(name) : null;
            case Read.Run(var id) -> parts.runs.state(id);
            case Read.Command c when c.equals(HostFiles.READ) -> Program.ok(HostFiles.answer(parts.files.listed()));
            case Read.Command c when LastErrors.is(c) -> Program.ok(""); // a simulated host has no logs
            case Read.Command c
            when c.argv().indexOf("disk-faults") == 3 ->
                Program.ok(Disks.faults(host, c.argv().subList(4, c.argv().size())));
            case Read.Command c
            when c.argv().indexOf("stale-processes") == 3 -> Program.ok(LoadedCertificates.stale(host));
            case Read.Command c when c.argv().indexOf("public-keys") == 3 -> Program.ok(Openssl.publicKeys(host));
            case Read.Command c when c.argv().indexOf("pod-tokens") == 3 -> Program.ok(PodTokens.refused(host));
            case Read.Command c when c.argv().indexOf("neighbours") == 3 -> Program.ok(Neighbourhood.of(host));
            case Read.Command c -> FleetParts.of(fleet).runProgram(host, c.argv(), new byte[0]);
            case Read.Api _ -> throw new IllegalArgumentException(read + " is not for a host");
        };
    }
}
