package com.example.till;

import io.clusterjar.edge.EdgeRedis;
import java.nio.file.Path;
import org.springframework.boot.SpringApplication;

/** Runs three tills and the head office's Redis in one JVM, on loopback, until Ctrl-C. */
public final class LocalSite {
    private static final int HEAD_OFFICE_PORT = 7100;

    private LocalSite() {}

    public static void main(String[] args) {
        try {
            start();
        } catch (RuntimeException e) {
            System.err.println("The site did not start: " + e);
            System.exit(1); // closes the machines that did
        }
    }

    private static void start() {
        EdgeRedis.builder(Path.of("target/data/head-office"))
                .name("head-office")
                .port(HEAD_OFFICE_PORT)
                .start(); // closes itself when the JVM exits
        Till till = startTill(1);
        startTill(2);
        startTill(3);
        long tea = till.stock("tea"); // waits until the site has formed

        System.out.printf("The tills are ready at http://127.0.0.1:8081, 8082 and 8083, with %d tea in stock.%n", tea);
        System.out.printf("The head office receives the sales in the stream 'sales' on port %d.%n", HEAD_OFFICE_PORT);
    }

    private static Till startTill(int number) {
        return SpringApplication.run(TillApplication.class, "--till=" + number).getBean(Till.class);
    }
}
