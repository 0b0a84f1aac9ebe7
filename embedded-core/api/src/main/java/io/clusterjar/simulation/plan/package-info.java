/**
 * Fault plans: schedules of faults represented as data. A plan is scripted or generated from a seed, and has a text
 * form. Its faults can be injected into any deployment.
 */
@NullMarked
package io.clusterjar.simulation.plan;

import org.jspecify.annotations.NullMarked;
