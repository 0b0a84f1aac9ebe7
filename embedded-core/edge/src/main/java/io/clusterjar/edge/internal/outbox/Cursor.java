package io.clusterjar.edge.internal.outbox;

/**
 * The progress of one sender in the central stream.
 *
 * @param count the number of its events that were appended
 * @param lastId the local ID of the last one
 * @param checksum the checksum of the last one
 */
record Cursor(long count, String lastId, long checksum) {
    /** The cursor of a sender that has delivered nothing. Its text is empty. */
    static final Cursor START = new Cursor(0, "0-0", 0);

    /** Returns a cursor of which only the count is known. */
    static Cursor at(long count) {
        return new Cursor(count, START.lastId, 0);
    }

    static Cursor parse(String text) {
        if (text.isEmpty()) {
            return START;
        }
        if (!text.matches("\\d{1,18} \\d{1,20}-\\d{1,20} \\d{1,10}")) {
            throw new IllegalArgumentException("cursor=" + text + " was not written by an outbox");
        }
        String[] parts = text.split(" ", 3);
        return new Cursor(Long.parseLong(parts[0]), parts[1], Long.parseLong(parts[2]));
    }

    Cursor after(Event event) {
        return new Cursor(count + 1, event.id(), event.checksum());
    }

    boolean endsWith(Event event) {
        return lastId.equals(event.id()) && checksum == event.checksum();
    }

    String text() {
        return count == 0 ? "" : count + " " + lastId + " " + checksum;
    }
}
