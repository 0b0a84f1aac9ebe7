package io.clusterjar.docs;

import io.clusterjar.edge.EdgeRedis;
import java.nio.file.Path;

public class EdgeApp {
    public static void main(String[] args) {
        try (EdgeRedis edge = EdgeRedis.builder(Path.of(args[0])).start()) {
            System.out.println("Start number " + edge.client().incr("starts"));
        }
    }
}
