package io.clusterjar.fuzz;

import io.clusterjar.base.Bytes;
import io.clusterjar.testing.RespText;

/**
 * One request of an episode.
 *
 * @param client the sender. Replies to client 0 are read immediately. Other clients may block, and their replies are
 *     compared at a drain step.
 * @param words the request, or empty for a drain step
 */
record Step(int client, byte[][] words, Comparison check) {
    private static final byte[][] NONE = {};

    static Step of(String line) {
        return new Step(0, RespText.words(line), Comparison.EXACT);
    }

    static Step of(int client, String line) {
        return new Step(client, RespText.words(line), Comparison.EXACT);
    }

    /** Returns a step that unblocks {@code client} and collects its replies. */
    static Step gather(int client) {
        return new Step(client, NONE, Comparison.EXACT);
    }

    boolean mayWait() {
        String command = isGathering() ? "" : Bytes.text(words[0]);
        return command.startsWith("BL")
                || command.startsWith("BR")
                || command.startsWith("BZ")
                || command.startsWith("XREAD");
    }

    boolean isGathering() {
        return words.length == 0;
    }

    @Override
    public String toString() {
        String line = isGathering() ? "# what it got" : RespText.line(words);
        return client == 0 ? line : "client " + client + ": " + line;
    }
}
