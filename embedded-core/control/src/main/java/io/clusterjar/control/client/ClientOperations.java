package io.clusterjar.control.client;

import io.clusterjar.ClientView;
import io.clusterjar.ServerNode;
import io.clusterjar.control.action.CommandLine;
import io.clusterjar.control.export.WriteRun;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.Durations;
import io.clusterjar.control.session.Operation;
import io.clusterjar.control.session.Quoting;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The operations on client views and their writers. */
final class ClientOperations {
    private ClientOperations() {}

    /** Places a client with a node, or on its own. */
    record Place(ClientView view, @Nullable ServerNode node) implements Operation {
        @Override
        public Forms render() {
            return new Forms(
                    "Place client " + view.name() + (node == null ? " on its own" : " with " + node.name()),
                    CommandLine.of("client", view).option("--with", node).text(),
                    node == null ? Code.of("$.placeAlone();", view) : Code.of("$.placeWith($);", view, node));
        }

        @Override
        public Set<Trait> traits() {
            return Set.of(Trait.PREDICTABLE, Trait.PLACES_CLIENT);
        }
    }

    /** Deletes a client. Java has no such call, so a test resets its connections and its placement. */
    record Delete(ClientView view) implements Operation {
        @Override
        public Forms render() {
            return new Forms(
                    "Delete client " + view.name(),
                    CommandLine.of("client", view, "--delete").text(),
                    Code.of("#.network().linksOf($.placeAlone()).reset();", view));
        }

        @Override
        public Set<Trait> traits() {
            return Set.of(Trait.PREDICTABLE, Trait.PLACES_CLIENT);
        }
    }

    /** Sends a batch of writes. */
    record Write(ClientView view, @Nullable String key, int count, int acknowledged, List<WriteRun> runs)
            implements Operation {
        @Override
        public Forms render() {
            return new Forms(
                    "Write " + count + (count == 1 ? " key" : " keys") + " as " + view.name() + ": " + acknowledged
                            + " acknowledged",
                    CommandLine.of("write", view, "--count", count)
                            .option("--key", key)
                            .text(),
                    runs.stream().map(WriteRun::java).toList());
        }

        @Override
        public Set<Trait> traits() {
            return Set.of(Trait.PREDICTABLE);
        }
    }

    /** Starts a continuous writer, or stops it if {@code interval} is null. */
    record WriteLoop(
            ClientView view, @Nullable String key, @Nullable Duration interval) implements Operation {
        @Override
        public Forms render() {
            if (interval == null) {
                return new Forms(
                        "Stop writing as " + view.name(),
                        Quoting.cli("write", view.name(), "--stop"),
                        Code.comment("Stop the write loop of " + view.name()));
            }
            return new Forms(
                    "Start writing as " + view.name() + " every " + Durations.cli(interval),
                    CommandLine.of("write", view, "--start")
                            .option("--key", key)
                            .option("--interval", interval.equals(ClientRoutes.DEFAULT_INTERVAL) ? null : interval)
                            .text(),
                    Code.of("// Start a write loop with a client of $.addresses()", view));
        }

        @Override
        public Set<Trait> traits() {
            return Set.of(Trait.IMPLIED);
        }
    }
}
