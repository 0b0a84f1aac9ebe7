package io.clusterjar.cli.remote;

import io.clusterjar.cli.api.ApiClient;
import io.clusterjar.cli.api.Json;
import io.clusterjar.internal.fault.spec.FaultTable;
import io.clusterjar.internal.fault.spec.FaultType;
import io.clusterjar.internal.fault.spec.Parameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The {@code inject} command, which takes any fault in the text form. */
@Command(
        name = "inject",
        description = {
            "Inject any kind of fault, written as in a step of a fault plan.",
            "",
            "A target is node-1, sentinel-1, client(NAME), master(KEY), replica(KEY), masters, replicas,",
            "minority, sentinels, clients, all or rest. Separate several with commas."
        })
final class InjectCommand extends JsonCommand {
    private static final int WIDTH = 98;

    /** An option whose quotes the shell has removed. */
    private static final Pattern UNQUOTED = Pattern.compile("(\\w+)=([^\"]*\\s[^\"]*)");

    @Parameters(arity = "1..*", paramLabel = "FAULT", description = "The kind, its targets and its options.")
    private List<String> text = new ArrayList<>();

    /** Returns the end of the help: the kinds with their parameters, and examples. */
    static String[] footer() {
        List<String> lines = new ArrayList<>(List.of("", "Kinds:"));
        for (FaultType type : FaultTable.all()) {
            if (type.isInjectable()) {
                lines.addAll(describe(type));
            }
        }
        lines.addAll(List.of(
                "",
                "Examples:",
                "  clusterjar inject loss node-1 probability=0.1",
                "  clusterjar inject crash \"master(cart:42)\"",
                "  clusterjar inject request commands=GET first=3 error=LOADING"));
        return lines.toArray(String[]::new);
    }

    private static List<String> describe(FaultType type) {
        List<String> lines = new ArrayList<>();
        String line = "  " + type.name();
        for (Parameter parameter : type.parameters()) {
            String word = parameter.name().equals("java") ? "" : " " + usage(parameter); // only describes a callback
            if (line.length() + word.length() > WIDTH) {
                lines.add(line);
                line = "         ";
            }
            line += word;
        }
        lines.addAll(List.of(line, "      " + type.summary()));
        return lines;
    }

    private static String usage(Parameter parameter) {
        String choices = String.join(parameter.isList() ? "," : "|", parameter.choiceNames());
        String value =
                choices.isEmpty() ? parameter.type().name() : choices.replaceFirst("^(.{60}\\S*?[,|]).+", "$1...");
        String usage = parameter.isPositional()
                ? parameter.name().toUpperCase(Locale.ROOT)
                : parameter.name() + "=" + (parameter.type() == Parameter.Type.BOOLEAN ? "true" : value);
        return parameter.isRequired() ? usage : "[" + usage + "]";
    }

    @Override
    JsonNode request(ApiClient api) {
        StringJoiner fault = new StringJoiner(" ");
        for (String word : text) {
            Matcher option = UNQUOTED.matcher(word);
            fault.add(
                    option.matches() ? option.group(1) + "=\"" + option.group(2).replace("\\", "\\\\") + '"' : word);
        }
        return api.post("/v1/faults", Json.object().put("text", fault.toString()));
    }

    @Override
    String summary(JsonNode response) {
        List<String> ids = response.hasNonNull("fault")
                ? List.of()
                : response.path("faults").findValuesAsString("id");
        return super.summary(response) + (ids.isEmpty() ? "" : " (faults " + String.join(", ", ids) + ")");
    }
}
