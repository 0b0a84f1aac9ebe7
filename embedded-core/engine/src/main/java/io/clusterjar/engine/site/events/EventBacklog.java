package io.clusterjar.engine.site.events;

import io.clusterjar.engine.site.request.SiteRequest;
import java.util.List;

/**
 * The reply to {@link SiteRequest#EVENTS}.
 *
 * @param events the number of events on a master
 * @param keys some of the lists that hold them, or none on a former master that cannot deliver them
 */
public record EventBacklog(long events, List<String> keys) {
    /** Parses the result of {@link #toString}, or throws an {@link IllegalArgumentException}. */
    public static EventBacklog parse(String text) {
        List<String> words = List.of(text.strip().split(" ", -1));
        return new EventBacklog(Long.parseLong(words.get(0)), words.subList(1, words.size()));
    }

    @Override
    public String toString() {
        return events + " " + String.join(" ", keys);
    }
}
