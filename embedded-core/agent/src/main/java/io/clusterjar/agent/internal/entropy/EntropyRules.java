package io.clusterjar.agent.internal.entropy;

import io.clusterjar.agent.internal.rewrite.Rules;
import java.util.List;
import java.util.Random;

/** The rules for random numbers, identity hashes, the machine's figures and results that depend on the processor. */
public final class EntropyRules {

    /** The JDK classes that hash the application's objects. */
    private static final String[] HASHING_JDK_CLASSES = {
        "java/lang/Enum",
        "java/lang/Thread",
        "java/util/AbstractList",
        "java/util/AbstractMap",
        "java/util/AbstractSet",
        "java/util/ArrayList",
        "java/util/Arrays",
        "java/util/HashMap",
        "java/util/Hashtable",
        "java/util/IdentityHashMap",
        "java/util/ImmutableCollections",
        "java/util/KeyValueHolder",
        "java/util/Objects",
        "java/util/WeakHashMap",
        "java/util/concurrent/ConcurrentHashMap"
    };

    private EntropyRules() {}

    /** Adds the rules. Their visitor must follow the one that splits synchronized methods. */
    public static void register(Rules rules) {
        ObjectHeaders.verify();
        linkHooks();
        EntropyVisitor.Hooks hooks = EntropyVisitor.Hooks.register(rules);
        Rules.VisitorFactory visitor = (next, context) -> new EntropyVisitor(next, context, hooks);
        rules.visitApplication(visitor);
        rules.visitJdk(visitor, HASHING_JDK_CLASSES);
        rules.onEntry("java/lang/Object.toString()Ljava/lang/String;", OrderHooks.class, "beforeHash");
        RecordHooks.register(rules);
        registerTableSizes(rules);
        registerGenerators(rules);
        registerHost(rules);
        registerMath(rules);
    }

    /** Loads what the hooks need, because the class loader will call them once the JDK is patched. */
    private static void linkHooks() {
        OrderHooks.beforeHash(new Object());
        OrderHooks.beforeHash(EntropyRules.class);
        OrderHooks.beforeShare(new Random(), 0);
    }

    private static void registerTableSizes(Rules rules) {
        Class<?> hooks = TableSizeHooks.class;
        rules.onEntry("java/util/HashMap.putMapEntries(Ljava/util/Map;Z)V", hooks, "beforePutAll");
        rules.redirect("java/util/HashSet.addAll(Ljava/util/Collection;)Z", hooks, "addAll")
                .onlyInJdk("java/util/HashSet");
        rules.skipIf("java/util/concurrent/ConcurrentHashMap.putAll(Ljava/util/Map;)V", hooks, "putAll");
    }

    private static void registerGenerators(Rules rules) {
        Class<?> hooks = RandomHooks.class;
        rules.onReturn("java/util/Random.<init>()V", hooks, "markUnseeded");
        rules.onEntry("java/util/Random.setSeed(J)V", hooks, "markSeeded");
        rules.onEntry("java/util/Random.nextGaussian()D", hooks, "beforeGaussian");
        rules.replaceIf("java/util/Random.next(I)I", hooks, "usesProcessStream", "nextBits");
        rules.replaceIf("java/util/concurrent/ThreadLocalRandom.nextSeed()J", hooks, "isSimulated", "nextLong");
        rules.redirect("java/util/concurrent/atomic/AtomicLong.getAndAdd(J)J", hooks, "nextDefaultSeed")
                .onlyInJdk("java/util/SplittableRandom", "jdk/internal/random/*");
        rules.skipIf("java/security/SecureRandom.nextBytes([B)V", hooks, "fillSecurely");
        rules.skipIf(
                "java/security/SecureRandom.nextBytes([BLjava/security/SecureRandomParameters;)V",
                hooks,
                "fillSecurely");
        rules.replaceIf("java/security/SecureRandom.generateSeed(I)[B", hooks, "isSimulated", "generateSeed");
        // The generators behind these methods may be older than the patch.
        rules.redirect("java/lang/Math.random()D", hooks, "mathRandom");
        rules.redirect("java/lang/StrictMath.random()D", hooks, "mathRandom");
        rules.redirect("java/util/Collections.shuffle(Ljava/util/List;)V", hooks, "shuffle");
    }

    private static void registerHost(Rules rules) {
        Class<?> hooks = HostHooks.class;
        rules.redirect("java/lang/ProcessHandle.pid()J", hooks, "pid");
        rules.redirect("java/lang/management/RuntimeMXBean.getPid()J", hooks, "pid");
        rules.redirect("java/lang/management/RuntimeMXBean.getName()Ljava/lang/String;", hooks, "runtimeName");
        for (String name : List.of("getTotalSpace", "getFreeSpace", "getUsableSpace")) {
            rules.redirect("java/io/File." + name + "()J", hooks, name);
        }
        for (String name : List.of("TotalSpace", "UsableSpace", "UnallocatedSpace")) {
            rules.redirect("java/nio/file/FileStore.get" + name + "()J", hooks, "store" + name);
        }
        for (String name : List.of("maxMemory", "totalMemory", "freeMemory")) {
            rules.redirect("java/lang/Runtime." + name + "()J", hooks, name);
        }
        ManagementHooks.register(rules);
    }

    /** The last bit of these functions depends on the processor and the JVM. It can decide a retry's delay. */
    private static void registerMath(Rules rules) {
        for (String name : List.of(
                "exp", "expm1", "log", "log10", "log1p", "cbrt", "sin", "cos", "tan", "asin", "acos", "atan", "sinh",
                "cosh", "tanh")) {
            rules.redirect("java/lang/Math." + name + "(D)D", StrictMath.class, name);
        }
        for (String name : List.of("pow", "atan2", "hypot")) {
            rules.redirect("java/lang/Math." + name + "(DD)D", StrictMath.class, name);
        }
    }
}
