package io.clusterjar.docs;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import io.clusterjar.testing.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * The public types and members of the exported packages of all modules. It parses the sources, because no module has
 * all of them and their libraries on its class path. Types with the same simple name count as one.
 */
final class PublicApi {
    private static final Pattern EXPORT = Pattern.compile("exports ([\\w.]+);");

    /** The API of the modules that have no descriptor. */
    private static final List<String> OTHER_PACKAGES = List.of("io.clusterjar.spring", "io.clusterjar.agent");

    private final Set<String> qualifiedNames = new HashSet<>();
    private final Set<String> publicTypes = new HashSet<>();
    private final Map<String, Set<String>> members = new HashMap<>();
    private final Map<String, Set<String>> supertypes = new HashMap<>();

    PublicApi() throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, UTF_8)) {
            JavacTask task = (JavacTask)
                    compiler.getTask(null, files, null, null, null, files.getJavaFileObjectsFromPaths(sources()));
            for (CompilationUnitTree unit : task.parse()) {
                for (Tree declaration : unit.getTypeDecls()) {
                    if (declaration instanceof ClassTree type) {
                        add(unit.getPackageName().toString(), type, isPublic(type.getModifiers()));
                    }
                }
            }
        }
    }

    /** Takes a simple or a qualified name. */
    boolean hasType(String name) {
        return publicTypes.contains(name) || qualifiedNames.contains(name);
    }

    /** Returns whether a type declares or inherits a method, a field, a record component or a nested type. */
    boolean hasMember(String type, String name) {
        return members.getOrDefault(type, Set.of()).contains(name)
                || supertypes.getOrDefault(type, Set.of()).stream().anyMatch(parent -> hasMember(parent, name));
    }

    /** Returns whether a type or a member of any type has this name. */
    boolean has(String name) {
        return hasType(name) || publicTypes.stream().anyMatch(type -> hasMember(type, name));
    }

    private void add(String owner, ClassTree type, boolean visible) {
        String name = type.getSimpleName().toString();
        if (visible) {
            publicTypes.add(name);
            qualifiedNames.add(owner + "." + name);
        }
        Stream.concat(Stream.ofNullable(type.getExtendsClause()), type.getImplementsClause().stream())
                .map(parent -> parent.toString().replaceFirst("<.*", ""))
                .filter(parent -> !parent.equals(name))
                .forEach(supertypes.computeIfAbsent(name, _ -> new HashSet<>())::add);
        Set<String> names = members.computeIfAbsent(name, _ -> new HashSet<>());
        boolean isInterface = type.getKind() == Tree.Kind.INTERFACE || type.getKind() == Tree.Kind.ANNOTATION_TYPE;
        for (Tree member : type.getMembers()) {
            if (member instanceof MethodTree method && (isInterface || isPublic(method.getModifiers()))) {
                names.add(method.getName().toString());
            } else if (member instanceof VariableTree field
                    && (isInterface || type.getKind() == Tree.Kind.RECORD || isPublic(field.getModifiers()))) {
                names.add(field.getName().toString());
            } else if (member instanceof ClassTree nested && (isInterface || isPublic(nested.getModifiers()))) {
                names.add(nested.getSimpleName().toString());
                add(owner + "." + name, nested, visible);
            }
        }
    }

    private static boolean isPublic(ModifiersTree modifiers) {
        return modifiers.getFlags().contains(Modifier.PUBLIC);
    }

    private static List<Path> sources() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (Path src : Repository.sourceDirectories()) {
            Path root = src.resolve("main/java");
            Path descriptor = root.resolve("module-info.java");
            List<String> packages = Files.exists(descriptor)
                    ? EXPORT.matcher(Files.readString(descriptor))
                            .results()
                            .map(export -> export.group(1))
                            .toList()
                    : OTHER_PACKAGES;
            for (String name : packages) {
                Path directory = root.resolve(name.replace('.', '/'));
                if (Files.isDirectory(directory)) {
                    try (Stream<Path> files = Files.list(directory)) {
                        files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
                    }
                }
            }
        }
        return sources;
    }
}
