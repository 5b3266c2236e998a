package io.kha.internal.simulation.transport;

import io.kha.internal.logs.LastErrors;
import io.kha.internal.pki.CertificateText;
import io.kha.internal.recipe.base.HostFiles;
import io.kha.internal.simulation.host.Disks;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.kubernetes.LoadedCertificates;
import io.kha.internal.simulation.kubernetes.Neighbourhood;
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
        if (read instanceof Read.File f) {
            return parts.files.state(f);
        } else if (read instanceof Read.Certificates c) {
            return CertificateText.in(parts.files.followed(c.path()));
        } else if (read instanceof Read.Unit u) {
            return parts.units.state(u.name());
        } else if (read instanceof Read.Package p) {
            return parts.packages.state(p.name());
        } else if (read instanceof Read.Sysctl s) {
            return parts.kernel.setting(s.key());
        } else if (read instanceof Read.Images i) {
            return parts.containers.installed(i.engine()) && !host.answers(i.engine())
                    ? null
                    : parts.containers.images(i.engine());
        } else if (read instanceof Read.Container c) {
            return !host.hasProgram("docker")
                    ? ContainerState.ABSENT
                    : host.answers(Engine.DOCKER) ? parts.containers.state(c.name()) : null;
        } else if (read instanceof Read.Run r) {
            return parts.runs.state(r.id());
        } else if (read.equals(HostFiles.READ)) {
            return Program.ok(HostFiles.answer(parts.files.listed()));
        } else if (LastErrors.is(read)) {
            return Program.ok(""); // a simulated host has no logs
        } else if (read instanceof Read.Command c && c.argv().indexOf("disk-faults") == 3) {
            return Program.ok(Disks.faults(host, c.argv().subList(4, c.argv().size())));
        } else if (read instanceof Read.Command c && c.argv().indexOf("stale-processes") == 3) {
            return Program.ok(LoadedCertificates.stale(host));
        } else if (read instanceof Read.Command c && c.argv().indexOf("neighbours") == 3) {
            return Program.ok(Neighbourhood.of(host));
        } else if (read instanceof Read.Command c) {
            return FleetParts.of(fleet).runProgram(host, c.argv(), new byte[0]);
        }
        throw new IllegalArgumentException(read + " is not for a host");
    }
}
