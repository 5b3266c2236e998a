package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.hardening.HostHardened;
import io.kha.internal.recipe.hardening.ModesReleased;
import io.kha.internal.recipe.host.Firewall;
import io.kha.internal.recipe.host.HostNames;
import io.kha.internal.recipe.host.HostPackages;
import io.kha.internal.recipe.host.KernelModules;
import io.kha.internal.recipe.host.KernelSettings;
import io.kha.internal.recipe.host.NetworkManager;
import io.kha.internal.recipe.host.NewHostUpdated;
import io.kha.internal.recipe.host.Selinux;
import io.kha.internal.recipe.host.Swap;
import io.kha.internal.recipe.host.TimeKept;
import io.kha.internal.recipe.runtime.ContainerdNeed;
import io.kha.internal.recipe.runtime.ContainerdPlaced;
import io.kha.internal.recipe.runtime.ContainerdRestarted;
import io.kha.internal.recipe.runtime.ContainerdSet;
import io.kha.internal.recipe.runtime.DockerIpc;
import io.kha.internal.recipe.runtime.ImageMirrors;
import io.kha.internal.recipe.runtime.MirrorsUsed;
import io.kha.internal.recipe.runtime.RuntimeReady;
import io.kha.internal.recipe.system.SystemModules;
import io.kha.internal.recipe.system.SystemPackages;
import io.kha.internal.recipe.system.SystemPorts;
import io.kha.internal.recipe.system.SystemServices;
import io.kha.internal.recipe.system.SystemSysctl;
import io.kha.internal.recipe.upgrade.RuntimeAccessSet;
import io.kha.internal.render.UnitProgram;

/** The phase of {@link StandardRecipe} that prepares the operating system and the container runtime. */
final class HostRecipe {
    private HostRecipe() {}

    static void add(Sequence steps, Sequence.Done flagsKnown) {
        steps.on(Cluster::hosts, new NewHostUpdated()).after(flagsKnown);
        steps.on(Where::nodes, new KernelModules());
        steps.on(Where::nodes, new KernelSettings());
        steps.on(Where::nodes, new Swap());
        steps.on(Cluster::hosts, new HostNames());
        steps.on(Cluster::hosts, new HostPackages());
        steps.on(SystemPackages::hosts, new SystemPackages());
        steps.on(Cluster::hosts, new SystemModules());
        steps.on(Cluster::hosts, new SystemSysctl());
        steps.on(SystemServices::hosts, new SystemServices());
        steps.on(HostHardened::hosts, new HostHardened());
        steps.on(UnitProgram.KUBELET::hosts, new ModesReleased());
        steps.on(Cluster::hosts, new TimeKept());
        steps.on(Cluster::hosts, new Selinux());
        steps.on(Where::withLeaving, new Firewall());
        steps.on(Cluster::hosts, new SystemPorts());
        steps.on(Where::nodes, new NetworkManager());
        steps.on(Where::runtimes, new ImageMirrors());
        steps.on(DockerIpc::nodes, new DockerIpc());
        steps.on(ContainerdNeed::hosts, new ContainerdPlaced());
        steps.on(ContainerdSet::hosts, new ContainerdSet());
        steps.on(Where::runtimes, new RuntimeReady());
        steps.oneAtATime(ContainerdSet::hosts, new ContainerdRestarted());
        steps.oneAtATime(MirrorsUsed::hosts, new MirrorsUsed());
        steps.on(Where::runtimes, new RuntimeAccessSet(false, true));
        steps.oneAtATime(Where::runtimes, new RuntimeAccessSet(true, true));
    }
}
