package io.clusterjar.edge.internal.outbox;

import io.clusterjar.LocalClient;
import io.clusterjar.RedisErrorException;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The commands on the stream that holds the events of an {@link EventQueue}. */
record QueueStream(LocalClient client) {
    private static final int PAGE_EVENTS = 50;

    List<Event> page(String afterId, String lastId) {
        Object reply = client.executeBytes(EventQueue.words(
                        "XRANGE", EventQueue.EVENTS, "(" + afterId, lastId, "COUNT", Integer.toString(PAGE_EVENTS))
                .toArray(byte[][]::new));
        List<Event> events = new ArrayList<>();
        for (Object entry : (List<?>) Objects.requireNonNull(reply)) {
            List<?> parts = (List<?>) entry;
            List<byte[]> fields =
                    ((List<?>) parts.get(1)).stream().map(byte[].class::cast).toList();
            events.add(new Event(Bytes.text((byte[]) parts.get(0)), fields));
        }
        return events;
    }

    /** Runs {@code beforeCommit} before the request that stores the events. */
    void append(List<List<byte[]>> events, Runnable beforeCommit) {
        if (events.size() == 1) {
            beforeCommit.run();
            send(events.getFirst());
            return;
        }
        client.execute("MULTI");
        try {
            events.forEach(this::send);
        } catch (RedisErrorException e) {
            client.execute("DISCARD");
            throw e;
        }
        beforeCommit.run();
        List<?> ids = (List<?>) Objects.requireNonNull(client.execute("EXEC"));
        if (!ids.stream().allMatch(String.class::isInstance)) {
            throw new IllegalStateException("XADD replied " + ids);
        }
    }

    private void send(List<byte[]> fields) {
        List<byte[]> command = EventQueue.words("XADD", EventQueue.EVENTS, "*");
        command.addAll(fields);
        client.executeBytes(command.toArray(byte[][]::new));
    }

    long length() {
        return (Long) Objects.requireNonNull(client.execute("XLEN", EventQueue.EVENTS));
    }

    List<Event> oldest(String lastId) {
        List<Event> events = new ArrayList<>();
        long bytes = 0;
        List<Event> page = page("0-0", lastId);
        while (true) {
            for (Event event : page) {
                events.add(event);
                bytes += event.lengthBytes();
                if (events.size() == Batch.MAX_EVENTS || bytes >= Batch.MAX_BYTES) {
                    return events;
                }
            }
            if (page.size() < PAGE_EVENTS) {
                return events;
            }
            page = page(page.get(PAGE_EVENTS - 1).id(), lastId);
        }
    }
}
