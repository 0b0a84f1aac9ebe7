package io.clusterjar.lua;

import java.util.List;

/** A Lua implementation that runs test programs. */
interface LuaRunner {
    /** The output reported for a program that exceeded its limits. */
    String TOO_LONG = "too long";

    /**
     * Runs the programs in isolation and returns each one's output as Latin-1, followed by {@code error: } and the
     * message if it failed. A program receives its output function as the first argument.
     */
    List<String> run(List<String> programs);
}
