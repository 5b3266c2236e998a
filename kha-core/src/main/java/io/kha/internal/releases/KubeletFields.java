package io.kha.internal.releases;

import java.util.List;
import java.util.Optional;

/** The fields of a KubeletConfiguration, to recognise one that is spelled differently. A field that is not listed may be a newer one. */
public final class KubeletFields {
    private static final List<String> KNOWN = List.of("""
            address allowedUnsafeSysctls authentication authorization cgroupDriver cgroupRoot cgroupsPerQOS clusterDNS
            clusterDomain configMapAndSecretChangeDetectionStrategy containerLogMaxFiles containerLogMaxSize containerLogMaxWorkers
            containerLogMonitorInterval containerRuntimeEndpoint contentType cpuCFSQuota cpuCFSQuotaPeriod cpuManagerPolicy
            cpuManagerPolicyOptions cpuManagerReconcilePeriod crashLoopBackOff defaultPodSysctls enableContentionProfiling
            enableControllerAttachDetach enableDebugFlagsHandler enableDebuggingHandlers enableProfilingHandler enableServer
            enableSystemLogHandler enableSystemLogQuery enforceNodeAllocatable eventBurst eventRecordQPS evictionHard
            evictionMaxPodGracePeriod evictionMinimumReclaim evictionPressureTransitionPeriod evictionSoft evictionSoftGracePeriod
            failCgroupV1 failSwapOn featureGates fileCheckFrequency hairpinMode healthzBindAddress healthzPort httpCheckFrequency
            imageGCHighThresholdPercent imageGCLowThresholdPercent imageMaximumGCAge imageMinimumGCAge
            imagePullCredentialsVerificationPolicy imageServiceEndpoint iptablesDropBit iptablesMasqueradeBit
            kernelMemcgNotification kubeAPIBurst kubeAPIQPS kubeReserved kubeReservedCgroup kubeletCgroups
            localStorageCapacityIsolation logging makeIPTablesUtilChains maxOpenFiles maxParallelImagePulls maxPods
            memoryManagerPolicy memoryReservationPolicy memorySwap memoryThrottlingFactor mergeDefaultEvictionSettings
            nodeLeaseDurationSeconds nodeStatusMaxImages nodeStatusReportFrequency nodeStatusUpdateFrequency oomScoreAdj podCIDR
            podLogsDir podPidsLimit podsPerCore port preloadedImagesVerificationAllowlist protectKernelDefaults providerID
            qosReserved readOnlyPort registerNode registerWithTaints registryBurst registryPullQPS reservedMemory
            reservedSystemCPUs resolvConf rotateCertificates runOnce runtimeRequestTimeout seccompDefault serializeImagePulls
            serverTLSBootstrap showHiddenMetricsForVersion shutdownGracePeriod shutdownGracePeriodByPodPriority
            shutdownGracePeriodCriticalPods singleProcessOOMKill staticPodPath staticPodURL staticPodURLHeader
            streamingConnectionIdleTimeout syncFrequency systemCgroups systemReserved systemReservedCgroup tlsCertFile
            tlsCipherSuites tlsCurvePreferences tlsMinVersion tlsPrivateKeyFile topologyManagerPolicy topologyManagerPolicyOptions
            topologyManagerScope tracing userNamespaces volumePluginDir volumeStatsAggPeriod
            """.strip().split("\\s+"));

    private static final List<String> COMMON = List.of("""
            apiVersion kind clusterDNS clusterDomain cgroupDriver containerRuntimeEndpoint
            cluster-dns cluster-domain cgroup-driver container-runtime-endpoint cloud-provider config root-dir hostname-override
            """.strip().split("\\s+"));

    private KubeletFields() {}

    /** Whether a field or flag is one that no pool may set. */
    public static boolean isCommon(String name) {
        return COMMON.contains(name);
    }

    /** Whether a flag sets a field, as {@code max-pods} sets {@code maxPods}. The flag wins. */
    public static boolean isFlagOf(String flag, String field) {
        return flag.replace("-", "").equalsIgnoreCase(field);
    }

    /** Returns the field that differs from a name only in capitals, dashes or underscores. The kubelet ignores such a name. */
    public static Optional<String> meantBy(String name) {
        var letters = name.replaceAll("[-_]", "");
        return KNOWN.stream()
                .filter(field -> !field.equals(name) && field.equalsIgnoreCase(letters))
                .findFirst();
    }
}
