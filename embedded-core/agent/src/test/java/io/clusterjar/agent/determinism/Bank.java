package io.clusterjar.agent.determinism;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.agent.Application;
import io.clusterjar.agent.Instance;
import io.clusterjar.simulation.Run;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * An application with pattern switches, record patterns, a scoped value and statements before {@code super()}. Its
 * requests depend on random numbers and identity hashes from before and after the JDK links each switch.
 */
public final class Bank implements Application {
    /** Reached when a teller has checked its balance. */
    static final String BALANCED = "balanced";

    private static final int TELLERS = 2;
    private static final int ROUNDS = 8;
    private static final int LIMIT_CENTS = 500;
    private static final Duration HANDSHAKE = Duration.ofMillis(40);
    private static final ScopedValue<String> TELLER = ScopedValue.newInstance();

    /** Each instance has its own value. */
    private static int sessions;

    private sealed interface Order {}

    private record Amount(int cents) {}

    private record Deposit(Amount amount) implements Order {}

    private record Rest(Duration length) implements Order {}

    private enum Routine implements Order {
        AUDIT,
        GREET
    }

    /** Has an identity hash, which decides its place in a set. */
    private static final class Slip {
        final Order order;

        Slip(Order order) {
            this.order = order;
        }
    }

    private abstract static class Connection implements AutoCloseable {
        private final Socket socket;
        private final BufferedReader replies;

        Connection(URI address) throws IOException {
            socket = new Socket(address.getHost(), address.getPort());
            replies = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
            assertThat(send("CLIENT SETNAME " + name())).isEqualTo("+OK");
        }

        abstract String name();

        final String send(String command) throws IOException {
            socket.getOutputStream().write((command + "\r\n").getBytes(US_ASCII));
            return replies.readLine();
        }

        @Override
        public final void close() throws IOException {
            socket.close();
        }
    }

    private static final class Session extends Connection {
        private final String name;

        /** Has a lock, a loop, a handler and redirected calls before {@code super()}. The agent rewrites each. */
        Session(Instance instance) throws IOException {
            long startNs = System.nanoTime();
            synchronized (Session.class) {
                for (int i = 0; i < 2; i++) {
                    try {
                        Thread.sleep(HANDSHAKE);
                    } catch (InterruptedException e) {
                        throw new IOException("Interrupted in the handshake", e);
                    }
                }
                assertThat(++sessions).isLessThanOrEqualTo(TELLERS);
            }
            assertThat(Duration.ofNanos(System.nanoTime() - startNs)).isGreaterThan(HANDSHAKE);
            name = TELLER.get() + ":" + new Random().nextInt(1_000);
            super(URI.create("redis://" + instance.redis().nodes().getFirst()));
        }

        @Override
        String name() {
            return name;
        }
    }

    @Override
    public void start(Instance instance) {
        for (int i = 1; i <= TELLERS; i++) {
            String teller = instance.name() + ":teller-" + i;
            instance.run()
                    .thread(
                            "teller-" + i,
                            () -> ScopedValue.where(TELLER, teller).call(() -> work(instance, teller)));
        }
    }

    private static long work(Instance instance, String teller) throws IOException, InterruptedException {
        Run run = instance.run();
        long balance = 0;
        try (Session session = new Session(instance)) {
            assertThat(session.name()).startsWith(teller);
            for (int round = 0; round < ROUNDS; round++) {
                for (Slip slip : slips()) {
                    balance += execute(session, slip.order, balance);
                    assertThat(TELLER.get()).isEqualTo(teller);
                }
            }
            assertThat(session.send("INCRBY " + teller + " 0")).isEqualTo(":" + balance);
        }
        run.reached(teller + " " + BALANCED);
        return balance;
    }

    private static Set<Slip> slips() {
        Random random = ThreadLocalRandom.current();
        Set<Slip> slips = new HashSet<>();
        slips.add(new Slip(new Deposit(new Amount(random.nextInt(LIMIT_CENTS)))));
        slips.add(new Slip(new Deposit(new Amount(LIMIT_CENTS + random.nextInt(LIMIT_CENTS)))));
        slips.add(new Slip(new Rest(Duration.ofMillis(random.nextInt(100)))));
        slips.add(new Slip(Routine.AUDIT));
        slips.add(new Slip(Routine.GREET));
        return slips;
    }

    /** Returns the change of the teller's balance. */
    private static int execute(Session session, Order order, long balance) throws IOException, InterruptedException {
        return switch (order) {
            case Deposit(Amount(int cents))
            when cents >= LIMIT_CENTS -> {
                ScopedValue.where(TELLER, "manager").call(() -> book(session, cents));
                yield 0;
            }
            case Deposit(Amount(int cents)) -> {
                book(session, cents);
                yield cents;
            }
            case Rest(Duration length) -> {
                Thread.sleep(length);
                yield 0;
            }
            case Routine.AUDIT -> {
                assertThat(book(session, 0)).isEqualTo(balance);
                yield 0;
            }
            case Routine _ -> {
                assertThat(session.send("PING")).isEqualTo("+PONG");
                yield 0;
            }
        };
    }

    /** Adds to the balance of the teller in scope, and returns it. */
    private static long book(Session session, int cents) throws IOException {
        return Long.parseLong(
                session.send("INCRBY " + TELLER.get() + " " + cents).substring(1));
    }
}
