package io.clusterjar.lua.compiler;

import io.clusterjar.lua.value.LuaString;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs the reference compiler, {@code luac5.1}, and parses its bytecode. */
final class Luac {
    private static final int HEADER_BYTES = 12;

    private final ByteBuffer in;

    private Luac(byte[] dump) {
        in = ByteBuffer.wrap(dump).order(ByteOrder.LITTLE_ENDIAN).position(HEADER_BYTES);
    }

    /** Returns the compiled {@link Prototype}, or the error message. */
    static Object compile(Path luac, Path directory, byte[] source) throws IOException, InterruptedException {
        Path file = Files.write(directory.resolve("user_script"), source);
        Path dump = directory.resolve("dump");
        Process process = new ProcessBuilder(
                        luac.toString(),
                        "-o",
                        dump.toString(),
                        file.getFileName().toString())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (!process.waitFor(20, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new IOException("luac does not end");
        }
        if (process.exitValue() != 0) {
            return output.substring(output.indexOf(": ") + 2);
        }
        return new Luac(Files.readAllBytes(dump)).function("");
    }

    private @Nullable LuaString string() {
        int length = Math.toIntExact(in.getLong());
        if (length == 0) {
            return null;
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return LuaString.copyOf(bytes, 0, length - 1);
    }

    private int[] ints() {
        int[] all = new int[in.getInt()];
        for (int i = 0; i < all.length; i++) {
            all[i] = in.getInt();
        }
        return all;
    }

    private Prototype function(String outer) {
        LuaString source = string();
        String chunk = source == null ? outer : source.toString().substring(1);
        int line = in.getInt();
        int lastLine = in.getInt();
        in.get(); // upvalues
        int parameters = in.get() & 0xff;
        int vararg = in.get();
        int registers = in.get() & 0xff;
        int[] code = ints();
        Object[] constants = new Object[in.getInt()];
        for (int i = 0; i < constants.length; i++) {
            constants[i] = switch (in.get()) {
                case 0 -> null;
                case 1 -> in.get() != 0;
                case 3 -> in.getDouble();
                default -> string();
            };
        }
        Prototype[] functions = new Prototype[in.getInt()];
        for (int i = 0; i < functions.length; i++) {
            functions[i] = function(chunk);
        }
        int[] lines = ints();
        List<Prototype.Local> locals = new ArrayList<>();
        for (int i = in.getInt(); i > 0; i--) {
            locals.add(new Prototype.Local(string(), in.getInt(), in.getInt()));
        }
        List<LuaString> upvalues = new ArrayList<>();
        for (int i = in.getInt(); i > 0; i--) {
            upvalues.add(string());
        }
        return new Prototype(
                chunk,
                line,
                lastLine,
                parameters,
                (vararg & 2) != 0,
                (vararg & 4) != 0,
                registers,
                code,
                lines,
                constants,
                functions,
                locals,
                upvalues);
    }
}
