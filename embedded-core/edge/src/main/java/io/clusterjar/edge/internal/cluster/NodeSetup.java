package io.clusterjar.edge.internal.cluster;

import io.clusterjar.engine.site.slots.SlotRequest;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.SocketConnection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Copies what Redis does not replicate, the ACL users and the cached scripts, to the nodes of a new machine. */
final class NodeSetup {
    /** Clients load further scripts after {@code NOSCRIPT}, as they do after a restart. */
    static final int MAX_SCRIPTS = 1000;

    private final NodeAccess access;
    private final List<NodeReport> targets;
    private final Set<String> scripts = new HashSet<>();

    private NodeSetup(NodeAccess access, List<NodeReport> targets) {
        this.access = access;
        this.targets = targets;
    }

    static void copy(NodeAccess access, List<NodeReport> sources, List<NodeReport> targets) throws IOException {
        NodeSetup setup = new NodeSetup(access, targets);
        for (NodeReport source : sources) {
            setup.copyUsers(source);
            setup.copyScripts(source);
        }
    }

    /** Keeps the users that a target has, because they come from the options of its machine. */
    private void copyUsers(NodeReport source) throws IOException {
        List<Reply> users = send(source, "ACL", "LIST").elements();
        for (NodeReport target : targets) {
            List<String> known = send(target, "ACL", "USERS").elements().stream()
                    .map(Reply::text)
                    .toList();
            for (Reply user : users) {
                String definition = user.text().substring("user ".length());
                if (!known.contains(definition.split(" ", 2)[0])) {
                    send(target, ("ACL SETUSER " + definition).split(" "));
                }
            }
        }
    }

    private void copyScripts(NodeReport source) throws IOException {
        String sha = "";
        List<Reply> pairs;
        do {
            pairs = send(source, SlotRequest.SCRIPTS.command(sha).toArray(String[]::new))
                    .elements();
            for (int i = 0; i + 1 < pairs.size() && scripts.size() < MAX_SCRIPTS; i += 2) {
                sha = pairs.get(i).text();
                if (scripts.add(sha)) {
                    for (NodeReport target : targets) {
                        send(target, "SCRIPT", "LOAD", pairs.get(i + 1).text());
                    }
                }
            }
        } while (!pairs.isEmpty() && scripts.size() < MAX_SCRIPTS);
    }

    /** Sends words that have one character per byte, as the texts of replies do. */
    private Reply send(NodeReport node, String... words) throws IOException {
        byte[][] command = Arrays.stream(words)
                .map(word -> word.getBytes(StandardCharsets.ISO_8859_1))
                .toArray(byte[][]::new);
        return SocketConnection.require(
                words[0] + " " + words[1] + " on " + node.address(),
                access.call(node.address(), NodeAccess.REPLY_TIMEOUT, command));
    }
}
