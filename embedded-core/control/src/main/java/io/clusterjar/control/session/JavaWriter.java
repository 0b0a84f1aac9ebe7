package io.clusterjar.control.session;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.Endpoint;
import io.clusterjar.ProxyNode;
import io.clusterjar.SentinelNode;
import java.time.Duration;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Prints the statements of one method in order, and collects what they need. Not thread-safe. */
public final class JavaWriter {
    private final TopologyStrategy topology;
    private final Predicate<Code.Variable> needed;
    private final Set<Code.Variable> declared = new HashSet<>();
    private final Set<String> imports = new TreeSet<>();
    private final Set<String> staticImports = new TreeSet<>();
    private final Set<String> helpers = new LinkedHashSet<>();

    /** Creates a writer that declares only the variables that are {@code needed}. */
    public JavaWriter(TopologyStrategy topology, Predicate<Code.Variable> needed) {
        this.topology = topology;
        this.needed = needed;
    }

    /** Returns the source of statements, one per line. */
    public String write(List<Code> statements) {
        return join(statements, "\n");
    }

    /** Returns the import declarations that the source so far needs. */
    public String imports() {
        return String.join("", staticImports) + (staticImports.isEmpty() ? "" : "\n") + String.join("", imports);
    }

    /** Returns the methods that the source so far calls. */
    public List<String> helpers() {
        return List.copyOf(helpers);
    }

    /** Makes later statements independent of one that is no longer shown. */
    void forget(Code statement) {
        statement.declared().ifPresent(declared::remove);
    }

    private String join(List<?> values, String separator) {
        return values.stream().map(this::print).collect(Collectors.joining(separator));
    }

    private String print(Object value) {
        return switch (value) {
            case Code code -> fill(code);
            case List<?> list -> join(list, ", ");
            case Endpoint endpoint -> endpoint(endpoint);
            case Code.Element element -> element(element);
            case String text -> Quoting.java(text);
            case Class<?> type -> imported(type.getCanonicalName());
            case Enum<?> constant -> print(constant.getDeclaringClass()) + "." + constant.name();
            case Duration duration -> {
                imported(Duration.class.getName());
                yield Durations.java(duration);
            }
            case Long number -> number + (number == number.intValue() ? "" : "L");
            default -> ((Number) value).toString();
        };
    }

    private String element(Code.Element element) {
        return switch (element) {
            case Code.Verbatim(String source) -> source;
            case Code.Type(String name) -> imported(name);
            case Code.Variable(String name) -> name;
            case Code.Declaration(Class<?> type, Code.Variable variable, Code value) -> {
                String expression = fill(value);
                yield needed.test(variable) && declared.add(variable)
                        ? print(type) + " " + variable.name() + " = " + expression
                        : expression;
            }
            case Code.IfDeclared(Code.Variable variable, Code then, Code otherwise) ->
                fill(declared.contains(variable) ? then : otherwise);
            case Code.StaticMethod(String type, String name) -> {
                staticImports.add("import static " + type + "." + name + ";\n");
                yield name;
            }
            case Code.Helper(String name, Code source) -> {
                helpers.add(fill(source));
                yield name;
            }
        };
    }

    private String imported(String name) {
        imports.add("import " + name + ";\n");
        return name.substring(name.lastIndexOf('.') + 1);
    }

    /** An argument of several lines gets the indentation of the line in which it starts. */
    private String fill(Code code) {
        StringBuilder source = new StringBuilder();
        Iterator<?> arguments = code.arguments().iterator();
        for (int i = 0; i < code.template().length(); i++) {
            char c = code.template().charAt(i);
            if (c == '$') {
                String line = source.substring(source.lastIndexOf("\n") + 1);
                source.append(print(arguments.next()).replace("\n", line.isBlank() ? "\n" + line : "\n"));
            } else {
                source.append(c == '#' ? topology.variable() : String.valueOf(c));
            }
        }
        return source.toString();
    }

    private String endpoint(Endpoint endpoint) {
        return switch (endpoint) {
            case ClusterNode node -> {
                Code.Variable variable = Code.Variable.of(node);
                yield declared.contains(variable) ? variable.name() : fill(Code.of("#.node($)", node.name()));
            }
            case ClientView view -> fill(Code.of("#.clientView($)", view.name()));
            case SentinelNode sentinel ->
                fill(Code.of("#.sentinel($)", topology.sentinels().indexOf(sentinel)));
            case ProxyNode proxy ->
                fill(Code.of(
                        "#.servers().stream().filter(server -> server.name().equals($)).findFirst().orElseThrow()",
                        proxy.name()));
        };
    }
}
