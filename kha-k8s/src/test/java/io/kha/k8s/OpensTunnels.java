package io.kha.k8s;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Marks a test class that connects to a real server. Such classes run one at a time, because {@link Leftovers} sees the threads of all. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ResourceLock("threads of tunnels")
public @interface OpensTunnels {}
