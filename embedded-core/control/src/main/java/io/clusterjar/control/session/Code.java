package io.clusterjar.control.session;

import io.clusterjar.ClusterNode;
import io.clusterjar.Endpoint;
import io.clusterjar.RedisErrorException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Java source as a value, which {@link JavaWriter} prints. Its imports and the nodes and variables that it uses follow
 * from its arguments.
 *
 * @param template source in which {@code #} stands for the deployment and each {@code $} for the next argument
 * @param arguments strings, numbers, durations, enum constants, classes, endpoints, other code, {@link Element}s,
 *     and lists of these, which are separated by commas
 */
public record Code(String template, List<?> arguments) {
    private static final int MAX_COMMENT_CHARS = 105;

    /** An argument that stands for a piece of source instead of a value. */
    public sealed interface Element {}

    /** Source that is printed unchanged. It must not contain users' text. */
    public record Verbatim(String source) implements Element {}

    /** A class that this module cannot name, by its qualified name. */
    public record Type(String name) implements Element {}

    /** A statically imported method of a class. */
    public record StaticMethod(String type, String name) implements Element {}

    /** A method that the generated class must declare. */
    public record Helper(String name, Code source) implements Element {}

    /** A local variable. */
    public record Variable(String name) implements Element {
        /** Returns the variable of an added node. Node names are not reused, so a replay can have other ones. */
        public static Variable of(ClusterNode node) {
            return new Variable(node.name().replace("-", ""));
        }

        /** Returns the variable of the fault with this ID. */
        public static Variable ofFault(long id) {
            return new Variable("fault" + id);
        }
    }

    /** An expression whose value is assigned to a new variable, unless that variable exists. */
    public record Declaration(Class<?> type, Variable variable, Code value) implements Element {}

    /** Code that uses a variable, with the alternative for source that does not declare it. */
    public record IfDeclared(Variable variable, Code then, Code otherwise) implements Element {}

    /** Returns the code for a template and its arguments. */
    public static Code of(String template, Object... arguments) {
        return new Code(template, List.of(arguments));
    }

    /**
     * Returns a line comment of printable ASCII. Unicode escapes are broken up, because the compiler translates them
     * even in comments.
     */
    public static Code comment(String text) {
        String line = text.replaceAll("[^ -~]", "?").replace("\\u", "\\ u");
        return of(
                "// $",
                new Verbatim(
                        line.length() > MAX_COMMENT_CHARS ? line.substring(0, MAX_COMMENT_CHARS - 3) + "..." : line));
    }

    /** Returns this code followed by more. */
    public Code plus(String more, Object... moreArguments) {
        return new Code(
                template + more,
                Stream.concat(arguments.stream(), Stream.of(moreArguments)).toList());
    }

    /** Returns this expression followed by the call of a method. */
    public Code call(String method, Object... methodArguments) {
        return plus("." + method + "($)", List.of(methodArguments));
    }

    /** Returns a statement that assigns this expression to a new variable. */
    public Code assignTo(Class<?> type, Variable variable) {
        return of("$;", new Declaration(type, variable, this));
    }

    /** Returns this statement in a block that catches an error reply, for the given reason. */
    public Code ignoringErrorReply(String reason) {
        return of("try {\n    $\n} catch ($ e) {\n    $\n}", this, RedisErrorException.class, comment(reason));
    }

    /** Returns true for a comment. */
    public boolean isComment() {
        return template.startsWith("//");
    }

    /** Returns the variable that this statement declares. */
    public Optional<Variable> declared() {
        return arguments.stream()
                .filter(Declaration.class::isInstance)
                .map(found -> ((Declaration) found).variable())
                .findFirst();
    }

    /** Returns the values, endpoints and variables that the code uses, at any depth. A node implies its variable. */
    public Stream<Object> operands() {
        return parts(arguments).filter(part -> !(part instanceof Code));
    }

    /** Estimates the calls and arguments, which determine the size of the bytecode. An endpoint is one of each. */
    public long callsAndArguments() {
        return parts(this)
                .mapToLong(part -> part instanceof Code code
                        ? code.template.chars().filter(c -> c == '(').count()
                        : part instanceof Endpoint && !(part instanceof ClusterNode) ? 2 : 1) // a node has two parts
                .sum();
    }

    private static Stream<Object> parts(Object argument) {
        return switch (argument) {
            case List<?> list -> list.stream().flatMap(Code::parts);
            case Code code -> Stream.concat(Stream.of(code), parts(code.arguments));
            case Declaration declaration -> parts(declaration.value());
            case IfDeclared choice -> parts(choice.then());
            case ClusterNode node -> Stream.of(node, Variable.of(node));
            default -> Stream.of(argument);
        };
    }
}
