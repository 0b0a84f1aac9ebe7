package io.clusterjar;

import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.disk.Volume;
import io.clusterjar.runtime.disk.MemoryDisk;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/** A file system in memory with a fixed size, which several directories share. Padding reserves no space on it. */
public final class SmallVolume {
    private final long totalBytes;
    private final List<MemoryDisk> directories = new ArrayList<>();
    private long foreignBytes;

    public SmallVolume(long totalBytes) {
        this.totalBytes = totalBytes;
    }

    /** Returns storage in which each node has a directory on the volume for its name. */
    public static Storage storage(Function<String, SmallVolume> volumes) {
        return new Storage((node, _, _) -> volumes.apply(node).newDirectory(node));
    }

    public long totalBytes() {
        return totalBytes;
    }

    public long freeBytes() {
        long usedBytes = foreignBytes;
        for (MemoryDisk directory : directories) {
            for (String name : directory.list()) {
                usedBytes += directory.append(name).lengthBytes();
            }
        }
        return Math.max(0, totalBytes - usedBytes);
    }

    /** Lets another program take all but this much of the free space. */
    public void fill(long leftBytes) {
        foreignBytes += Math.max(0, freeBytes() - leftBytes);
    }

    public void removeForeignFiles() {
        foreignBytes = 0;
    }

    public Disk newDirectory(String name) {
        MemoryDisk directory = new MemoryDisk("/" + name);
        directories.add(directory);
        return limited(Disk.class, directory, (method, args) -> switch (method) {
            case "volume" -> new Volume(freeBytes(), totalBytes);
            case "create", "createPrivate" -> limited(directory.create((String) args[0]));
            case "append" -> limited(directory.append((String) args[0]));
            case "replace" -> require(((byte[]) args[1]).length);
            default -> null;
        });
    }

    private Disk.Appender limited(Disk.Appender file) {
        return limited(Disk.Appender.class, file, (method, args) -> {
            if (method.equals("write") && freeBytes() < (int) args[2]) {
                file.write((byte[]) args[0], (int) args[1], (int) freeBytes());
                return require(1);
            }
            return method.equals("preallocate") ? require((long) args[0] - file.lengthBytes()) : null;
        });
    }

    private Object require(long bytes) {
        if (freeBytes() < bytes) {
            throw Disk.failure("writing: No space left on device");
        }
        return null;
    }

    /** Returns a proxy that calls the target unless {@code before} has a result. */
    private static <T> T limited(Class<T> type, T target, BiFunction<String, Object[], Object> before) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, method, args) -> {
            Object result = before.apply(method.getName(), args);
            try {
                return result != null ? result : method.invoke(target, args);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }));
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(freeBytes() + " of " + totalBytes + " bytes free");
        for (MemoryDisk directory : directories) {
            directory
                    .list()
                    .forEach(name -> text.append("\n  " + directory.path() + "/" + name + " "
                            + directory.append(name).lengthBytes()));
        }
        return text.toString();
    }
}
