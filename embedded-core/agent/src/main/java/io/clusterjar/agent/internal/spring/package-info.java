/** Starts a Spring Boot application. These classes link to Spring, so the run's class loader defines them. */
@NullMarked
package io.clusterjar.agent.internal.spring;

import org.jspecify.annotations.NullMarked;
