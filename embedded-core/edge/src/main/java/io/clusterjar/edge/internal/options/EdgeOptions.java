package io.clusterjar.edge.internal.options;

import static io.clusterjar.edge.internal.options.EdgeOption.Kind.ADDRESS;
import static io.clusterjar.edge.internal.options.EdgeOption.Kind.FLAG;
import static io.clusterjar.edge.internal.options.EdgeOption.Kind.NUMBER;
import static io.clusterjar.edge.internal.options.EdgeOption.Kind.PARAMETERS;
import static io.clusterjar.edge.internal.options.EdgeOption.Kind.PATH;
import static io.clusterjar.edge.internal.options.EdgeOption.Kind.PATHS;
import static io.clusterjar.edge.internal.options.EdgeOption.Kind.SECRET;
import static io.clusterjar.edge.internal.options.EdgeOption.Kind.TEXT;
import static io.clusterjar.edge.internal.options.EdgeOption.Kind.WORDS;
import static io.clusterjar.frameworks.OptionType.DURATION;
import static io.clusterjar.frameworks.OptionType.INT;
import static io.clusterjar.frameworks.OptionType.LONG;
import static io.clusterjar.frameworks.OptionType.MODULES;
import static io.clusterjar.frameworks.OptionType.VERSION;
import static java.util.Objects.requireNonNull;

import io.clusterjar.RedisModule;
import io.clusterjar.edge.EdgeRedisBuilder;
import io.clusterjar.edge.Upstream;
import io.clusterjar.edge.internal.machine.TlsFiles;
import io.clusterjar.edge.internal.options.EdgeDescription.Value;
import io.clusterjar.edge.internal.options.EdgeOption.Kind;
import io.clusterjar.edge.internal.outbox.OutboxOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * The table of edge options. The builder has the defaults and checks the ranges. A new row is at once a property and a
 * flag. Tests fail until each builder method has a row, and each row is in the manual and in Spring's metadata.
 */
public final class EdgeOptions {
    /** The name of the only required option. */
    public static final String DIRECTORY = "directory";

    /** All options, in the order in which they apply. */
    public static final List<EdgeOption> ALL = new EdgeOptions().table();

    /** How a command reaches a running cluster. These options configure no machine, so they are not properties. */
    public static final List<EdgeOption> MEMBER = new EdgeOptions().memberTable();

    private final List<EdgeOption> rows = new ArrayList<>();

    private EdgeOptions() {}

    private List<EdgeOption> table() {
        addMachine();
        addStorage();
        addUpstream("replica-of", "replicaOf", "Server to replicate.", (b, v) -> b.replicaOf(upstream(v)));
        addOutbox();
        addCluster();
        return List.copyOf(rows);
    }

    private List<EdgeOption> memberTable() {
        rows.add(new EdgeOption("member", ADDRESS, null, "at", "A running machine. Required.", null));
        addLogin("member");
        addPart("member", "member-tls-directory", PATH, "tls", "Directory with the files of `edge certificates`.");
        return List.copyOf(rows);
    }

    private void addMachine() {
        rows.add(new EdgeOption(DIRECTORY, PATH, null, "builder", "Data directory. Required.", null));
        add("name", TEXT, "name", "Name in logs and meters.", (b, v) -> b.name(v.text()));
        add("bind", WORDS, "bind", "Addresses to listen on.", (b, v) -> b.bind(v.words()));
        add("port", NUMBER, "port", "Port for clients.", (b, v) -> b.port(v.as(INT)));
        add("http", ADDRESS, "http", "Address for health probes and /metrics.", EdgeOptions::setHttp);
        add("version", TEXT, "version", "Server to emulate, such as valkey-9.1.", (b, v) -> b.version(v.as(VERSION)));
        add(
                "modules",
                WORDS,
                "modules",
                "Modules to load: json, search, bloom, timeseries, vectorset or all.",
                EdgeOptions::setModules);
        add(
                "config",
                PARAMETERS,
                "config",
                "Redis parameters.",
                (b, v) -> v.parameters().forEach(b::config));
        add(
                "config-file",
                PATHS,
                "configFile",
                "Files in the format of redis.conf.",
                (b, v) -> v.files().forEach(b::configFile));
        add("password", SECRET, "password", "Password of the default user.", (b, v) -> b.password(v.text()));
        add(
                "password-file",
                PATH,
                "password",
                "File that contains that password.",
                (b, v) -> b.password(v.secretInFile()));
        add("acl-file", PATH, "aclFile", "ACL file.", (b, v) -> b.aclFile(v.file()));
        add(
                "tls-directory",
                PATH,
                "tls",
                "Directory with the files of `edge certificates`. Every connection then needs a certificate.",
                (b, v) -> b.tls(v.without("tls-cert").file()));
        add(
                "tls-cert",
                PATH,
                "tls",
                "PEM certificate. Only TLS connections are then accepted.",
                (b, v) -> b.tls(
                        v.file(), v.with("tls-key").file(), v.with("tls-ca").file()));
        addPart("tls-cert", "tls-key", PATH, "tls", "Private key of that certificate.");
        addPart("tls-cert", "tls-ca", PATH, "tls", "PEM certificate of the CA.");
    }

    private static void setHttp(EdgeRedisBuilder builder, Value value) {
        Upstream address = value.server();
        builder.http(address.host(), address.port());
    }

    private static void setModules(EdgeRedisBuilder builder, Value names) {
        List<RedisModule> modules = MODULES.convert(names.label(), names.words());
        if (modules != null) {
            modules.forEach(builder::modules);
        }
    }

    private void addStorage() {
        add(
                "chronicle-entries",
                NUMBER,
                "chronicle",
                "Expected number of keys. Selects Chronicle storage.",
                (b, v) -> b.chronicle(
                        v.as(LONG), v.with("chronicle-average-bytes").as(INT)));
        addPart("chronicle-entries", "chronicle-average-bytes", NUMBER, "chronicle", "Expected size of a value.");
        add(
                "restore-from",
                PATH,
                "restoreFrom",
                "RDB file to restore once, into an empty directory.",
                (b, v) -> b.restoreFrom(v.path()));
        add(
                "restore-replacing",
                PATH,
                "restoreReplacing",
                "RDB file to restore once. Existing data is moved aside.",
                (b, v) -> b.restoreReplacing(v.without("restore-from").path()));
        add(
                "backup-directory",
                PATH,
                "backups",
                "Directory for scheduled backups.",
                (b, v) -> b.backups(
                        v.path(),
                        v.with("backup-interval").as(DURATION),
                        v.with("backup-keep").as(INT)));
        addPart("backup-directory", "backup-interval", TEXT, "backups", "Time between two backups, such as 6h.");
        addPart("backup-directory", "backup-keep", NUMBER, "backups", "Number of backups to keep.");
    }

    private void addOutbox() {
        addUpstream(
                "outbox",
                "outbox",
                "Server that receives the events of the outbox.",
                (b, v) -> b.outbox(upstream(v), v.with("outbox-stream").text()));
        addPart("outbox", "outbox-stream", TEXT, "outbox", "Stream on that server.");
        addWithin(
                "outbox",
                "outbox-max-events",
                NUMBER,
                "outboxLimit",
                "Limit of undelivered events.",
                EdgeOptions::setOutboxLimit);
        addWithin(
                "outbox",
                "outbox-max-bytes",
                NUMBER,
                "outboxLimit",
                "Limit of their total size.",
                EdgeOptions::setOutboxLimit);
        addWithin(
                "outbox",
                "outbox-wait-for-replicas",
                NUMBER,
                "outboxWaitForReplicas",
                "Keep events until this many central replicas have them.",
                (b, v) -> b.outboxWaitForReplicas(v.as(INT)));
        addWithin(
                "outbox",
                "outbox-wait-for-fsync",
                FLAG,
                "outboxWaitForFsync",
                "Keep events until the central server has fsynced them.",
                (b, v) -> b.outboxWaitForFsync(!v.isOff()));
    }

    private static void setOutboxLimit(EdgeRedisBuilder builder, Value either) {
        Value events = either.find("outbox-max-events");
        Value bytes = either.find("outbox-max-bytes");
        builder.outboxLimit(
                events == null ? OutboxOptions.DEFAULT_MAX_EVENTS : events.positive(),
                bytes == null ? OutboxOptions.DEFAULT_MAX_BYTES : bytes.positive());
    }

    private void addCluster() {
        add("peers", WORDS, "peers", "All machines of the cluster, each as HOST:PORT.", EdgeOptions::setPeers);
        addPart(
                "peers",
                "machines",
                NUMBER,
                "peers",
                "Number of machines, if the only peer is a DNS name for all of them.");
        addWithin(
                "peers",
                "replicas",
                NUMBER,
                "replicas",
                "Replicas of each master. Default: the directory's number, or 2 for a new site of three or more machines.",
                (b, v) -> b.replicas(v.as(INT)));
        addWithin(
                "peers",
                "min-replicas-to-write",
                NUMBER,
                "minReplicasToWrite",
                "Reject writes while fewer replicas are connected.",
                (b, v) -> b.minReplicasToWrite(v.as(INT)));
        add(
                "confirm-replies",
                FLAG,
                "confirmReplies",
                "Reply only after a majority of the copies has fsynced. This is the default. With"
                        + " --confirm-replies=false, a power cut or a failover can lose acknowledged writes.",
                (b, v) -> b.confirmReplies(!v.isOff()));
    }

    private static void setPeers(EdgeRedisBuilder builder, Value peers) {
        Value machines = peers.find("machines");
        String[] names = peers.words();
        if (machines == null) {
            builder.peers(names);
        } else if (names.length == 1) {
            builder.peers(names[0], machines.as(INT));
        } else {
            throw new IllegalArgumentException(machines.label() + " requires one DNS name in " + peers.label()
                    + ", but that has " + names.length + " addresses");
        }
    }

    private void addUpstream(
            String name, String method, String description, BiConsumer<EdgeRedisBuilder, Value> setter) {
        add(name, ADDRESS, method, description, setter);
        addLogin(name);
        addPart(
                name + "-tls-ca",
                name + "-tls-check-host",
                FLAG,
                "checkingHostName",
                "Require a certificate for that server's host name. This is the default. With =false, any certificate"
                        + " of the CA is accepted.");
    }

    private void addLogin(String name) {
        addPart(name, name + "-user", TEXT, "user", "ACL user on that server.");
        addPart(name, name + "-password", SECRET, "password", "Password for that server.");
        addPart(name, name + "-password-file", PATH, "password", "File that contains that password.");
        addPart(name, name + "-tls-ca", PATH, "tls", "PEM certificate of that server's CA. Turns TLS on.");
        addPart(name + "-tls-ca", name + "-tls-cert", PATH, "tls", "PEM client certificate for that server.");
        addPart(name + "-tls-cert", name + "-tls-key", PATH, "tls", "Private key of that certificate.");
    }

    static Upstream upstream(Value address) {
        String name = address.option().name();
        Upstream upstream = address.server();
        Value user = address.find(name + "-user");
        Value file = address.find(name + "-password-file");
        Value password =
                user == null || file != null ? address.find(name + "-password") : user.with(name + "-password");
        String secret = file != null ? file.secretInFile() : password != null ? password.text() : null;
        if (secret != null) {
            upstream = user == null ? upstream.password(secret) : upstream.user(user.text(), secret);
        }
        Value checksHost = address.find(name + "-tls-check-host");
        if (checksHost != null) {
            upstream = upstream.checkingHostName(!checksHost.isOff());
        }
        Value ca = address.find(name + "-tls-ca");
        Value certificate = address.find(name + "-tls-cert");
        Value directory = address.find(name + "-tls-directory");
        if (directory != null) {
            TlsFiles files = TlsFiles.in(directory.without(name + "-tls-ca").file());
            return upstream.tls(requireNonNull(files.certificate()), requireNonNull(files.key()), files.ca());
        } else if (ca == null) {
            return upstream;
        }
        return certificate == null
                ? upstream.tls(ca.file())
                : upstream.tls(
                        certificate.file(), certificate.with(name + "-tls-key").file(), ca.file());
    }

    private void add(
            String name, Kind kind, String method, String description, BiConsumer<EdgeRedisBuilder, Value> setter) {
        rows.add(new EdgeOption(name, kind, null, method, description, setter));
    }

    /** Adds an option that has no effect without its owner. */
    private void addWithin(
            String owner,
            String name,
            Kind kind,
            String method,
            String description,
            BiConsumer<EdgeRedisBuilder, Value> setter) {
        rows.add(new EdgeOption(name, kind, owner, method, description, setter));
    }

    /** Adds an option whose value is a further argument of the call that its owner makes. */
    private void addPart(String owner, String name, Kind kind, String method, String description) {
        rows.add(new EdgeOption(name, kind, owner, method, description, null));
    }
}
