package io.clusterjar;

/**
 * The RESP type of a reply. RESP2 clients receive lists instead of maps, sets and pushes, and strings instead of
 * doubles.
 *
 * @since 0.1.0
 */
public enum ReplyKind {
    /** No reply: the request is pending, the connection closed first, or the client disabled replies. */
    NONE,
    /** A simple string, such as {@code OK}. */
    STATUS,
    /** An error. */
    ERROR,
    /** An integer. */
    INTEGER,
    /** A bulk or verbatim string. */
    STRING,
    /** A null, such as the value of a missing key. */
    NULL,
    /** An array. */
    LIST,
    /** A map; RESP3. */
    MAP,
    /** A set; RESP3. */
    SET,
    /** A double; RESP3. */
    DOUBLE,
    /** A boolean; RESP3. */
    BOOLEAN,
    /** A push, such as a Pub/Sub message or a subscription confirmation; RESP3. */
    PUSH;

    static ReplyKind of(byte[] reply) {
        if (reply.length == 0) {
            return NONE;
        }
        boolean isNull = reply.length > 1 && reply[1] == '-';
        return switch (reply[0]) {
            case '+' -> STATUS;
            case '-', '!' -> ERROR;
            case ':', '(' -> INTEGER;
            case '$', '=' -> isNull ? NULL : STRING;
            case '_' -> NULL;
            case '%', '|' -> MAP;
            case '~' -> SET;
            case ',' -> DOUBLE;
            case '#' -> BOOLEAN;
            case '>' -> PUSH;
            default -> isNull ? NULL : LIST;
        };
    }
}
