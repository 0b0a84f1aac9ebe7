package io.clusterjar.engine.intercept;

import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Digests;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Which commands of a simulation's clients have succeeded, and which were rejected as invalid. Used only by the thread
 * that has control.
 */
public final class CommandOutcomes {
    /** A run with more forms of commands is not judged. */
    private static final int MAX_FORMS = 10_000;

    private static final int MAX_ERROR_BYTES = 200;
    private static final int MAX_KEYWORD_BYTES = 16;

    /** Client libraries try these, and continue after an error. */
    private static final Set<String> PROBES =
            Set.of("AUTH", "CLIENT", "CLUSTER", "COMMAND", "CONFIG", "HELLO", "INFO", "MODULE", "PUBSUB", "SENTINEL");

    /** The errors that no retry and no other data can avoid, and those that show a wrong use of a key. */
    private static final Pattern INVALID =
            Pattern.compile("CROSSSLOT |WRONGTYPE |NOSCRIPT |NOGROUP |ERR (unknown (sub)?command"
                    + "|wrong number of arg|syntax error|Unsupported option|invalid expire|value is not|Error compiling"
                    + "|Function not found|.*not allowed in cluster mode|.*user_(script|function))");

    /** Spring Integration's locks try these commands of Redis 8.4 once, and then use a script instead. */
    private static final List<String> REPLACED_BY_SCRIPT = List.of("DELEX", "SET IFEQ");

    private final Set<String> succeeded = new LinkedHashSet<>();
    private final Map<String, String> rejected = new LinkedHashMap<>();
    private final Set<String> injected = new HashSet<>();
    private final Predicate<String> isServer;
    private long requests;

    /** Takes the test for the endpoints of nodes and sentinels, whose requests do not count. */
    public CommandOutcomes(Predicate<String> isServer) {
        this.isServer = isServer;
    }

    public boolean isClient(String endpoint) {
        return !isServer.test(endpoint);
    }

    /** Ignores the errors that these rules inject, also after they have ended. */
    public void ignoreErrorsOf(List<RequestRule> rules) {
        for (RequestRule rule : rules) {
            if (rule.action() instanceof RequestAction.Reject(String error)) {
                injected.add(withoutArguments(error));
            }
        }
    }

    private static String withoutArguments(String error) {
        return error.split("\\r|, with args", 2)[0];
    }

    /** Counts a request of the workload whose errors reach the test itself. */
    public void addDirect() {
        requests++;
    }

    /** Adds a request whose reply is at {@code start}. */
    public void add(Args args, RespWriter out, int start) {
        String name = Bytes.text(args.buffer(), args.offset(0), Math.min(args.length(0), 2 * MAX_KEYWORD_BYTES))
                .toUpperCase(Locale.ROOT);
        if (PROBES.contains(name)) {
            return;
        }
        requests++;
        boolean hasRoom = succeeded.size() + rejected.size() < MAX_FORMS;
        if (out.buffer()[start] != '-') {
            succeeded.add(hasRoom ? name : "");
            succeeded.add(hasRoom ? formOf(name, args) : "");
            if (isScript(name)) {
                succeeded.addAll(REPLACED_BY_SCRIPT);
            }
            return;
        }
        String error = withoutArguments(
                Bytes.text(out.buffer(), start + 1, Math.min(out.length() - start - 1, MAX_ERROR_BYTES)));
        if (hasRoom && INVALID.matcher(error).lookingAt() && !injected.contains(error)) {
            boolean isOfForm = isScript(name) || error.contains("syntax") || error.contains("option");
            rejected.putIfAbsent(isOfForm ? formOf(name, args) : name, error);
        }
    }

    private static boolean isScript(String name) {
        return name.startsWith("EVAL") || name.startsWith("FCALL");
    }

    /** Returns the name with the script, or with the arguments in upper case, which is how clients send options. */
    private static String formOf(String name, Args args) {
        if (isScript(name) && args.count() > 1) {
            boolean isSource = name.equals("EVAL") || name.equals("EVAL_RO");
            return "the script " + (isSource ? sha1Of(args) : args.text(1).toLowerCase(Locale.ROOT));
        }
        StringBuilder form = new StringBuilder(name);
        for (int i = 2; i < args.count(); i++) {
            if (isKeyword(args, i)) {
                form.append(' ').append(args.text(i));
            }
        }
        return name.equals("SET") && form.indexOf(" IFEQ") > 0 ? "SET IFEQ" : form.toString();
    }

    private static String sha1Of(Args args) {
        return Digests.sha1Hex(Arrays.copyOfRange(args.buffer(), args.offset(1), args.offset(1) + args.length(1)));
    }

    private static boolean isKeyword(Args args, int index) {
        int length = args.length(index);
        for (int i = 0; i < Math.min(length, MAX_KEYWORD_BYTES); i++) {
            byte letter = args.buffer()[args.offset(index) + i];
            if (letter < 'A' || letter > 'Z') {
                return false;
            }
        }
        return length > 0 && length <= MAX_KEYWORD_BYTES;
    }

    /** Returns the number of requests, other than probes. */
    public long requests() {
        return requests;
    }

    public Set<String> succeeded() {
        return Collections.unmodifiableSet(succeeded);
    }

    /** Returns the first error of each command that was invalid, or nothing if successes may be missing. */
    public Map<String, String> rejected() {
        return succeeded.contains("") ? Map.of() : Collections.unmodifiableMap(rejected);
    }
}
