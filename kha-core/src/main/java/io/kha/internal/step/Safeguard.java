package io.kha.internal.step;

/** A step that protects a cluster, and that plans of format 1 cannot show. Such a plan is applied as it was approved, without the step. */
public interface Safeguard extends MaintenanceStep {}
