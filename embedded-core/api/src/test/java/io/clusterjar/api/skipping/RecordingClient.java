package io.clusterjar.api.skipping;

import io.clusterjar.ServerNode;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamHandler;
import io.clusterjar.engine.protocol.RespReader;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.runtime.simthread.VirtualClient;
import java.util.List;
import java.util.stream.Collectors;

/** A connection that sends its commands once, and then records every reply and its own end. */
final class RecordingClient implements StreamHandler {
    private final RespReader reader = new RespReader();
    private final Observations observations;
    private final String source;
    private final List<String> commands;
    private boolean closed;

    private RecordingClient(Observations observations, String source, List<String> commands) {
        this.observations = observations;
        this.source = source;
        this.commands = commands;
    }

    /** Connects to a node. The arguments of each command are separated by spaces. */
    static RecordingClient connect(
            VirtualClient process, ServerNode node, Observations observations, List<String> commands) {
        RecordingClient client = new RecordingClient(observations, node.name() + " client " + commands, commands);
        process.connect(new Address(node.host(), node.port()), client);
        return client;
    }

    boolean isClosed() {
        return closed;
    }

    @Override
    public void onOpen(Stream stream) {
        for (String command : commands) {
            byte[] request = RespWriter.request(command.split(" "));
            stream.write(request, 0, request.length);
        }
    }

    @Override
    public void onData(Stream stream, byte[] bytes, int offset, int length) {
        reader.feed(bytes, offset, length);
        for (RespValue reply = reader.next(); reply != null; reply = reader.next()) {
            observations.add(source, format(reply));
        }
        if (observations.isReacting() && !commands.get(0).startsWith("PSUBSCRIBE")) {
            stream.close(); // otherwise the random time of this reply would decide when the idle timeout ends
        }
    }

    private static String format(RespValue reply) {
        if (reply instanceof RespValue.Array array) {
            return array.elements().stream().map(RecordingClient::format).collect(Collectors.joining(" "));
        }
        return reply instanceof RespValue.Null ? "nil" : reply.asText();
    }

    @Override
    public void onClose(Stream stream, CloseCause cause) {
        closed = true;
        observations.add(source, "closed: " + cause);
    }
}
