package io.clusterjar.control.session;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.Endpoint;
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
        if (value instanceof Code code) {
            return fill(code);
        } else if (value instanceof List<?> list) {
            return join(list, ", ");
        } else if (value instanceof Endpoint endpoint) {
            return endpoint(endpoint);
        } else if (value instanceof Code.Verbatim verbatim) {
            return verbatim.source();
        } else if (value instanceof Code.Variable variable) {
            return variable.name();
        } else if (value instanceof Code.Declaration declaration) {
            String expression = fill(declaration.value());
            return needed.test(declaration.variable()) && declared.add(declaration.variable())
                    ? print(declaration.type()) + " " + declaration.variable().name() + " = " + expression
                    : expression;
        } else if (value instanceof Code.IfDeclared choice) {
            return fill(declared.contains(choice.variable()) ? choice.then() : choice.otherwise());
        } else if (value instanceof Code.StaticMethod method) {
            staticImports.add("import static " + method.type() + "." + method.name() + ";\n");
            return method.name();
        } else if (value instanceof Code.Helper helper) {
            helpers.add(fill(helper.source()));
            return helper.name();
        }
        return literal(value);
    }

    private String literal(Object value) {
        if (value instanceof String text) {
            return Quoting.java(text);
        } else if (value instanceof Code.Type type) {
            return imported(type.name());
        } else if (value instanceof Class<?> type) {
            return imported(type.getCanonicalName());
        } else if (value instanceof Enum<?> constant) {
            return literal(constant.getDeclaringClass()) + "." + constant.name();
        } else if (value instanceof Duration duration) {
            imported(Duration.class.getName());
            return Durations.java(duration);
        } else if (value instanceof Long number) {
            return number + (number == number.intValue() ? "" : "L");
        }
        return ((Number) value).toString();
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
        if (endpoint instanceof ClusterNode node) {
            Code.Variable variable = Code.Variable.of(node);
            return declared.contains(variable) ? variable.name() : fill(Code.of("#.node($)", node.name()));
        } else if (endpoint instanceof ClientView) {
            return fill(Code.of("#.clientView($)", endpoint.name()));
        } else if (endpoint instanceof SentinelNode sentinel) {
            return fill(Code.of("#.sentinel($)", topology.sentinels().indexOf(sentinel)));
        }
        return fill(Code.of(
                "#.servers().stream().filter(server -> server.name().equals($)).findFirst().orElseThrow()",
                endpoint.name()));
    }
}
