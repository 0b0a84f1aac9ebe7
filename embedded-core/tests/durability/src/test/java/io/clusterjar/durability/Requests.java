package io.clusterjar.durability;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Calls an {@link Example} for the test, which cannot reach the network of its process. A request is the line {@code
 * NUMBER OPERATION KEY ID}. Its reply is {@code reply NUMBER ok WORDS} or {@code reply NUMBER failed TEXT}.
 */
final class Requests {
    static final String REPLY = "reply";
    static final String OK = "ok";

    /** The methods of {@link Example}. */
    enum Operation {
        WRITE,
        WRITE_WITH_EVENT,
        ADD_EVENT,
        MEMBERS,
        EVENTS
    }

    private Requests() {}

    /**
     * Starts the example, and executes each request on a thread of its own. The process ends with its standard input,
     * so it cannot outlive the test's JVM.
     */
    static void serve(Callable<Example> start) {
        PrintStream replies = System.out;
        System.setOut(System.err);
        ExecutorService threads = Executors.newCachedThreadPool();
        CompletableFuture<Example> example = new CompletableFuture<>();
        threads.execute(() -> {
            try {
                example.complete(start.call());
            } catch (Exception | LinkageError e) {
                e.printStackTrace(System.err);
                Runtime.getRuntime().halt(1);
            }
        });
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        input.lines().map(line -> List.of(line.split(" ", -1))).forEach(request -> {
            threads.execute(() -> replies.println(REPLY + " " + request.get(0) + " " + reply(example.join(), request)));
        });
        Runtime.getRuntime().halt(0);
    }

    private static String reply(Example example, List<String> request) {
        try {
            Operation operation = Operation.valueOf(request.get(1));
            return OK + " " + String.join(" ", execute(example, operation, request.get(2), request.get(3)));
        } catch (RuntimeException e) {
            return "failed " + e.toString().replace('\n', ' ');
        }
    }

    private static Collection<String> execute(Example example, Operation operation, String key, String id) {
        switch (operation) {
            case WRITE -> example.write(key, id);
            case WRITE_WITH_EVENT -> example.writeWithEvent(key, id);
            case ADD_EVENT -> example.addEvent(id);
            case MEMBERS -> {
                return example.members(key);
            }
            case EVENTS -> {
                return example.events(key);
            }
        }
        return List.of();
    }
}
