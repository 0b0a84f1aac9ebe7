package io.clusterjar.samples;

import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.OutboxFullException;
import io.clusterjar.edge.Upstream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.OptionalLong;

/**
 * A shop that keeps selling while its link to the head office is down. It reads prices from a replica of the central
 * server, and reports each sale through the outbox to the central stream {@code sales:NAME}. Thread-safe.
 *
 * <p>It needs only {@code clusterjar-edge}, so you can copy it into your project.
 */
public final class OfflineShop implements AutoCloseable {
    private final EdgeRedis edge;

    /** Opens the shop with its last prices and its unreported sales. The head office need not be reachable. */
    OfflineShop(Path directory, String name, Upstream headOffice) {
        edge = EdgeRedis.builder(directory)
                .name(name)
                .replicaOf(headOffice)
                .outbox(headOffice, "sales:" + name)
                .start();
    }

    /** Returns the last replicated price in cents, which the head office sets with {@code SET price:ITEM CENTS}. */
    OptionalLong price(String item) {
        String cents = edge.client().get("price:" + item);
        return cents == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(cents));
    }

    /**
     * Sells an item and returns its price. The sale is on disk when this method returns.
     *
     * @throws IllegalArgumentException if the item has no price
     * @throws OutboxFullException if too many sales are unreported
     */
    long sell(String item) {
        long cents = price(item).orElseThrow(() -> new IllegalArgumentException("item=" + item + " has no price"));
        // The central stream ID is the time of delivery, so the event carries the time of the sale.
        edge.outbox()
                .add(Map.of(
                        "item",
                        item,
                        "cents",
                        Long.toString(cents),
                        "time",
                        Instant.now().toString()));
        return cents;
    }

    /** Returns the number of sales that the head office has not confirmed. */
    long unreportedSales() {
        return edge.outbox().pending();
    }

    /** Waits until the head office has all sales so far. Returns false after the timeout. */
    boolean awaitReported(Duration timeout) throws InterruptedException {
        return edge.outbox().awaitDelivery(timeout);
    }

    @Override
    public void close() {
        edge.close();
    }

    /** Sells the item on each line of standard input. The arguments are the shop's name, a host and a port. */
    public static void main(String[] args) throws IOException, InterruptedException {
        if (args.length != 3) {
            System.err.println("Usage: OfflineShop NAME HOST PORT");
            System.exit(2);
        }
        Upstream headOffice = Upstream.at(args[1], Integer.parseInt(args[2]));
        BufferedReader scanner = new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()));
        try (OfflineShop shop = new OfflineShop(Path.of(args[0]), args[0], headOffice)) {
            for (String item = scanner.readLine(); item != null; item = scanner.readLine()) {
                try {
                    System.out.println("Sold " + item + " for " + shop.sell(item) + " cents");
                } catch (IllegalArgumentException | OutboxFullException e) {
                    System.out.println("Not sold: " + e.getMessage());
                }
            }
            if (!shop.awaitReported(Duration.ofSeconds(5))) {
                System.out.println(shop.unreportedSales() + " sales will be reported after the next start");
            }
        }
    }
}
