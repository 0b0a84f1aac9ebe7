package io.clusterjar.control.fault;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.ClusterNode;
import io.clusterjar.Fault;
import io.clusterjar.Moment;
import io.clusterjar.RedisError;
import io.clusterjar.RequestFault;
import io.clusterjar.When;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.Session;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The effect of a request fault. Exactly one field is set. */
record RequestEffect(
        @JsonPropertyDescription("Replies with an error: a standard code such as LOADING, or a whole line.") @Nullable
        String error,

        @JsonPropertyDescription("Delays the request by this much cluster time.") @Nullable
        Duration delay,

        @JsonPropertyDescription("Closes the connection at this moment.") @Nullable
        Moment drop,

        @JsonPropertyDescription("Crashes the node at this moment.") @Nullable
        Moment crash,

        @JsonPropertyDescription("Replies with a MOVED redirect to this node.") @Nullable
        String moved,

        @JsonPropertyDescription("Replies with an ASK redirect to this node.") @Nullable
        String ask,

        @JsonPropertyDescription("Replies with OK or with null.") @Nullable
        FixedReply reply,

        @JsonPropertyDescription("Replies with this string.") @Nullable
        String string,

        @JsonPropertyDescription("Replies with this integer.") @Nullable
        Long integer,

        @JsonPropertyDescription("Replies with this array of strings.") @Nullable
        List<String> array) {

    private static final List<String> FIELDS =
            List.of("error", "delay", "drop", "crash", "moved", "ask", "reply", "string", "integer", "array");

    enum FixedReply {
        OK,
        NIL
    }

    Expression<? extends Fault> inject(Session session, Expression<When> when) {
        Fields.atMostOne(this, "effect.", FIELDS);
        if (error != null) {
            return answerError(when, Fields.text("effect.error", error));
        } else if (delay != null) {
            Duration duration = Fields.positive("effect.delay", delay);
            return when.call(requests -> requests.delay(duration), "delay", duration);
        } else if (drop != null) {
            Moment moment = drop;
            return when.call(requests -> requests.dropConnection(moment), "dropConnection", moment);
        } else if (crash != null) {
            Moment moment = crash;
            return when.call(requests -> requests.crashNode(moment), "crashNode", moment);
        } else if (moved != null) {
            ClusterNode node = session.node("effect.moved", moved);
            return when.call(requests -> requests.answerMoved(node), "answerMoved", Expression.of(session, node));
        } else if (ask != null) {
            ClusterNode node = session.node("effect.ask", ask);
            return when.call(requests -> requests.answerAsk(node), "answerAsk", Expression.of(session, node));
        }
        return answer(when);
    }

    private static Expression<RequestFault> answerError(Expression<When> when, String text) {
        for (RedisError standard : RedisError.values()) {
            if (standard.name().equalsIgnoreCase(text)) {
                return when.call(requests -> requests.answerError(standard), "answerError", standard);
            }
        }
        return Fields.attribute(
                "effect.error", () -> when.call(requests -> requests.answerError(text), "answerError", text));
    }

    private Expression<RequestFault> answer(Expression<When> when) {
        if (reply == FixedReply.OK) {
            return when.call(When::answerOk, "answerOk");
        } else if (reply == FixedReply.NIL) {
            return new Expression<>(when.value().answer(null), when.java().plus(".answer(null)"));
        } else if (string != null) {
            String text = Fields.text("effect.string", string);
            return when.call(requests -> requests.answer(text), "answer", text);
        } else if (integer != null) {
            return when.call(requests -> requests.answer(integer), "answer", integer);
        } else if (array != null) {
            Fields.text("effect.array", String.join(",", array));
            Expression<List<String>> list = new Expression<>(array, Code.of("$.of($)", List.class, array));
            return when.call(requests -> requests.answer(list.value()), "answer", list);
        }
        throw ApiException.invalid("effect", "effect must have one of the fields " + FIELDS);
    }
}
