package io.clusterjar.testing.endurance;

import com.sun.management.UnixOperatingSystemMXBean;
import io.clusterjar.testing.Precondition;
import java.io.File;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/**
 * The resources of this JVM at one moment. Descriptors are absent where the system does not count them.
 *
 * @param histogram the classes whose live objects take the most bytes
 */
record Usage(Map<Resource, Long> amounts, String histogram) {
    private static final Pattern ROW = Pattern.compile("(?m)^ *\\d+: +(\\d+) +(\\d+) +(\\S+)");
    /** A collector disguises dead space as these arrays. */
    private static final Pattern FILLER = Pattern.compile("\\[I|.*\\.Filler.*");

    static Usage measure(Path directory, long logLines) throws JMException {
        Map<Resource, Long> amounts = new EnumMap<>(Resource.class);
        // Counted before the collection, which closes forgotten sockets and files.
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix) {
            amounts.put(Resource.DESCRIPTORS, unix.getOpenFileDescriptorCount());
        }
        String histogram = collectAndCount();
        for (Matcher row = ROW.matcher(histogram); row.find(); ) {
            if (!FILLER.matcher(row.group(3)).matches()) {
                amounts.merge(Resource.LIVE_OBJECTS, Long.parseLong(row.group(1)), Long::sum);
                amounts.merge(Resource.LIVE_BYTES, Long.parseLong(row.group(2)), Long::sum);
            }
        }
        for (BufferPoolMXBean pool : ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class)) {
            amounts.merge(Resource.DIRECT_BYTES, pool.getTotalCapacity(), Long::sum);
        }
        amounts.put(Resource.THREADS, (long) ManagementFactory.getThreadMXBean().getThreadCount());
        amounts.put(Resource.FILES, countFiles(directory.toFile()));
        amounts.put(Resource.LOG_LINES, logLines);
        return new Usage(amounts, histogram.lines().limit(20).collect(Collectors.joining("\n")));
    }

    private static String collectAndCount() throws JMException {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        ObjectName commands = new ObjectName("com.sun.management:type=DiagnosticCommand");
        Precondition.require(server.isRegistered(commands), "this JVM has no class histogram");
        String[] signature = {String[].class.getName()};
        return (String) server.invoke(commands, "gcClassHistogram", new Object[] {new String[0]}, signature);
    }

    /** Uses {@link File}, because {@code Files.walk} fails if a file is deleted meanwhile. */
    private static long countFiles(File file) {
        File[] children = file.listFiles();
        return 1
                + (children == null
                        ? 0
                        : Arrays.stream(children).mapToLong(Usage::countFiles).sum());
    }

    /** Returns the growth of each resource that has exceeded its tolerance. */
    Map<Resource, Long> growthSince(Usage before, int attempts) {
        Map<Resource, Long> growth = new EnumMap<>(amounts);
        growth.replaceAll((resource, amount) -> amount - before.amounts.getOrDefault(resource, 0L));
        growth.entrySet().removeIf(each -> each.getValue() <= each.getKey().tolerance(attempts));
        return growth;
    }
}
