/**
 * Lua scripts and functions: {@code EVAL}, {@code SCRIPT}, {@code FCALL}, {@code FUNCTION} and the debugger.
 * {@link ScriptingService} is the entry point, {@link ScriptRunner} executes scripts, {@link RedisLibrary} is their
 * {@code redis} table and {@link ScriptRules} restricts their commands. Must not depend on the Lua compiler's internals
 * or on command handlers.
 */
@NullMarked
package io.clusterjar.engine.scripting;

import org.jspecify.annotations.NullMarked;
