package io.clusterjar.engine;

import io.clusterjar.protocol.RequestParser;
import io.clusterjar.protocol.SecondWords;
import io.clusterjar.store.Database;

/** Loads the keys of pipelined requests into the CPU cache before the requests run. */
final class KeyPrefetch {
    private final SecondWords secondWords = new SecondWords();

    /** Prefetches the keys of the next requests and returns how many requests can run before the next call. */
    int run(Database database, RequestParser parser) {
        if (!database.isLarge()) {
            return Integer.MAX_VALUE;
        }
        if (!parser.showNext(secondWords)) {
            return 0;
        }
        int count = secondWords.count();
        if (count > 1) {
            database.bringNear(secondWords.buffer(), secondWords.offsets(), secondWords.lengths(), count);
        }
        secondWords.letGo();
        return count > 1 ? count - 1 : Integer.MAX_VALUE; // the first request is already running
    }
}
