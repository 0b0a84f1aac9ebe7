package io.clusterjar;

/**
 * The implementation that runs the nodes of a deployment. A test that uses only common features runs on every engine,
 * so a result from {@link #EMBEDDED} nodes can be confirmed against real Redis.
 *
 * <p>Unless the builder sets an engine, the system property {@value #PROPERTY} selects {@code embedded},
 * {@code process} or {@code external}. For example, {@code mvn test -Dclusterjar.engine=process} runs a whole suite on
 * real servers. Each property can also be set as an environment variable, such as {@code CLUSTERJAR_ENGINE}: in upper
 * case, with {@code _} for punctuation.
 *
 * <h2>Limits of real servers</h2>
 *
 * An unsupported feature throws {@link EngineLimitException}. With both {@link #PROCESS} and {@link #EXTERNAL},
 * {@code clock().advance(..)} and {@code fastForward()} wait in real time, for at most 5 minutes. Neither supports:
 *
 * <ul>
 *   <li>other clock control, {@code when(..)}, {@code journal()}, {@code clientView(..)}, {@code lostWrites()}, disk
 *       faults and {@code POWER_LOSS};
 *   <li>resharding, adding and removing nodes, changes of version or address, and {@code holdLoading(..)};
 *   <li>sentinels, stable endpoints, {@code tls()}, {@code openBus()}, {@code storage(..)}, {@code directory(..)} and
 *       {@code rename-command}.
 * </ul>
 *
 * <p>Of the two, only {@code PROCESS} supports:
 *
 * <ul>
 *   <li>{@code crash()}, {@code pause()}, {@code stop()}, {@code restart()} and {@code restartWithoutData()}, which use
 *       signals and keep the address;
 *   <li>network faults and {@code messages(..)}, for which {@code MIGRATE} counts as client traffic;
 *   <li>{@code unformed(..)}, {@code initialData(..)} and {@code exportData(..)}.
 * </ul>
 *
 * <p>{@code modules(..)} does not work with {@code PROCESS}. With {@code EXTERNAL}, the servers must have loaded them.
 *
 * @since 0.1.0
 */
public enum NodeEngine {
    /** Embedded nodes in this JVM. This is the default. */
    EMBEDDED,
    /**
     * Child processes of {@code redis-server} (7.0 or later) or {@code valkey-server}. The executable is taken from the
     * system property {@value #BINARY_PROPERTY} or the {@code PATH}. The processes do not outlive this JVM and leave no
     * files.
     *
     * <p>Crashes, pauses, restarts and partitions work as with embedded nodes. The processes use the system clock, so
     * {@link Await#fastForward} and {@link ClusterClock#advance} wait in real time. Clock, request and disk faults,
     * journals, client views and resharding throw {@link EngineLimitException}. This engine requires {@code sh} and the
     * loopback addresses from 127.1.0.2 upwards, which Linux provides by default.
     *
     * <p>It rejects {@code bind}, {@code cluster-port} and announced addresses, and ignores {@code protected-mode}. If
     * your files redefine the default user, it adds the user {@code clusterjar-control}.
     *
     * <p>Network faults act in a relay, which accepts connections even during a cut. A one-way cut therefore passes the
     * other direction of new connections: a master that cannot send still learns that it was replaced.
     *
     * <p>For a server newer than every {@link ServerVersion}, this engine accepts the files that {@code REDIS_8_8} or
     * {@code VALKEY_9_1} accepts, and passes new directives on. {@link #EXTERNAL} accepts only those that
     * {@code REDIS_7_2} accepts.
     *
     * <p>The start takes a few seconds, because a real master waits two seconds before it serves requests.
     */
    PROCESS,
    /**
     * An existing cluster, or an existing master with its replicas. The seed addresses come from
     * {@link DeploymentBuilder#external} or the system property {@value #EXTERNAL_PROPERTY}. There must be at least as
     * many servers as the test requests.
     *
     * <p>{@link ExternalData} controls whether keys and parameters may be changed. Clients connect to the servers
     * directly. In addition to the limits of {@link #PROCESS}, node and network faults throw
     * {@link EngineLimitException}. A server that stops is reported as down until {@link RedisDeployment#healAll} or
     * {@link RedisDeployment#reset} reconnects to it.
     */
    EXTERNAL;

    /** The system property that selects the default engine. */
    public static final String PROPERTY = "clusterjar.engine";

    /** The system property with the path of the executable for {@link #PROCESS}. */
    public static final String BINARY_PROPERTY = "clusterjar.redis-server";

    /**
     * The system property with comma-separated {@code host:port} addresses for {@link #EXTERNAL}. One reachable address
     * is enough.
     */
    public static final String EXTERNAL_PROPERTY = "clusterjar.external";

    /**
     * The system property with the default user's password for {@link #EXTERNAL}. It overrides the builder's password.
     */
    public static final String EXTERNAL_PASSWORD_PROPERTY = "clusterjar.external.password";

    /** The system property with the {@link ExternalData} constant for {@link #EXTERNAL}, case-insensitive. */
    public static final String EXTERNAL_DATA_PROPERTY = "clusterjar.external.data";
}
