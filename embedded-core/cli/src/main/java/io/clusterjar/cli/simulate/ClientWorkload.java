package io.clusterjar.cli.simulate;

import io.clusterjar.ClusterNode;
import io.clusterjar.RedisErrorException;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.Workload;
import io.clusterjar.simulation.client.NotReachedException;
import io.clusterjar.simulation.client.SimulatedClient;
import io.clusterjar.simulation.client.UnknownOutcomeException;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Clients that read and write a few keys of one data type and record the history. Client {@code client-N} is placed
 * beside the Nth node, so a partition has clients on both sides. After the fault phase, each client reads every key.
 *
 * @param read the read command; {@code %k} is the key
 * @param write the write command; {@code %v} is a value that is unique in the run
 */
record ClientWorkload(String read, String write) implements Workload {
    /** With three masters, each owns two of these keys. */
    private static final List<String> KEYS = List.of("a", "b", "c", "d", "f", "g");

    private static final int MAX_PAUSE_MS = 400;
    private static final int FINAL_READ_ATTEMPTS = 10;
    private static final Duration FINAL_READ_PAUSE = Duration.ofSeconds(1);

    /** Errors that no fault causes. Ignoring them would let a checker pass on an empty history. */
    private static final List<String> ACCESS_ERRORS = List.of("NOAUTH", "NOPERM", "ERR unknown command");

    @Override
    public void start(Run run) {
        List<ClusterNode> nodes = run.deployment().nodes();
        for (int i = 0; i < run.clients(); i++) {
            String name = "client-" + (i + 1);
            SimulatedClient client =
                    run.client(name).placeWith(nodes.get(i % nodes.size())).recordIn(run.history());
            run.thread(name, () -> {
                sendUntilOver(run, client, name);
                readAllKeys(run, client);
            });
        }
    }

    private void sendUntilOver(Run run, SimulatedClient client, String name) {
        RandomGenerator random = run.random(name);
        for (int number = 1; !run.isOver(); number++) {
            String key = KEYS.get(random.nextInt(KEYS.size()));
            send(client, (random.nextInt(3) == 0 ? read : write).replace("%v", name + ":" + number), key);
            run.sleep(Duration.ofMillis(1 + random.nextInt(MAX_PAUSE_MS)));
        }
    }

    private void readAllKeys(Run run, SimulatedClient client) {
        int failures = 0;
        for (String key : KEYS) {
            do {
                run.sleep(FINAL_READ_PAUSE);
            } while (!send(client, read, key) && ++failures < FINAL_READ_ATTEMPTS);
        }
    }

    /** Returns true if the command succeeded. The history records every outcome. */
    private static boolean send(SimulatedClient client, String command, String key) {
        try {
            client.execute(command.replace("%k", key).split(" "));
            return true;
        } catch (RedisErrorException e) {
            if (ACCESS_ERRORS.stream().anyMatch(String.valueOf(e.getMessage())::startsWith)) {
                throw e;
            }
            return false;
        } catch (NotReachedException | UnknownOutcomeException expectedUnderFaults) {
            return false;
        }
    }
}
