package io.clusterjar.engine.proxy;

import io.clusterjar.engine.port.net.CloseCause;

/** The reason why a server connection closed, with Linux's error text. */
public enum DisconnectReason {
    /** The server closed the connection cleanly. */
    CLOSED("unknown"),
    RESET("Connection reset by peer"),
    REFUSED("Connection refused"),
    TIMED_OUT("Connection timed out"),
    /** The server sent an invalid or unexpected reply. */
    PROTOCOL_ERROR("Invalid argument");

    private final String text;

    DisconnectReason(String text) {
        this.text = text;
    }

    /** Returns the {@code strerror} text. */
    public String text() {
        return text;
    }

    static DisconnectReason of(CloseCause cause) {
        return switch (cause) {
            case END_OF_STREAM -> CLOSED;
            case RESET -> RESET;
            case REFUSED -> REFUSED;
            case TIMED_OUT -> TIMED_OUT;
        };
    }
}
