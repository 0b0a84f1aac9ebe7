package io.clusterjar.cli.up;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** The command that the tests run. Its first argument selects what it does. */
final class Probe {
    static final int EXIT_CODE = 7;

    private Probe() {}

    static List<String> command(String... args) {
        return java(Probe.class, args);
    }

    static List<String> java(Class<?> main, String... args) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                main.getName()));
        command.addAll(List.of(args));
        return command;
    }

    /** The class path is in the environment, because nested command lines would exceed the limit of Windows. */
    static ProcessBuilder builder(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        return builder;
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        switch (args[0]) {
            case "arguments" -> List.of(args).subList(1, args.length).forEach(it -> System.out.println("<" + it + ">"));
            case "report" -> {
                System.getenv().forEach((name, value) -> System.out.println(name + "=" + value));
                System.out.println("stdin=" + new String(System.in.readAllBytes(), UTF_8));
                System.out.println("reply=" + ping());
                System.err.println("the probe's stderr");
                System.exit(EXIT_CODE);
            }
            case "parent" -> {
                Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("at exit: " + ping())));
                new ProcessBuilder(command("wait")).inheritIO().start();
                new CountDownLatch(1).await();
            }
            case "stubborn" -> {
                Runtime.getRuntime().addShutdownHook(new Thread(Probe::block));
                System.out.println("waiting");
                block();
            }
            case "wait" -> {
                System.out.println("waiting");
                block();
            }
            default -> throw new IllegalArgumentException(args[0]);
        }
    }

    private static void block() {
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String ping() {
        try (Socket socket = new Socket(System.getenv("REDIS_HOST"), Integer.parseInt(System.getenv("REDIS_PORT")))) {
            socket.getOutputStream().write("PING\r\n".getBytes(UTF_8));
            return new String(socket.getInputStream().readNBytes("+PONG".length()), UTF_8);
        } catch (IOException e) {
            return e.toString();
        }
    }
}
