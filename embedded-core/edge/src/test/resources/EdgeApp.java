import io.clusterjar.edge.EdgeRedis;

void main(String[] args) {
    try (EdgeRedis edge = EdgeRedis.builder(Path.of(args[0])).start()) {
        IO.println("Start number " + edge.client().incr("starts"));
    }
}
