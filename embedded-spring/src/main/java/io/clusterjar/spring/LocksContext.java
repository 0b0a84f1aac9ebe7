package io.clusterjar.spring;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Declares {@link ContextLocks} to JUnit Jupiter. The shared lock in {@code value} excludes nothing. Without it, a
 * JUnit that is too old would fail during discovery, before {@link SpringVersions} can name the minimum.
 *
 * <p>A separate annotation, because javac warns about the constant if a project without Jupiter uses it directly.
 */
@Target(ElementType.ANNOTATION_TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ResourceLock(value = "io.clusterjar.spring", mode = ResourceAccessMode.READ, providers = ContextLocks.class)
@interface LocksContext {}
