package io.clusterjar.engine.site.backup;

import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.Keyspace;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.util.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The value of {@link ReservedKeys#UNFINISHED_RESTORE}. Earlier versions wrote only the first line.
 *
 * <pre>
 * Restoring FILE. The old data is in FILE
 * Member: HOST:PORT
 * Interim: FILE
 * </pre>
 *
 * @param file the backup, or an empty string if the value has another format
 * @param oldData the data from before the first unfinished attempt, or an empty string if there was none
 * @param interim the files with the data between two attempts, which clients may have changed
 */
public record RestoreNote(String file, String oldData, String member, List<String> interim) {
    private static final String RESTORING = "Restoring ";
    private static final String OLD_DATA = ". The old data is in ";
    private static final String MEMBER = "Member: ";
    private static final String INTERIM = "Interim: ";
    private static final int MAX_INTERIM_FILES = 100;

    /** Returns the note of a node, or null if it has no unfinished restore. */
    public static @Nullable RestoreNote of(Keyspace keys) {
        KeyEntry entry = keys.db(0).find(Bytes.latin1(ReservedKeys.UNFINISHED_RESTORE));
        if (entry == null) {
            return null;
        }
        return parse(entry.value() instanceof StringValue text ? text.toBytes() : new byte[0]);
    }

    /** Accepts any value, because a client can write the key. */
    public static RestoreNote parse(byte[] value) {
        String text = new String(value, StandardCharsets.UTF_8);
        String files = fields(text, RESTORING).findFirst().orElse("");
        int split = files.indexOf(OLD_DATA);
        return new RestoreNote(
                split < 0 ? files : files.substring(0, split),
                split < 0 ? "" : files.substring(split + OLD_DATA.length()),
                fields(text, MEMBER).findFirst().orElse("HOST:PORT"),
                fields(text, INTERIM).limit(MAX_INTERIM_FILES).toList());
    }

    private static Stream<String> fields(String text, String prefix) {
        return text.lines().filter(line -> line.startsWith(prefix)).map(line -> line.substring(prefix.length()));
    }

    public byte[] toBytes() {
        return Bytes.utf8(RESTORING + file + (oldData.isEmpty() ? "" : OLD_DATA + oldData) + "\n" + MEMBER + member
                + interim.stream().map(each -> "\n" + INTERIM + each).collect(Collectors.joining()));
    }

    /** Returns the commands that finish and undo the restore, as a clause. */
    public String remedy() {
        if (file.isEmpty()) {
            return "repeat it with --replace";
        }
        return "finish it with " + command(file)
                + (oldData.isEmpty() ? " (the target was empty)" : " or undo it with " + command(oldData))
                + ", with the same login options (--member can be any running machine)";
    }

    /** Returns a sentence about the interim files, which starts with a full stop, or an empty string. */
    public String describeInterim() {
        return interim.isEmpty() ? "" : ". Clients' writes between its attempts are in " + String.join(", ", interim);
    }

    private String command(String source) {
        return "`clusterjar edge restore " + quote(source) + " --replace --member " + quote(member) + "`";
    }

    private static String quote(String word) {
        return word.matches("[\\w./:-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
