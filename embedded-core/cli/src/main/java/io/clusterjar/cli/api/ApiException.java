package io.clusterjar.cli.api;

import io.clusterjar.cli.support.CommandException;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Thrown if the control API answers with an error status. */
public final class ApiException extends CommandException {
    private static final long serialVersionUID = 1L;

    /** A quoted value of the user, which stays as it is, or a field in backticks, with or without a value. */
    private static final Pattern MENTION = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|`(\\w+)(?:=([^`]*))?`");

    private final int status;
    private final String field;

    ApiException(int status, String message, String field) {
        super(message);
        this.field = field;
        this.status = status;
    }

    /**
     * Returns this error with other names for the request's fields. A message of the API starts with the field that
     * caused the error, and has any other field in backticks.
     *
     * @param names the names by field, or by {@code field=value} if that combination has its own
     */
    public ApiException withNames(Map<String, String> names) {
        String message = String.valueOf(getMessage());
        String name = field.replaceFirst("\\[.*", ""); // an element stands for its list
        Matcher start = Pattern.compile(Pattern.quote(name) + "(\\[\\d+])?[= ]").matcher(message);
        if (names.containsKey(name) && start.lookingAt()) {
            message = names.get(name) + " " + message.substring(start.end());
        }
        message = MENTION.matcher(message).replaceAll(mention -> Matcher.quoteReplacement(rename(mention, names)));
        return new ApiException(status, message, "");
    }

    private static String rename(MatchResult mention, Map<String, String> names) {
        String name = mention.group(1);
        if (name == null) {
            return mention.group();
        }
        String label = names.getOrDefault(name, name);
        String value = mention.group(2);
        return value == null ? label : names.getOrDefault(name + "=" + value, label + " " + value);
    }

    /** Returns the HTTP status. */
    public int status() {
        return status;
    }
}
