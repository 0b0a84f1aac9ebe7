package io.clusterjar.engine.command.hash;

import static io.clusterjar.engine.util.Bytes.decimal;
import static io.clusterjar.engine.util.Bytes.latin1;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.HashValue;
import io.clusterjar.engine.store.KeyEntry;
import java.util.ArrayList;
import java.util.List;

/** Steps that the commands with a {@code FIELDS} block share. The hash is always at argument 1. */
final class FieldCommands {
    /** The heap that one field TTL takes, without the name. */
    private static final int TTL_BYTES = 200;

    private FieldCommands() {}

    /** Returns an argument for an error text, which ends at its first zero byte. */
    static String quoted(Args args, int argIndex) {
        String text = args.text(argIndex);
        return text.indexOf(0) < 0 ? text : text.substring(0, text.indexOf(0));
    }

    static List<byte[]> arguments(Args args, int fromArg, int toArg) {
        List<byte[]> copies = new ArrayList<>();
        for (int at = fromArg; at < toArg; at++) {
            copies.add(args.copy(at));
        }
        return copies;
    }

    /** Returns the fields of a block without values. */
    static List<byte[]> fields(Args args, FieldRequest request) {
        return arguments(args, request.firstArg, request.firstArg + request.count);
    }

    /** Reserves memory for the TTLs. Redis also changes the encoding now, even if no TTL is set afterwards. */
    static void prepareForTtls(Call call, HashValue hash, FieldRequest request) {
        reserveTtls(call, request);
        if (!ExpiredFields.isValkey(call)) {
            hash.useTtlEncoding();
        }
    }

    static void reserveTtls(Call call, FieldRequest request) {
        if (request.atMs != KeyEntry.NEVER && !request.isPast(call)) {
            call.reserveMemory((long) request.count * TTL_BYTES);
        }
    }

    static void setExpiry(Call call, HashValue hash, byte[] field, long atMs) {
        if (ExpiredFields.isValkey(call)) {
            hash.toTable();
        }
        hash.setExpiry(field, atMs);
    }

    /** Signals and publishes a change of some fields, if there are any. */
    static void changed(Call call, String event, List<byte[]> fields) {
        if (!fields.isEmpty()) {
            call.changed(1, KeyEvent.HASH, event);
            call.dirty(fields.size() - 1L);
            call.notifyFields(call.args().copy(1), event, fields);
        }
    }

    /** Signals and propagates the deletion of fields whose new expiry time has already passed. */
    static void deletedByPastTime(Call call, List<byte[]> fields) {
        boolean valkey = ExpiredFields.isValkey(call);
        changed(call, valkey ? "hexpired" : "hdel", fields);
        propagatePastTime(call, fields);
    }

    static void propagatePastTime(Call call, List<byte[]> fields) {
        call.propagateNothing();
        call.countExpiredFields(fields.size());
        byte[] key = call.args().copy(1);
        if (!ExpiredFields.isValkey(call)) {
            fields.forEach(field -> call.propagateAlso(latin1("HDEL"), key, field));
        } else if (!fields.isEmpty()) {
            call.propagateAlso(command(fields, latin1("HDEL"), key));
        }
    }

    /** Returns {@code head}, then {@code FIELDS} with the count and the fields. */
    static byte[][] withBlock(List<byte[]> fields, byte[]... head) {
        List<byte[]> block = new ArrayList<>(List.of(latin1("FIELDS"), decimal(fields.size())));
        block.addAll(fields);
        return command(block, head);
    }

    /** Returns {@code head} followed by {@code tail}. */
    static byte[][] command(List<byte[]> tail, byte[]... head) {
        List<byte[]> all = new ArrayList<>(List.of(head));
        all.addAll(tail);
        return all.toArray(byte[][]::new);
    }
}
