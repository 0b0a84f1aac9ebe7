package io.clusterjar.agent.internal.thread;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.lang.ref.ReferenceQueue;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Exchanger;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TransferQueue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.concurrent.locks.StampedLock;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Small programs that each make one blocking or scheduling call of the JDK. A name starts with its class and method. */
@SuppressWarnings({"WaitNotInLoop", "ThreadPriorityCheck", "FutureReturnValueIgnored"}) // These calls are under test.
final class BlockingPrograms {
    /** Prepares a call, which blocks until its timeout or until the stage is released. */
    interface Program {
        Callable<?> prepare(Stage stage) throws Exception;
    }

    interface Action {
        void run() throws Exception;
    }

    private final Map<String, Program> programs = new LinkedHashMap<>();

    private BlockingPrograms() {}

    static Map<String, Program> all() {
        BlockingPrograms table = new BlockingPrograms();
        table.threads();
        table.locks();
        table.synchronizers();
        table.queues();
        table.futures();
        table.executors();
        table.scopes();
        table.sockets();
        table.http();
        return table.programs;
    }

    private void add(String name, Program program) {
        assertThat(programs.put(name, program)).as(name).isNull();
    }

    private static Callable<?> done(Action action) {
        return () -> {
            action.run();
            return "returned";
        };
    }

    private void threads() {
        add("Thread.sleep(ms)", s -> done(() -> Thread.sleep(s.ms)));
        add("Thread.sleep(ms, ns)", s -> done(() -> Thread.sleep(s.ms, 1)));
        add("Thread.sleep(Duration)", s -> done(() -> Thread.sleep(s.timeout())));
        add("TimeUnit.sleep", s -> done(() -> MILLISECONDS.sleep(s.ms)));
        add("Thread.join()", s -> done(s.start(s::await)::join));
        add("Thread.join(ms)", s -> done(() -> s.start(s::await).join(s.ms)));
        add("Thread.join(ms, ns)", s -> done(() -> s.start(s::await).join(s.ms, 1)));
        add("Thread.join(Duration)", s -> () -> s.start(s::await).join(s.timeout()));
        add("TimeUnit.timedJoin", s -> done(() -> MILLISECONDS.timedJoin(s.start(s::await), s.ms)));
        add("Thread.isVirtual", _ -> () -> {
            Thread self = Thread.currentThread();
            self.setPriority(Thread.MIN_PRIORITY);
            return List.of(
                    self.isVirtual(),
                    self.getPriority(),
                    self.getName(),
                    self.toString().split("#", -1)[0],
                    self.toString().contains("#" + self.threadId()),
                    self.isVirtual() ? self.getThreadGroup().getName() : "");
        });
        add("Thread.setDaemon", s -> done(() -> s.builder.unstarted(() -> {}).setDaemon(false)));
        add("Object.wait()", s -> monitor(s, Object::wait));
        add("Object.wait(ms)", s -> monitor(s, lock -> lock.wait(s.ms)));
        add("Object.wait(ms, ns)", s -> monitor(s, lock -> lock.wait(s.ms, 1)));
        add("TimeUnit.timedWait", s -> monitor(s, lock -> MILLISECONDS.timedWait(lock, s.ms)));
        add("synchronized", s -> {
            Object lock = new Object();
            s.hold(hold -> {
                synchronized (lock) {
                    hold.run();
                }
            });
            return () -> {
                synchronized (lock) {
                    return "entered";
                }
            };
        });
        add("ReferenceQueue.remove", s -> () -> new ReferenceQueue<>().remove(s.ms));
        add("PipedInputStream.read", s -> {
            PipedOutputStream out = new PipedOutputStream();
            PipedInputStream in = new PipedInputStream(out);
            s.onRelease(out::close);
            return in::read;
        });
        add(
                "Gatherers.mapConcurrent",
                s -> () -> Stream.of(1, 2, 3)
                        .gather(Gatherers.mapConcurrent(2, i -> i == 1 ? s.await() : "later"))
                        .findFirst());
        add("Timer.schedule", s -> {
            Timer timer = new Timer();
            s.afterwards(timer::cancel);
            return s.scheduled(task -> timer.schedule(
                    new TimerTask() {
                        @Override
                        public void run() {
                            task.run();
                        }
                    },
                    s.ms));
        });
    }

    private static Callable<?> monitor(Stage stage, Stage.Use<Object> wait) {
        Object lock = new Object();
        stage.onRelease(() -> {
            synchronized (lock) {
                lock.notifyAll();
            }
        });
        return done(() -> {
            synchronized (lock) {
                if (!stage.isReleased()) {
                    wait.accept(lock);
                }
            }
        });
    }

    private void locks() {
        Map<String, Function<ReentrantReadWriteLock, Lock>> locks = new LinkedHashMap<>();
        locks.put("ReentrantLock", _ -> new ReentrantLock());
        locks.put("ReadLock", ReentrantReadWriteLock::readLock);
        locks.put("WriteLock", ReentrantReadWriteLock::writeLock);
        locks.forEach((name, select) -> {
            Function<Stage, Lock> held = s -> {
                ReentrantReadWriteLock both = new ReentrantReadWriteLock();
                Lock lock = select.apply(both);
                s.hold(lock instanceof ReentrantLock ? lock : both.writeLock());
                return lock;
            };
            add(name + ".lock", s -> done(held.apply(s)::lock));
            add(name + ".lockInterruptibly", s -> done(held.apply(s)::lockInterruptibly));
            add(name + ".tryLock", s -> () -> held.apply(s).tryLock(s.ms, MILLISECONDS));
        });
        add("StampedLock.readLock", s -> done(stamped(s)::readLock));
        add("StampedLock.writeLock", s -> done(stamped(s)::writeLock));
        add("StampedLock.readLockInterruptibly", s -> done(stamped(s)::readLockInterruptibly));
        add("StampedLock.writeLockInterruptibly", s -> done(stamped(s)::writeLockInterruptibly));
        add("StampedLock.tryReadLock", s -> () -> stamped(s).tryReadLock(s.ms, MILLISECONDS));
        add("StampedLock.tryWriteLock", s -> () -> stamped(s).tryWriteLock(s.ms, MILLISECONDS));
        add("Condition.await()", s -> condition(s, Condition::await));
        add("Condition.await(ms)", s -> condition(s, it -> it.await(s.ms, MILLISECONDS)));
        add(
                "Condition.awaitNanos",
                s -> condition(s, it -> it.awaitNanos(s.timeout().toNanos())));
        add(
                "Condition.awaitUntil",
                s -> condition(s, it -> it.awaitUntil(Date.from(Instant.now().plusMillis(s.ms)))));
        add("Condition.awaitUninterruptibly", s -> condition(s, Condition::awaitUninterruptibly));
        add("LockSupport.park", s -> {
            s.onRelease(() -> LockSupport.unpark(s.worker()));
            return done(() -> {
                while (!s.isReleased() && !Thread.currentThread().isInterrupted()) {
                    LockSupport.park();
                }
            });
        });
        add(
                "LockSupport.parkNanos",
                s -> done(() -> LockSupport.parkNanos(s.timeout().toNanos())));
        add("LockSupport.parkUntil", s -> done(() -> LockSupport.parkUntil(System.currentTimeMillis() + s.ms)));
    }

    private static StampedLock stamped(Stage stage) {
        StampedLock lock = new StampedLock();
        stage.hold(lock.asWriteLock());
        return lock;
    }

    private static Callable<?> condition(Stage stage, Stage.Use<Condition> wait) {
        Lock lock = new ReentrantLock();
        Condition condition = lock.newCondition();
        stage.onRelease(() -> locked(lock, condition::signalAll));
        return done(() -> locked(lock, () -> {
            if (!stage.isReleased()) {
                wait.accept(condition);
            }
        }));
    }

    static void locked(Lock lock, Action action) throws Exception {
        lock.lock();
        try {
            action.run();
        } finally {
            lock.unlock();
        }
    }

    private void synchronizers() {
        add("CountDownLatch.await()", s -> done(s.with(new CountDownLatch(1), CountDownLatch::countDown)::await));
        add("CountDownLatch.await(ms)", s -> () -> new CountDownLatch(1).await(s.ms, MILLISECONDS));
        add("Semaphore.acquire", s -> done(s.with(new Semaphore(0), Semaphore::release)::acquire));
        add(
                "Semaphore.acquireUninterruptibly",
                s -> done(s.with(new Semaphore(0), Semaphore::release)::acquireUninterruptibly));
        add("Semaphore.tryAcquire", s -> () -> new Semaphore(0).tryAcquire(s.ms, MILLISECONDS));
        add("CyclicBarrier.await()", s -> done(s.meet(new CyclicBarrier(2), CyclicBarrier::await)::await));
        add("CyclicBarrier.await(ms)", s -> () -> new CyclicBarrier(2).await(s.ms, MILLISECONDS));
        add("Phaser.arriveAndAwaitAdvance", s -> s.with(new Phaser(2), Phaser::arrive)::arriveAndAwaitAdvance);
        add(
                "Phaser.awaitAdvanceInterruptibly",
                s -> () -> new Phaser(1).awaitAdvanceInterruptibly(0, s.ms, MILLISECONDS));
        add("Exchanger.exchange(value)", s -> {
            Exchanger<String> exchanger = s.meet(new Exchanger<>(), it -> it.exchange("theirs"));
            return () -> exchanger.exchange("mine");
        });
        add("Exchanger.exchange(ms)", s -> () -> new Exchanger<>().exchange("mine", s.ms, MILLISECONDS));
        add("ConcurrentHashMap.computeIfAbsent", s -> {
            Map<String, Object> map = new ConcurrentHashMap<>();
            s.hold(hold -> map.computeIfAbsent("key", _ -> call(done(hold))));
            return () -> map.computeIfAbsent("key", _ -> "second");
        });
    }

    private void queues() {
        List<Supplier<BlockingQueue<Object>>> bounded = List.of(
                () -> new ArrayBlockingQueue<>(1),
                () -> new LinkedBlockingQueue<>(1),
                () -> new LinkedBlockingDeque<>(1),
                SynchronousQueue::new);
        List<Supplier<BlockingQueue<Object>>> all = new ArrayList<>(bounded);
        all.addAll(List.of(LinkedTransferQueue::new, PriorityBlockingQueue::new));
        for (Supplier<BlockingQueue<Object>> queue : all) {
            String name = queue.get().getClass().getSimpleName();
            add(name + ".take", s -> s.meet(queue.get(), it -> it.put("item"))::take);
            add(name + ".poll", s -> () -> queue.get().poll(s.ms, MILLISECONDS));
        }
        for (Supplier<BlockingQueue<Object>> queue : bounded) {
            String name = queue.get().getClass().getSimpleName();
            add(name + ".put", s -> {
                BlockingQueue<Object> full = s.meet(filled(queue.get()), BlockingQueue::take);
                return done(() -> full.put("item"));
            });
            add(name + ".offer", s -> () -> filled(queue.get()).offer("item", s.ms, MILLISECONDS));
        }
        Function<Stage, BlockingDeque<Object>> empty = s -> s.meet(new LinkedBlockingDeque<>(1), it -> it.put("item"));
        Function<Stage, BlockingDeque<Object>> full =
                s -> s.meet(filled(new LinkedBlockingDeque<>(1)), BlockingDeque::take);
        add("LinkedBlockingDeque.takeFirst", s -> empty.apply(s)::takeFirst);
        add("LinkedBlockingDeque.takeLast", s -> empty.apply(s)::takeLast);
        add("LinkedBlockingDeque.pollFirst", s -> () -> new LinkedBlockingDeque<>().pollFirst(s.ms, MILLISECONDS));
        add("LinkedBlockingDeque.pollLast", s -> () -> new LinkedBlockingDeque<>().pollLast(s.ms, MILLISECONDS));
        add("LinkedBlockingDeque.putFirst", s -> use(full.apply(s), it -> it.putFirst("item")));
        add("LinkedBlockingDeque.putLast", s -> use(full.apply(s), it -> it.putLast("item")));
        add(
                "LinkedBlockingDeque.offerFirst",
                s -> () -> filled(new LinkedBlockingDeque<>(1)).offerFirst("item", s.ms, MILLISECONDS));
        add(
                "LinkedBlockingDeque.offerLast",
                s -> () -> filled(new LinkedBlockingDeque<>(1)).offerLast("item", s.ms, MILLISECONDS));
        add(
                "LinkedTransferQueue.transfer",
                s -> use(s.meet(new LinkedTransferQueue<>(), TransferQueue::take), it -> it.transfer("item")));
        add(
                "LinkedTransferQueue.tryTransfer",
                s -> () -> new LinkedTransferQueue<>().tryTransfer("item", s.ms, MILLISECONDS));
        add("DelayQueue.poll", s -> () -> new DelayQueue<>().poll(s.ms, MILLISECONDS));
        add(
                "DelayQueue.take",
                s -> done(new DelayQueue<>(List.of(s.timers().schedule(() -> {}, s.ms, MILLISECONDS)))::take));
    }

    private static <T> Callable<?> use(T target, Stage.Use<T> use) {
        return done(() -> use.accept(target));
    }

    private static <Q extends Queue<Object>> Q filled(Q queue) {
        var _ = queue.offer("first");
        return queue;
    }

    private void futures() {
        Map<String, Function<Stage, Future<?>>> futures = new LinkedHashMap<>();
        futures.put("FutureTask", s -> s.executor().submit(s::await));
        futures.put("ForkJoinTask", Stage::incomplete);
        futures.put("CompletableFuture", s -> CompletableFuture.supplyAsync(s::await, s.executor()));
        futures.forEach((name, future) -> {
            add(name + ".get()", s -> future.apply(s)::get);
            add(name + ".get(ms)", s -> () -> future.apply(s).get(s.ms, MILLISECONDS));
        });
        add("ForkJoinTask.join", s -> s.incomplete()::join);
        add("ForkJoinTask.quietlyJoin", s -> () -> s.incomplete().quietlyJoin(s.ms, MILLISECONDS));
        add("CompletableFuture.join", s -> CompletableFuture.supplyAsync(s::await, s.executor())::join);
        add("CompletableFuture.supplyAsync", s -> CompletableFuture.supplyAsync(s::await)::get);
        add(
                "CompletableFuture.orTimeout",
                s -> () ->
                        new CompletableFuture<>().orTimeout(s.ms, MILLISECONDS).get());
        add(
                "CompletableFuture.completeOnTimeout",
                s -> () -> new CompletableFuture<>()
                        .completeOnTimeout("late", s.ms, MILLISECONDS)
                        .get());
        add(
                "CompletableFuture.delayedExecutor",
                s -> s.scheduled(CompletableFuture.delayedExecutor(s.ms, MILLISECONDS)::execute));
        add("ExecutorCompletionService.take", s -> {
            CompletionService<String> service = new ExecutorCompletionService<>(s.executor());
            var _ = service.submit(s::await);
            return () -> service.take().resultNow();
        });
        add(
                "ExecutorCompletionService.poll",
                s -> () -> new ExecutorCompletionService<>(s.executor()).poll(s.ms, MILLISECONDS));
        add("SubmissionPublisher.consume", s -> {
            SubmissionPublisher<String> publisher = s.with(new SubmissionPublisher<>(), SubmissionPublisher::close);
            return publisher.consume(_ -> {})::get;
        });
    }

    private void executors() {
        Map<String, Function<Stage, ExecutorService>> pools = new LinkedHashMap<>();
        pools.put("ThreadPoolExecutor", s -> Executors.newCachedThreadPool(s.builder.factory()));
        pools.put("ExecutorService", s -> Executors.newThreadPerTaskExecutor(s.builder.factory()));
        pools.put("ForkJoinPool", _ -> new ForkJoinPool(2));
        pools.forEach((name, create) -> {
            Function<Stage, ExecutorService> busy = s -> {
                ExecutorService pool = s.own(create.apply(s));
                s.hold(pool, Action::run);
                return pool;
            };
            add(name + ".close", s -> done(busy.apply(s)::close));
            add(name + ".awaitTermination", s -> {
                ExecutorService pool = busy.apply(s);
                pool.shutdown();
                return () -> pool.awaitTermination(s.ms, MILLISECONDS);
            });
        });
        pools.remove("ForkJoinPool"); // its caller may run the tasks itself, and then sees no timeout
        pools.forEach((name, create) -> {
            add(
                    name + ".invokeAll()",
                    s -> () -> s.own(create.apply(s)).invokeAll(s.tasks()).size());
            add(
                    name + ".invokeAll(ms)",
                    s -> () -> s.own(create.apply(s))
                            .invokeAll(s.tasks(), s.ms, MILLISECONDS)
                            .getFirst()
                            .state());
            add(name + ".invokeAny()", s -> () -> s.own(create.apply(s)).invokeAny(s.tasks()));
            add(name + ".invokeAny(ms)", s -> () -> s.own(create.apply(s)).invokeAny(s.tasks(), s.ms, MILLISECONDS));
        });
        Map<String, Function<Stage, ForkJoinPool>> forkJoin = new LinkedHashMap<>();
        forkJoin.put(" of its own", s -> s.own(new ForkJoinPool(2)));
        forkJoin.put(" that is common", _ -> ForkJoinPool.commonPool());
        forkJoin.forEach((kind, pool) -> {
            schedulers("ForkJoinPool", kind, pool);
            add("ForkJoinPool.invoke" + kind, s -> () -> pool.apply(s).invoke(ForkJoinTask.adapt(() -> "result")));
            add("ForkJoinPool.invokeAll" + kind, s -> done(() -> pool.apply(s).invokeAll(s.tasks())));
            add("ForkJoinPool.invokeAny" + kind, s -> () -> pool.apply(s).invokeAny(s.tasks()));
            add("ForkJoinPool.submitWithTimeout" + kind, s -> {
                CompletableFuture<String> timedOut = new CompletableFuture<>();
                var _ = pool.apply(s).submitWithTimeout(s::await, s.ms, MILLISECONDS, _ -> timedOut.complete("late"));
                return timedOut::get;
            });
            add("ForkJoinPool.awaitQuiescence" + kind, s -> {
                ForkJoinPool busy = pool.apply(s);
                s.hold(busy, Action::run);
                return () -> busy.awaitQuiescence(Stage.SHORT_MS, MILLISECONDS);
            });
        });
        schedulers("ScheduledThreadPoolExecutor", "", Stage::timers);
        add(
                "ForkJoinPool.managedBlock",
                s -> done(() -> ForkJoinPool.managedBlock(new ForkJoinPool.ManagedBlocker() {
                    @Override
                    public boolean block() throws InterruptedException {
                        Thread.sleep(s.ms);
                        return true;
                    }

                    @Override
                    public boolean isReleasable() {
                        return false;
                    }
                })));
    }

    private void schedulers(String name, String kind, Function<Stage, ? extends ScheduledExecutorService> pool) {
        add(
                name + ".schedule" + kind,
                s -> s.scheduled(task -> s.cancelLater(pool.apply(s).schedule(task, s.ms, MILLISECONDS))));
        add(
                name + ".scheduleAtFixedRate" + kind,
                s -> s.repeated(task -> pool.apply(s).scheduleAtFixedRate(task, 0, s.ms, MILLISECONDS)));
        add(
                name + ".scheduleWithFixedDelay" + kind,
                s -> s.repeated(task -> pool.apply(s).scheduleWithFixedDelay(task, 0, s.ms, MILLISECONDS)));
    }

    /** Uses reflection, so that the tests need no preview flag. */
    private void scopes() {
        add("StructuredTaskScope.join", s -> () -> inScope(null, s::await));
        add("StructuredTaskScope.join with a timeout", s -> () -> inScope(s.timeout(), s::await));
        add("StructuredTaskScope.join after a failure", s -> {
            s.ignoreInterrupt();
            return () -> inScope(null, s::await, () -> Integer.parseInt("x"));
        });
        add("ScopedValue.where", s -> {
            ScopedValue<String> user = ScopedValue.newInstance();
            return () -> ScopedValue.where(user, "alice").call(() -> inScope(null, () -> s.await() + user.get()));
        });
        if (Runtime.version().feature() == 25) {
            add("StableValue.orElseSet", s -> {
                Class<?> type = Class.forName("java.lang.StableValue");
                Object value = invoke(type, null, "of");
                s.hold(hold -> invoke(type, value, "orElseSet", (Supplier<?>) () -> call(done(hold))));
                return () -> invoke(type, value, "orElseSet", (Supplier<?>) () -> "second");
            });
        }
    }

    /** Returns the result of the first subtask. */
    static Object inScope(Duration timeout, Callable<?>... subtasks) throws Exception {
        Class<?> type = Class.forName("java.util.concurrent.StructuredTaskScope");
        Class<?> configuration = Class.forName(type.getName() + "$Configuration");
        Object joiner = invoke(Class.forName(type.getName() + "$Joiner"), null, "awaitAllSuccessfulOrThrow");
        UnaryOperator<Object> limit =
                it -> timeout == null ? it : call(() -> invoke(configuration, it, "withTimeout", timeout));
        try (AutoCloseable scope = (AutoCloseable) invoke(type, null, "open", joiner, limit)) {
            List<Supplier<?>> forked = new ArrayList<>();
            for (Callable<?> subtask : subtasks) {
                forked.add((Supplier<?>) invoke(type, scope, "fork", subtask));
            }
            invoke(type, scope, "join");
            return forked.getFirst().get();
        }
    }

    private static Object invoke(Class<?> type, Object target, String name, Object... arguments) throws Exception {
        Method method = Stream.of(type.getMethods())
                .filter(it -> it.getName().equals(name) && it.getParameterCount() == arguments.length)
                .filter(it -> arguments.length == 0 || it.getParameterTypes()[0].isInstance(arguments[0]))
                .findFirst()
                .orElseThrow();
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }

    static <T> T call(Callable<T> action) {
        try {
            return action.call();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private void sockets() {
        add("ServerSocket.accept", s -> {
            ServerSocket server = s.listen();
            s.onRelease(server::close);
            return s.reporting(server::isClosed, server::accept);
        });
        add("ServerSocket.accept with a timeout", s -> {
            ServerSocket server = s.listen();
            server.setSoTimeout((int) s.ms);
            s.onRelease(server::close);
            return s.reporting(server::isClosed, server::accept);
        });
        for (boolean timed : List.of(false, true)) {
            add("Socket.read" + (timed ? " with a timeout" : ""), s -> {
                ServerSocket server = s.listen();
                Socket socket = s.own(new Socket(server.getInetAddress(), server.getLocalPort()));
                Socket peer = s.own(server.accept());
                socket.setSoTimeout(timed ? (int) s.ms : 0);
                s.onRelease(peer::shutdownOutput);
                return s.reporting(
                        socket::isClosed, () -> socket.getInputStream().read());
            });
        }
    }

    private void http() {
        add("HttpClient.send", s -> {
            HttpClient client = s.own(HttpClient.newHttpClient());
            HttpRequest request = HttpRequest.newBuilder(uriOf(serve(s))).build();
            return () ->
                    client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        });
        add("HttpClient.close", s -> {
            s.ignoreInterrupt();
            HttpClient client = HttpClient.newHttpClient();
            return () -> {
                client.close();
                return client.isTerminated();
            };
        });
        add("HttpClient.awaitTermination", s -> {
            HttpClient client = s.own(HttpClient.newHttpClient());
            return () -> client.awaitTermination(s.timeout());
        });
        add("HttpURLConnection.getResponseCode", s -> {
            s.ignoreInterrupt(); // it repeats the request
            HttpURLConnection connection =
                    (HttpURLConnection) uriOf(serve(s)).toURL().openConnection(Proxy.NO_PROXY);
            s.afterwards(connection::disconnect);
            return connection::getResponseCode;
        });
        add("HttpServer.stop", s -> {
            s.ignoreInterrupt();
            return use(serve(s), server -> server.stop(0));
        });
    }

    private static HttpServer serve(Stage stage) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            var _ = stage.await();
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        stage.afterwards(() -> server.stop(0));
        return server;
    }

    private static URI uriOf(HttpServer server) {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
    }
}
