/**
 * Differential fuzzing: sends random requests to an embedded node and to redis-server, and compares replies,
 * notifications and data. A difference is shrunk to a few requests.
 */
package io.clusterjar.fuzz;
