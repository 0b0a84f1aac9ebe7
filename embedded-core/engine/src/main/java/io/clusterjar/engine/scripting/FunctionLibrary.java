package io.clusterjar.engine.scripting;

import io.clusterjar.engine.store.FunctionLibraries;
import java.util.List;

/** A compiled function library and its source. */
@SuppressWarnings("ArrayRecordComponent") // Never compared or modified.
record FunctionLibrary(String name, byte[] source, List<LibraryFunction> functions)
        implements FunctionLibraries.Library {
    @Override
    public int functionCount() {
        return functions.size();
    }
}
