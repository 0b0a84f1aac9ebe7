package io.clusterjar.engine;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntSupplier;

/** Counters of one node, as {@code INFO} shows them. The node's own thread only. */
public final class Stats {
    private static final int SAMPLES = 16;
    /** Most error codes counted apart, for scripts can make up any number; Redis 7.2 has no limit. */
    public static final int ERROR_CODES_LIMIT = 128;

    /** Connections accepted. */
    public long connectionsReceived;
    /** Connections refused because there were too many. */
    public long rejectedConnections;
    /** Commands run. */
    public long commandsProcessed;
    /** Scripts that are compiled; {@link #reset()} keeps this and their size. */
    public long cachedScripts;
    /** Their size in bytes, as Redis reckons it. */
    public long scriptBytes;
    /** Bytes received from clients. */
    public long netInputBytes;
    /** Bytes sent to clients. */
    public long netOutputBytes;
    /** Bytes received from the master; replication counts them. */
    public long netReplInputBytes;
    /** Bytes sent to replicas; replication counts them. */
    public long netReplOutputBytes;
    /** Look-ups for reading that found a key. */
    public long keyspaceHits;
    /** Look-ups for reading that found none. */
    public long keyspaceMisses;
    /** Keys removed because their time had come. */
    public long expiredKeys;
    /** Expire cycles that stopped at their limit. */
    public long expireCyclesCapped;
    /** Keys removed because memory was short. */
    public long evictedKeys;
    /** Clients closed because all of them together took too much memory. */
    public long evictedClients;
    /** Error replies. */
    public long errorReplies;
    /** Commands from the master or the AOF that failed. */
    public long unexpectedErrorReplies;
    /** Full synchronisations given. */
    public long syncFull;
    /** Partial synchronisations given. */
    public long syncPartialOk;
    /** Partial synchronisations refused. */
    public long syncPartialErr;
    /** Chunks of bytes received. */
    public long readsProcessed;
    /** Chunks of bytes sent. */
    public long writesProcessed;
    /** Snapshots made beside the other work: Redis forks for each. */
    public long forks;
    /** How long everything stood still for the latest of them, in nanoseconds. */
    public long latestForkNanos;
    /** Values, and keys of flushed databases, that Redis would free on another thread. */
    public long lazilyFreed;
    /** Turns of the loop in which requests ran. */
    public long turns;
    /** Time of these turns, in nanoseconds. */
    public long turnNanos;
    /** Time in which keys were looked for that have expired, in nanoseconds. */
    public long expireCycleNanos;
    /** The current number of cached {@code MIGRATE} connections. */
    public IntSupplier migrateSockets = () -> 0;
    /** Failed authentications; {@link #reset()} keeps them, and the other denials, as Redis does. */
    public long deniedAuth;
    /** Commands that a user may not run. */
    public long deniedCommands;
    /** Keys that a user may not use. */
    public long deniedKeys;
    /** Channels that a user may not use. */
    public long deniedChannels;
    /** Changes since the last save; {@link #reset()} keeps them. */
    public long unsavedChanges;
    /** Clients closed because their replies were too many. */
    public long outputLimitDisconnections;
    /** Clients closed because their requests were too large. */
    public long queryLimitDisconnections;

    private final Map<String, long[]> errors = new TreeMap<>();
    private final long[] opsSamples = new long[SAMPLES];
    private final long[] inputSamples = new long[SAMPLES];
    private final long[] outputSamples = new long[SAMPLES];
    private final long[] turnSamples = new long[SAMPLES];
    private final long[] turnMicrosSamples = new long[SAMPLES];
    private final long[] replInputSamples = new long[SAMPLES];
    private final long[] replOutputSamples = new long[SAMPLES];
    private int sample;
    private long sampledAtMs;
    private long sampledOps;
    private long sampledTurns;
    private long sampledTurnNanos;
    private long sampledInput;
    private long sampledOutput;
    private long sampledReplInput;
    private long sampledReplOutput;
    private long busyNanosBeforeReset;
    private boolean aboveMaxMemory;
    private long aboveMaxMemorySinceMs;
    /** The length of the periods above {@code maxmemory} that have ended. */
    private long aboveMaxMemoryEndedMs;

    Stats() {}

    /** Counts an error reply by its code. */
    void error(String code) {
        errorReplies++;
        long[] count = errors.get(code);
        if (count == null) {
            if (errors.size() >= ERROR_CODES_LIMIT) {
                return;
            }
            count = new long[1];
            errors.put(code, count);
        }
        count[0]++;
    }

    /** Error replies by code, sorted by code; the first element of each value is the count. */
    public Map<String, long[]> errorsByCode() {
        return Collections.unmodifiableMap(errors);
    }

    /** Takes a sample of the rates; 10 times a second. */
    void sample(long monotonicMs) {
        long elapsedMs = monotonicMs - sampledAtMs;
        if (elapsedMs > 0) {
            opsSamples[sample] = perSecond(commandsProcessed - sampledOps, elapsedMs);
            inputSamples[sample] = perSecond(netInputBytes + netReplInputBytes - sampledInput, elapsedMs);
            outputSamples[sample] = perSecond(netOutputBytes + netReplOutputBytes - sampledOutput, elapsedMs);
            replInputSamples[sample] = perSecond(netReplInputBytes - sampledReplInput, elapsedMs);
            replOutputSamples[sample] = perSecond(netReplOutputBytes - sampledReplOutput, elapsedMs);
            long lately = turns - sampledTurns;
            turnSamples[sample] = perSecond(lately, elapsedMs);
            turnMicrosSamples[sample] = lately == 0 ? 0 : (turnNanos - sampledTurnNanos) / 1000 / lately;
            sample = (sample + 1) % SAMPLES;
        }
        sampledTurns = turns;
        sampledTurnNanos = turnNanos;
        sampledAtMs = monotonicMs;
        sampledOps = commandsProcessed;
        sampledInput = netInputBytes + netReplInputBytes;
        sampledOutput = netOutputBytes + netReplOutputBytes;
        sampledReplInput = netReplInputBytes;
        sampledReplOutput = netReplOutputBytes;
    }

    private static long perSecond(long count, long elapsedMs) {
        return count == 0 ? 0 : count * 1000 / elapsedMs; // most nodes are idle, and a division takes its time
    }

    /** Commands a second, lately. */
    public long opsPerSecond() {
        return mean(opsSamples);
    }

    /** Turns a second, lately. */
    public long turnsPerSecond() {
        return mean(turnSamples);
    }

    /** How long a turn took, lately, in microseconds. */
    public long microsPerTurn() {
        return mean(turnMicrosSamples);
    }

    /** Bytes received a second, lately. */
    public long inputBytesPerSecond() {
        return mean(inputSamples);
    }

    /** Bytes sent a second, lately. */
    public long outputBytesPerSecond() {
        return mean(outputSamples);
    }

    /** Returns the recent rate of bytes from the master. */
    public long replInputBytesPerSecond() {
        return mean(replInputSamples);
    }

    /** Returns the recent rate of bytes to replicas. */
    public long replOutputBytesPerSecond() {
        return mean(replOutputSamples);
    }

    /** Returns the time spent on requests and expire cycles. {@link #reset()} keeps it. */
    public long busyNanos() {
        return busyNanosBeforeReset + turnNanos + expireCycleNanos;
    }

    /** Records whether the node is above {@code maxmemory} after an attempt to evict keys. */
    void aboveMaxMemory(boolean above, long monotonicMs) {
        if (above != aboveMaxMemory) {
            aboveMaxMemoryEndedMs += currentAboveMaxMemoryMs(monotonicMs);
            aboveMaxMemory = above;
            aboveMaxMemorySinceMs = monotonicMs;
        }
    }

    /** Returns for how long the node has been above {@code maxmemory}, or 0 if it is not. */
    public long currentAboveMaxMemoryMs(long monotonicMs) {
        return aboveMaxMemory ? monotonicMs - aboveMaxMemorySinceMs : 0;
    }

    /** Returns the total time above {@code maxmemory}. */
    public long totalAboveMaxMemoryMs(long monotonicMs) {
        return aboveMaxMemoryEndedMs + currentAboveMaxMemoryMs(monotonicMs);
    }

    private static long mean(long[] samples) {
        long sum = 0;
        for (long value : samples) {
            sum += value;
        }
        return sum / samples.length;
    }

    /** A snapshot was made for which Redis would have forked, and it took so long. */
    public void forked(long nanos) {
        forks++;
        latestForkNanos = nanos;
    }

    /** Sets everything to zero: {@code CONFIG RESETSTAT}. */
    public void reset() {
        busyNanosBeforeReset = busyNanos();
        aboveMaxMemory = false;
        aboveMaxMemoryEndedMs = 0;
        expireCyclesCapped = 0;
        connectionsReceived = 0;
        rejectedConnections = 0;
        commandsProcessed = 0;
        netInputBytes = 0;
        netOutputBytes = 0;
        netReplInputBytes = 0;
        netReplOutputBytes = 0;
        keyspaceHits = 0;
        keyspaceMisses = 0;
        expiredKeys = 0;
        evictedKeys = 0;
        evictedClients = 0;
        errorReplies = 0;
        unexpectedErrorReplies = 0;
        syncFull = 0;
        syncPartialOk = 0;
        syncPartialErr = 0;
        readsProcessed = 0;
        writesProcessed = 0;
        forks = 0;
        latestForkNanos = 0;
        lazilyFreed = 0;
        turns = 0;
        turnNanos = 0;
        sampledTurns = 0;
        sampledTurnNanos = 0;
        expireCycleNanos = 0;
        outputLimitDisconnections = 0;
        queryLimitDisconnections = 0;
        errors.clear();
        sampledOps = 0;
        sampledInput = 0;
        sampledOutput = 0;
        sampledReplInput = 0;
        sampledReplOutput = 0;
    }
}
