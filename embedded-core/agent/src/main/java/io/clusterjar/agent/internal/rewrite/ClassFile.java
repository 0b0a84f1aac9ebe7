package io.clusterjar.agent.internal.rewrite;

/** The original bytes of a class, and their source. */
public record ClassFile(byte[] bytes, Origin origin) {}
