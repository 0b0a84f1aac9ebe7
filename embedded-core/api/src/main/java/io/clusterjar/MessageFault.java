package io.clusterjar;

/**
 * A fault that holds, drops or duplicates cluster bus messages until it is closed.
 *
 * @since 0.1.0
 */
public sealed interface MessageFault extends Fault permits HeldMessages, DefaultMessageFault {
    /** Returns the number of messages that have matched so far. */
    long matched();
}
