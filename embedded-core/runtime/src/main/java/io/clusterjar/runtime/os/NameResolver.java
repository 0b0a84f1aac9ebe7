package io.clusterjar.runtime.os;

import io.clusterjar.engine.util.IpLiterals;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Resolves host names without blocking, and keeps the last good answer for each. A request returns what is known, and
 * starts a look-up if that is old. A name has at most one look-up at a time. Thread-safe.
 */
public final class NameResolver implements AutoCloseable {
    /** The interval at which a caller retries while an answer is {@linkplain Answer#isPending pending}. */
    public static final long POLL_MS = 10;

    /** The least recently used name is forgotten beyond this number. */
    static final int MAX_NAMES = 256;

    /** The pause between two look-ups of a name. The JDK caches answers for longer. */
    static final long REFRESH_MS = 1000;

    /** The age up to which addresses are used without waiting for the look-up that renews them. */
    static final long FRESH_MS = 5000;

    /** How long older addresses are held back for that look-up, because the name may have moved. */
    static final long GRACE_MS = 500;

    /** The time after which a look-up without an answer counts as failed. A later answer is still used. */
    public static final long TIMEOUT_MS = 6000;

    /** How long after its last use a failing name is reported. It exceeds the timeout of a connect. */
    static final long IN_USE_MS = 120_000;

    private final LongSupplier clockNs;
    private final Map<String, Name> names = new LinkedHashMap<>(16, 0.75f, true);
    private NameService service;

    /**
     * What is known about a name.
     *
     * @param addresses the IP addresses of the last good answer, or none
     * @param isPending true if a better answer may arrive soon, so that a caller with time left should retry
     */
    public record Answer(List<String> addresses, boolean isPending) {}

    /** Creates a resolver that owns {@code service}. The clock must be monotonic. */
    public NameResolver(NameService service, LongSupplier clockNs) {
        this.service = service;
        this.clockNs = clockNs;
    }

    /** Replaces the service, which must have no threads yet. Tests call it. */
    public synchronized void use(NameService other) {
        service = other;
    }

    /** Returns the addresses of a host name or an IP address. Never blocks. */
    public Answer resolve(String host) {
        if (host.indexOf(':') < 0) {
            return IpLiterals.isIpv4(host) ? new Answer(List.of(host), false) : resolveName(host);
        }
        Optional<InetAddress> ip = IpLiterals.parse(host.replaceFirst("^\\[(.*)]$", "$1"));
        return new Answer(ip.map(InetAddress::getHostAddress).stream().toList(), false);
    }

    private synchronized Answer resolveName(String host) {
        Name name = names.get(host);
        if (name == null) {
            if (names.size() == MAX_NAMES && !forgetOne()) {
                return new Answer(List.of(), false);
            }
            name = new Name(host);
            names.put(host, name);
        }
        return name.request(nowMs());
    }

    /** Keeps the names that have a look-up, so that their number also bounds the queue of the service. */
    private boolean forgetOne() {
        for (Iterator<Name> each = names.values().iterator(); each.hasNext(); ) {
            if (!each.next().isLookingUp) {
                each.remove();
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the first address of a host, after waiting in real time while the answer is pending. It blocks, so
     * an event loop must use {@link #resolve} instead.
     *
     * @throws UnknownHostException if no address is known after {@code limitMs}
     */
    public String await(String host, long limitMs) throws UnknownHostException, InterruptedIOException {
        long endMs = nowMs() + limitMs;
        Answer answer = resolve(host);
        try {
            for (; answer.isPending() && nowMs() < endMs; answer = resolve(host)) {
                Thread.sleep(POLL_MS);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while resolving " + host);
        }
        if (answer.addresses().isEmpty()) {
            throw new UnknownHostException(host + " does not resolve");
        }
        return answer.addresses().getFirst();
    }

    /** Describes each name that is in use and does not resolve, and looks it up again if that is due. Never blocks. */
    public synchronized List<String> problems() {
        long nowMs = nowMs();
        List<String> problems = new ArrayList<>();
        for (Name name : names.values()) {
            if (name.isFailing(nowMs) && name.isInUse(nowMs)) {
                problems.add(name.describeFailure());
                name.lookUpIfDue(nowMs);
            }
        }
        problems.sort(null);
        return problems;
    }

    private long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(clockNs.getAsLong());
    }

    /** Closes the service. */
    @Override
    public void close() {
        NameService last;
        synchronized (this) {
            last = service;
        }
        last.close(); // without the lock, which its threads need to deliver their answers
    }

    /** The state of one name. Guarded by the resolver. */
    private final class Name implements Consumer<List<String>> {
        private final String host;
        private List<String> addresses = List.of();
        private boolean isLookingUp;
        private boolean hasFailed;

        /** The requests that were answered without an address, up to two. */
        private int refusals;

        private long startedMs;
        private long answeredMs;
        private long requestedMs;

        Name(String host) {
            this.host = host;
        }

        Answer request(long nowMs) {
            requestedMs = nowMs;
            lookUpIfDue(nowMs);
            boolean isPending = isLookingUp
                    && !isFailing(nowMs)
                    && (addresses.isEmpty() || (nowMs - answeredMs > FRESH_MS && nowMs - startedMs < GRACE_MS));
            if (!isPending && addresses.isEmpty()) {
                refusals = Math.min(2, refusals + 1);
            }
            return new Answer(addresses, isPending);
        }

        void lookUpIfDue(long nowMs) {
            boolean isNew = addresses.isEmpty() && !hasFailed;
            if (!isLookingUp && (isNew || nowMs - answeredMs >= REFRESH_MS)) {
                startedMs = nowMs;
                isLookingUp = true;
                try {
                    service.lookUp(host, this);
                } catch (RuntimeException | Error e) {
                    isLookingUp = false;
                    throw e;
                }
            }
        }

        @Override
        public void accept(List<String> answer) {
            synchronized (NameResolver.this) {
                isLookingUp = false;
                hasFailed = answer.isEmpty();
                addresses = hasFailed ? addresses : answer;
                answeredMs = nowMs();
            }
        }

        boolean isFailing(long nowMs) {
            return hasFailed || (isLookingUp && nowMs - startedMs >= TIMEOUT_MS);
        }

        /** Returns false for a name that nobody has retried, such as a mistyped argument. */
        boolean isInUse(long nowMs) {
            return nowMs - requestedMs < IN_USE_MS && (refusals > 1 || !addresses.isEmpty());
        }

        String describeFailure() {
            return "the name " + host + " does not resolve"
                    + (addresses.isEmpty()
                            ? ""
                            : "; its last known address " + addresses.getFirst() + " is still used");
        }
    }
}
