package io.clusterjar.agent.internal.rewrite;

/** The original bytes of a class, and their source. */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record ClassFile(byte[] bytes, Origin origin) {}
