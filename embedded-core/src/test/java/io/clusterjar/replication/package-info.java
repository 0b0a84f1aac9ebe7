/** Replication tests, in virtual time and against {@code redis-server}. */
package io.clusterjar.replication;
