package io.clusterjar.lua.value;

import org.jspecify.annotations.Nullable;

/**
 * An error that a script can catch. Its value can be any Lua value, and is usually a message with a position prefix.
 */
public final class LuaError extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private static final LuaString NO_MEMORY = LuaString.of("not enough memory");

    /**
     * The location of an error.
     *
     * @param source the chunk name that was passed to the compiler
     */
    public record SourcePosition(LuaString source, int line) {}

    /** The location of a Java function that another Java function called. */
    public static final SourcePosition IN_JAVA = new SourcePosition(LuaString.of("=[C]"), -1);

    private final transient @Nullable Object value;
    private transient @Nullable SourcePosition position;
    private final boolean handled;

    public LuaError(@Nullable Object value) {
        this(value, false);
    }

    private LuaError(@Nullable Object value, boolean handled) {
        super(null, null, false, false);
        this.value = value;
        this.handled = handled;
    }

    /** Creates an error that bypasses {@code xpcall} message handlers, for example because it is a handler's result. */
    public static LuaError handled(@Nullable Object value) {
        return new LuaError(value, true);
    }

    public static LuaError noMemory() {
        return handled(NO_MEMORY);
    }

    /** Creates an error from a message with one char per byte. No position is added. */
    public LuaError(String text) {
        this(LuaString.of(text));
    }

    /** Returns true if the error bypasses {@code xpcall} message handlers. */
    public boolean isHandled() {
        return handled;
    }

    public @Nullable Object value() {
        return value;
    }

    /** Returns where the error was raised or rethrown, or null if the VM has not recorded that yet. */
    public @Nullable SourcePosition position() {
        return position;
    }

    /** Records the location. Only the first call has an effect. */
    public void initPosition(SourcePosition location) {
        if (position == null) {
            position = location;
        }
    }

    @Override
    public String getMessage() {
        return value instanceof LuaString || value instanceof Double
                ? String.valueOf(value)
                : "(error object is not a string)";
    }
}
