package io.clusterjar.agent.internal.net;

import io.clusterjar.agent.internal.process.SimProcess;
import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.agent.internal.rewrite.Rules;
import java.net.http.HttpRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Runs the clients of {@code java.net.http} in virtual time. An object of this class holds those of one process. */
public final class JdkHttpClients {
    private static final String PACKAGE = "jdk/internal/net/http/";
    private static final String CLIENT = PACKAGE + "HttpClientImpl";

    /** A client ends when its facade is garbage collected, so the facades stay reachable until the run ends. */
    private final List<Object> facades = new ArrayList<>();

    private final List<Object> clients = new ArrayList<>();
    private long count;
    private long numbered;

    private JdkHttpClients() {}

    static void register(Rules rules) {
        Class<?> hooks = JdkHttpClients.class;
        rules.onReturn(PACKAGE + "HttpClientFacade.<init>(L" + CLIENT + ";)V", hooks, "onCreated");
        rules.onEntry(
                CLIENT + ".sendAsync(Ljava/net/http/HttpRequest;Ljava/net/http/HttpResponse$BodyHandler;"
                        + "Ljava/net/http/HttpResponse$PushPromiseHandler;Ljava/util/concurrent/Executor;)"
                        + "Ljava/util/concurrent/CompletableFuture;",
                hooks,
                "onRequest");
        rules.redirect("java/util/concurrent/atomic/AtomicLong.incrementAndGet()J", hooks, "increment")
                .onlyInJdk(CLIENT);
        rules.onEntry(
                CLIENT + ".<init>(L" + PACKAGE + "HttpClientBuilderImpl;L" + CLIENT + "$SingleFacadeFactory;)V",
                hooks,
                "beforeCreate");
        rules.redirect("java/lang/System.nanoTime()J", hooks, "nanoTime")
                .onlyInJdk(PACKAGE + "MultiExchange", PACKAGE + "common/TimeSource");
    }

    private static JdkHttpClients of(SimProcess process) {
        return process.attachment(JdkHttpClients.class, _ -> new JdkHttpClients());
    }

    public static long nanoTime() {
        Task task = Task.current();
        return task == null ? System.nanoTime() : task.process().nanoTime();
    }

    public static void beforeCreate() {
        Task task = Task.current();
        if (task != null) {
            of(task.process()).count++;
        }
    }

    /** Numbers the clients of each process from 1, because the names of their threads contain that number. */
    public static long increment(AtomicLong counter) {
        Task task = Task.current();
        if (task != null) {
            JdkHttpClients own = of(task.process());
            if (own.numbered < own.count) {
                return ++own.numbered; // the first counter that a constructor increments
            }
        }
        return counter.incrementAndGet();
    }

    public static void onCreated(Object facade, Object client) {
        Task task = Task.current();
        if (task != null) {
            of(task.process()).facades.add(facade);
            of(task.process()).clients.add(client);
        }
    }

    /** Fails the run if the client has no simulated selector thread, and would thus open real sockets. */
    public static void onRequest(Object client, Object request) {
        Task task = Task.running();
        if (task != null && request instanceof HttpRequest http && !isSimulated(task, client)) {
            throw NetworkGuards.outsideHttpClient(task, http.method() + " " + http.uri());
        }
    }

    private static boolean isSimulated(Task task, Object client) {
        return !task.process().isAlive()
                || task.process().scheduler().processes().stream()
                        .anyMatch(process -> of(process).clients.contains(client));
    }
}
