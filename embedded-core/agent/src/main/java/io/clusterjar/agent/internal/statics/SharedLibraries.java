package io.clusterjar.agent.internal.statics;

import static io.clusterjar.agent.internal.rewrite.Names.startsWithAny;

import java.util.List;

/**
 * The libraries whose static fields all processes of a class loader share. Their state describes classes or leaves the
 * simulation, so it cannot differ between instances, and it is slow or impossible to create again. The entries are
 * prefixes of internal names.
 */
public final class SharedLibraries {

    /** Logging is configured once per loader, and its output does not affect a run. */
    private static final List<String> LOGGING = List.of(
            "org/slf4j/",
            "ch/qos/logback/",
            "org/apache/logging/",
            "org/apache/commons/logging/",
            "org/jboss/logging/",
            "io/netty/util/internal/logging/");

    /** These describe the real machine. Probing it can start a native thread, which a simulation cannot control. */
    private static final List<String> HOST_FACTS = List.of(
            "io/netty/resolver/HostsFileEntriesResolver",
            "io/netty/resolver/dns/DefaultDnsServerAddressStreamProvider",
            "io/netty/resolver/dns/DnsNameResolver",
            "io/netty/resolver/dns/DnsServerAddressStreamProviders",
            "io/netty/util/NetUtil",
            "io/netty/util/internal/PlatformDependent");

    private static final List<String> OTHERS = List.of(
            // Caches of reflection, annotations and generic types.
            "org/springframework/beans/",
            "org/springframework/core/",
            "org/springframework/util/",
            "io/lettuce/core/internal/AbstractInvocationHandler$MethodTranslator",
            "org/redisson/liveobject/core/RedissonObjectBuilder",
            "kotlin/reflect/",
            // Code generators, which remember the classes that they have defined in the loader.
            "org/springframework/asm/",
            "org/springframework/cglib/",
            "org/springframework/objenesis/",
            "org/aspectj/",
            "net/bytebuddy/",
            // Groovy's metaclasses read static fields through method handles.
            "groovy/",
            "org/codehaus/groovy/",
            // The database server passes H2's objects to its clients. jdbc.H2 resets it for each run.
            "org/h2/",
            // Embedded databases that are not simulated. Each instance would otherwise have its own.
            "org/hsqldb/",
            "org/apache/derby/",
            "org/sqlite/",
            // Test libraries, which generate classes or attach to the JVM.
            "org/assertj/",
            "org/mockito/",
            // The classes of clusterjar that link to these libraries.
            "io/clusterjar/agent/internal/spring/",
            "io/clusterjar/assertj/",
            "io/clusterjar/spring/");

    private SharedLibraries() {}

    /** Returns true if the class with this internal name belongs to such a library. */
    public static boolean contains(String className) {
        return isLogging(className) || startsWithAny(className, HOST_FACTS) || startsWithAny(className, OTHERS);
    }

    static boolean isLogging(String className) {
        return startsWithAny(className, LOGGING);
    }
}
