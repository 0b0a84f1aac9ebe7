package io.clusterjar.engine.command;

import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Numbers;
import java.util.Collection;

/**
 * Writes the reply to a command. Each method returns the {@link CallOutcome} for the handler to return; a multi-part
 * reply returns that of its last part.
 */
public final class Reply {
    private RespWriter out;

    public Reply(RespWriter out) {
        this.out = out;
    }

    /** Switches to the writer of another connection. */
    public void setWriter(RespWriter out) {
        if (this.out != out) {
            this.out = out;
        }
    }

    public RespWriter out() {
        return out;
    }

    public CallOutcome ok() {
        return status("OK");
    }

    public CallOutcome status(String text) {
        out.status(text);
        return CallOutcome.REPLIED;
    }

    /** Writes an error. The text starts with the error code. */
    public CallOutcome error(String text) {
        out.error(text);
        return CallOutcome.REPLIED;
    }

    public CallOutcome integer(long value) {
        out.integer(value);
        return CallOutcome.REPLIED;
    }

    /** Writes 1 or 0, in both RESP2 and RESP3. */
    public CallOutcome integer(boolean value) {
        return integer(value ? 1 : 0);
    }

    public CallOutcome bulk(byte[] bytes) {
        out.bulk(bytes);
        return CallOutcome.REPLIED;
    }

    public CallOutcome bulk(byte[] bytes, int offset, int length) {
        out.bulk(bytes, offset, length);
        return CallOutcome.REPLIED;
    }

    /** Writes a string value chunk by chunk. */
    public CallOutcome bulk(StringValue string) {
        return bulk(string, 0, string.lengthBytes());
    }

    public CallOutcome bulk(StringValue string, int from, int length) {
        if (out.beginBulk(length)) {
            string.forEachPart(from, from + length, (buffer, offset, count) -> {
                out.bulkChunk(buffer, offset, count);
                return true;
            });
            out.endBulk();
        }
        return CallOutcome.REPLIED;
    }

    /** Writes a Latin-1 bulk string. */
    public CallOutcome bulk(String text) {
        out.bulk(text);
        return CallOutcome.REPLIED;
    }

    public CallOutcome bulkInteger(long value) {
        out.bulkInteger(value);
        return CallOutcome.REPLIED;
    }

    public CallOutcome nullBulk() {
        out.nullBulk();
        return CallOutcome.REPLIED;
    }

    public CallOutcome nullArray() {
        out.nullArray();
        return CallOutcome.REPLIED;
    }

    /** Writes an array header. The caller writes the elements, as for maps and sets. */
    public CallOutcome array(long count) {
        out.array(count);
        return CallOutcome.REPLIED;
    }

    public CallOutcome map(long pairs) {
        out.map(pairs);
        return CallOutcome.REPLIED;
    }

    public CallOutcome set(long count) {
        out.set(count);
        return CallOutcome.REPLIED;
    }

    /** Writes a map entry. */
    public void field(String name, long value) {
        out.bulk(name);
        out.integer(value);
    }

    /** Writes a map entry with a Latin-1 value. */
    public void field(String name, String value) {
        out.bulk(name);
        out.bulk(value);
    }

    /** Writes a map entry with a binary value. */
    public void field(String name, byte[] value) {
        out.bulk(name);
        out.bulk(value);
    }

    /** Writes an array of bulk strings. */
    public CallOutcome bulks(Collection<byte[]> values) {
        out.array(values.size());
        for (byte[] value : values) {
            out.bulk(value);
        }
        return CallOutcome.REPLIED;
    }

    /** Writes an array of Latin-1 bulk strings. */
    public CallOutcome texts(Collection<String> values) {
        out.array(values.size());
        for (String value : values) {
            out.bulk(value);
        }
        return CallOutcome.REPLIED;
    }

    /** Writes a double in the shortest form that round-trips. */
    public CallOutcome dbl(double value) {
        out.dbl(Numbers.formatDouble(value));
        return CallOutcome.REPLIED;
    }

    /** Writes Latin-1 text, as a verbatim string in RESP3. */
    public CallOutcome verbatim(String text) {
        out.verbatim("txt", Bytes.latin1(text));
        return CallOutcome.REPLIED;
    }

    /** Marks a multi-part reply as complete. */
    public CallOutcome done() {
        return CallOutcome.REPLIED;
    }
}
