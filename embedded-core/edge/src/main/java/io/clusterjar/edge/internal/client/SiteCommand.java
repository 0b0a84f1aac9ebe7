package io.clusterjar.edge.internal.client;

import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.client.Reply;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The kinds of command without a key that concern every shard of a site, and how their replies combine. */
enum SiteCommand {
    CONCATENATED,
    SUMMED,
    /** {@code SCRIPT EXISTS}. */
    TRUE_EVERYWHERE,
    /** {@code RANDOMKEY}. */
    ANY,
    /** Can be repeated without harm. */
    LOAD,
    WRITE,
    /** A write of Search, which the node that receives it sends to the other masters. */
    FORWARDED_WRITE,
    SCAN,
    /** The request for the number of undelivered events. */
    EVENTS;

    /** Returns null for a command that one node answers. */
    static @Nullable SiteCommand of(byte[][] command, boolean mayWrite) {
        String name = upper(command[0]);
        String subcommand = command.length > 1 && command[1].length < 16 ? upper(command[1]) : "";
        return switch (name) {
            case "KEYS" -> CONCATENATED;
            case "DBSIZE" -> SUMMED;
            case "RANDOMKEY" -> ANY;
            case "FLUSHALL", "FLUSHDB" -> WRITE;
            case "SCAN" -> command.length > 1 && Bytes.text(command[1]).matches("\\d{1,19}") ? SCAN : null;
            case "FUNCTION" -> mayWrite ? WRITE : null;
            case "SCRIPT" ->
                switch (subcommand) {
                    case "LOAD", "FLUSH" -> LOAD;
                    case "EXISTS" -> TRUE_EVERYWHERE;
                    default -> null;
                };
            case "REPLCONF" ->
                Arrays.stream(command).map(Bytes::text).toList().equals(SiteRequest.EVENTS.command()) ? EVENTS : null;
            default -> mayWrite && name.startsWith("FT.") ? FORWARDED_WRITE : null;
        };
    }

    private static String upper(byte[] word) {
        return Bytes.text(word).toUpperCase(Locale.ROOT);
    }

    boolean isRepeatable() {
        return this != WRITE && this != FORWARDED_WRITE;
    }

    /** Returns the first error, or else the reply that one server with all the data would give. */
    RespValue combine(List<Reply> replies) {
        Reply first = replies.stream().filter(Reply::isError).findFirst().orElse(replies.getFirst());
        if (first.isError()) {
            return first.value();
        }
        return switch (this) {
            case CONCATENATED ->
                new RespValue.Array(replies.stream()
                        .flatMap(reply -> reply.elements().stream())
                        .map(Reply::value)
                        .toList());
            case SUMMED ->
                new RespValue.Int(replies.stream()
                        .mapToLong(reply -> Long.parseLong(reply.text()))
                        .sum());
            case TRUE_EVERYWHERE ->
                new RespValue.Array(IntStream.range(0, first.elements().size())
                        .mapToObj(i -> replies.stream()
                                .allMatch(reply -> reply.at(i).text().equals("1")))
                        .<RespValue>map(exists -> new RespValue.Int(exists ? 1 : 0))
                        .toList());
            case ANY -> {
                List<Reply> keys = replies.stream()
                        .filter(reply -> reply.type() == Reply.Type.BULK)
                        .toList();
                yield keys.isEmpty()
                        ? first.value()
                        : keys.get(ThreadLocalRandom.current().nextInt(keys.size()))
                                .value();
            }
            case EVENTS ->
                new RespValue.Array(replies.stream().map(Reply::value).toList());
            case LOAD, WRITE, FORWARDED_WRITE, SCAN -> first.value();
        };
    }
}
