package io.clusterjar.agent.internal.statics;

import static org.objectweb.asm.Opcodes.ACC_ENUM;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;

import io.clusterjar.agent.internal.rewrite.ClassInfo;
import io.clusterjar.agent.internal.rewrite.Hierarchy;
import io.clusterjar.agent.internal.rewrite.Origin;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which static fields have one value per process. It reads class files and never loads a class. All names are
 * internal names, such as {@code java/lang/String}. Not thread-safe.
 */
final class StaticsSelection {

    /** Library classes whose static state owns threads, reaches the wire or orders events. */
    private static final Set<String> LIBRARY_CLASSES = Set.of(
            // Threads and executors.
            "io/netty/util/concurrent/GlobalEventExecutor",
            "io/netty/util/ThreadDeathWatcher",
            "reactor/core/scheduler/Schedulers",
            "reactor/core/scheduler/SchedulerState$DisposeAwaiterRunnable",
            "io/reactivex/rxjava3/schedulers/Schedulers",
            "io/reactivex/rxjava3/schedulers/Schedulers$ComputationHolder",
            "io/reactivex/rxjava3/schedulers/Schedulers$IoHolder",
            "io/reactivex/rxjava3/schedulers/Schedulers$SingleHolder",
            "org/apache/commons/pool2/impl/EvictionTimer",
            "org/apache/commons/pool2/PoolUtils$TimerHolder",
            "io/lettuce/core/failover/health/HealthCheckImpl",
            "redis/clients/jedis/mcf/HealthCheckImpl",
            // Counters in IDs, hashes, thread names and messages.
            "io/netty/channel/DefaultChannelId",
            "io/netty/channel/group/DefaultChannelGroup",
            "io/netty/util/concurrent/DefaultThreadFactory",
            "io/netty/util/HashedWheelTimer",
            "io/lettuce/core/protocol/CommandHandler",
            "io/lettuce/core/protocol/DefaultEndpoint",
            "io/lettuce/core/failover/RedisDatabaseImpl",
            "io/lettuce/core/HashImport",
            "redis/clients/jedis/HashImport",
            "redis/clients/jedis/mcf/MultiDbConnectionProvider",
            "reactor/core/scheduler/BoundedElasticScheduler",
            "reactor/core/scheduler/ParallelScheduler",
            "reactor/core/scheduler/SingleScheduler",
            // What a client has learned about the servers.
            "org/redisson/connection/ServiceManager",
            "org/redisson/command/CommandAsyncService",
            // Hooks and registries that refer to the objects of one application.
            "io/netty/resolver/DefaultAddressResolverGroup",
            "io/lettuce/core/resource/AddressResolverGroupProvider",
            "io/lettuce/core/resource/DefaultClientResources",
            "reactor/core/publisher/Hooks",
            "io/micrometer/core/instrument/Metrics",
            "org/springframework/boot/SpringApplication");

    private final Hierarchy hierarchy;
    private final Map<String, Optional<ClassOutline>> outlines = new HashMap<>();

    StaticsSelection(Hierarchy hierarchy) {
        this.hierarchy = hierarchy;
    }

    /** Returns the outline of a class that each process initializes, or null if the class is initialized once. */
    @Nullable
    ClassOutline perProcess(String name) {
        return outlines.computeIfAbsent(name, this::select).orElse(null);
    }

    /** Returns the class that declares a field, as the JVM resolves it, if the field has a value per process. */
    @Nullable
    String declarerOfPerProcessField(String owner, String field) {
        ClassInfo declarer = hierarchy.declarerOfField(owner, field);
        ClassOutline outline = declarer == null ? null : perProcess(declarer.name());
        return outline != null && outline.perProcessFields().containsKey(field) ? outline.name() : null;
    }

    /** Returns the type itself or, if the accessor may not name it, its nearest superclass that it may name. */
    String accessibleType(String accessor, String type) {
        ClassInfo info = packageOf(type).equals(packageOf(accessor)) ? null : hierarchy.find(type);
        String parent = info == null || (info.access() & ACC_PUBLIC) != 0 ? null : info.superName();
        return parent == null ? type : accessibleType(accessor, parent);
    }

    /** Returns the nearest superclass that each process initializes. */
    @Nullable
    String perProcessSuperclass(String name) {
        ClassInfo info = hierarchy.find(name);
        String parent = info == null ? null : info.superName();
        return parent == null || perProcess(parent) != null ? parent : perProcessSuperclass(parent);
    }

    private Optional<ClassOutline> select(String name) {
        ClassInfo info = hierarchy.find(name);
        if (info == null || !(info.origin() == Origin.APPLICATION || LIBRARY_CLASSES.contains(name))) {
            return Optional.empty();
        }
        return Optional.ofNullable(hierarchy.read(name))
                .map(file -> ClassOutline.read(file.bytes()))
                .filter(outline -> outline.hasPerProcessState() && !isNestedInEnum(name));
    }

    /** The constructor of an enum, which runs once, often registers each constant in a nested class. */
    private boolean isNestedInEnum(String name) {
        int end = name.lastIndexOf('$');
        ClassInfo outer = end > 0 ? hierarchy.find(name.substring(0, end)) : null;
        return outer != null && (outer.access() & ACC_ENUM) != 0;
    }

    private static String packageOf(String name) {
        return name.substring(0, name.lastIndexOf('/') + 1);
    }
}
