package io.clusterjar.net;

/**
 * One side of an ordered, reliable stream of bytes, as TCP gives it. Used on the node's own thread only.
 */
public interface Stream {
    /**
     * Queues bytes for the other side and tries to send them. The bytes are taken before this returns; the array may be
     * reused. Ignored when the stream is closed.
     */
    void write(byte[] bytes, int offset, int length);

    /**
     * {@link #write} for the first {@code length} bytes of an array that is the stream's from now on: what it has to keep
     * need not be copied.
     */
    default void takeOver(byte[] bytes, int length) {
        write(bytes, 0, length);
    }

    /** Lets go what was used to write and is not used now: nothing may be written for long. */
    default void shrink() {}

    /** How many written bytes have not left this side yet. */
    long queuedBytes();

    /** Sends what is queued, then closes. The handler of this side hears no more. */
    void close();

    /**
     * Closes at once, as a process does that closes its socket: what the kernel has taken still arrives, followed by
     * the end of the stream; what is queued on this side is lost. The other side sees a reset only as TCP wants it:
     * where bytes had come from it that nobody read. The handler of this side hears no more.
     */
    void closeNow();

    /**
     * Closes at once: what is queued is lost and the other side sees a reset. The handler of this side hears no more.
     */
    void reset();

    /** Whether bytes may still be written. */
    boolean isOpen();

    /** The address of this side. */
    Address local();

    /** The address of the other side. */
    Address remote();

    /** The name by which the network knows who stands at the other side, such as a client view or another node. */
    String other();

    /**
     * Returns true if the deployment opened this accepted stream for one of its own operations. The mark is passed in
     * memory, so a stream from a socket never has it.
     */
    default boolean isAdministrative() {
        return false;
    }

    /** What the stream carries. */
    StreamPlane plane();

    /**
     * Whether this side takes what the other one sends; it does from the beginning. What it does not take stays with the
     * other side, as TCP has it, once what is under way has come.
     */
    default void receive(boolean wanted) {}

    /**
     * Asks the other side, when it has been silent, whether it is still there; a stream that it does not answer ends
     * with {@link CloseCause#TIMED_OUT}.
     *
     * @param idleMs silence before it is asked; 0: never
     * @param intervalMs time between two questions
     * @param probes questions without an answer after which the stream ends
     */
    default void keepAlive(long idleMs, long intervalMs, int probes) {}

    /**
     * {@link #keepAlive(long, long, int)} as Redis wants it: after {@code seconds} of silence it asks three times, a
     * third of them apart.
     *
     * @param seconds 0: as the machine does by itself, which is after hours
     */
    default void keepAlive(int seconds) {
        if (seconds == 0) {
            keepAlive(7_200_000, 75_000, 9);
        } else {
            keepAlive(seconds * 1000L, Math.max(1, seconds / 3) * 1000L, 3);
        }
    }

    /**
     * The address under which the other side reaches {@code node}: a client that stands behind a view of its own is
     * told the view's ports. The identity for all others.
     */
    default Address translate(Address node) {
        return node;
    }

    /** The way back of {@link #translate}: the node's own address, where the other side says {@code told}. */
    default Address meant(Address told) {
        return told;
    }
}
