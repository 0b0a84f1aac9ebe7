package io.clusterjar.internal.settings;

import io.clusterjar.engine.config.IncludePattern;
import java.io.File;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the files for a path in a configuration file. A relative path starts at the file that contains it, or else at
 * the top-level file. An absolute path is also looked up in those two places by its last elements, longest first, which
 * finds a copy of a production file.
 */
public final class FileLookup {
    private static final IncludePattern.Tree<UserFile> TREE = new UserTree();

    private final UserFile root;
    private final boolean prefersCopies;

    /** @param prefersCopies true in a test, where a file at the absolute path may belong to an installed server */
    public FileLookup(UserFile root, boolean prefersCopies) {
        this.root = root;
        this.prefersCopies = prefersCopies;
    }

    /** Returns the existing files that a name or pattern in the file {@code from} selects. */
    public List<UserFile> find(UserFile from, String name) {
        String slashes = name.replace(File.separatorChar, '/');
        List<UserFile> named = List.of();
        if (!slashes.startsWith("//")) { // Windows would contact the host of a UNC path
            named = expand(from, slashes);
            named = named.isEmpty() ? expand(root, slashes) : named;
        }
        if (!slashes.matches("(/|[A-Za-z]:/).*") || !(prefersCopies || named.isEmpty())) {
            return named;
        }
        for (String tail : tails(slashes)) {
            boolean isNamed = false;
            for (UserFile beside : List.of(from, root)) {
                List<UserFile> found = new ArrayList<>(expand(beside, tail));
                found.removeAll(List.of(from, root));
                if (!found.isEmpty() && !named.containsAll(found)) {
                    return found;
                }
                isNamed |= !found.isEmpty();
            }
            if (isNamed) {
                break; // the path leads to the test's own files, so a shorter tail would find a namesake
            }
        }
        return named;
    }

    private static List<String> tails(String path) {
        List<String> tails = new ArrayList<>();
        for (int at = path.indexOf('/'); at >= 0; at = path.indexOf('/', at + 1)) {
            String tail = path.substring(at + 1);
            // A tail such as *.conf would match unrelated files.
            if (!tail.isEmpty() && !tail.startsWith("/") && !IncludePattern.isPattern(tail.split("/", 2)[0])) {
                tails.add(tail);
            }
        }
        return tails;
    }

    private static List<UserFile> expand(UserFile beside, String pattern) {
        return IncludePattern.expand(TREE, beside.child(".."), pattern).stream()
                .filter(UserFile::exists)
                .toList();
    }

    private static final class UserTree implements IncludePattern.Tree<UserFile> {
        @Override
        public UserFile resolve(UserFile directory, String name) {
            return directory.child(name);
        }

        @Override
        public List<String> list(UserFile directory) {
            return directory.list();
        }

        @Override
        public boolean isFile(UserFile file) {
            return file.exists() && !file.isDirectory();
        }
    }
}
