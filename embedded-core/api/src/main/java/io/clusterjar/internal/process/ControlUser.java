package io.clusterjar.internal.process;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * The ACL user through which a deployment controls its server processes. It is defined only if the application
 * redefines the default user, which may then be disabled or restricted. Immutable.
 */
final class ControlUser {
    private static final String NAME = "clusterjar-control";

    private final String password = UUID.randomUUID().toString();

    /** Returns the {@code user} lines of a configuration file or ACL file, followed by this user if it is needed. */
    List<String> addTo(List<String> lines) {
        if (lines.stream().noneMatch(line -> defines(line, "default"))) {
            return lines;
        }
        List<String> all = new ArrayList<>(lines);
        all.add("user " + NAME + " on >" + password + " ~* &* +@all");
        return all;
    }

    /** Returns the content of an ACL file, with this user appended if it is needed. */
    byte[] addTo(byte[] aclFile) {
        return Bytes.latin1(String.join("\n", addTo(Bytes.text(aclFile).lines().toList())) + "\n");
    }

    /** Returns the arguments of {@code AUTH} for the control connection. They are empty if it needs no password. */
    List<String> credentials(ServerConfig config, Disk disk) {
        String fileName = config.text(ConfigKey.ACLFILE);
        byte[] aclFile = fileName.isEmpty() ? null : disk.read(fileName);
        boolean exists = aclFile == null
                ? config.users().stream().anyMatch(user -> defines("user " + user, "default"))
                : Bytes.text(aclFile).lines().anyMatch(line -> defines(line, NAME));
        return exists ? List.of(NAME, password) : ServerController.defaultCredentials(config);
    }

    private static boolean defines(String line, String user) {
        String[] args = line.strip().split("\\s+", 3);
        return args.length > 1 && args[0].equals("user") && args[1].equals(user);
    }
}
