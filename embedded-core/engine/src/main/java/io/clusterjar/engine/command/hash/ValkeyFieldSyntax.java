package io.clusterjar.engine.command.hash;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.hash.FieldRequest.Option;
import io.clusterjar.engine.protocol.Args;

/** Parses the commands with a {@code FIELDS} block, with Valkey's errors in Valkey's order. */
final class ValkeyFieldSyntax {
    static final String WRONG_COUNT = "ERR numfields should be greater than 0 and match the provided number of fields";

    private ValkeyFieldSyntax() {}

    /** Parses {@code key FIELDS numfields field...}. Valkey does not check the keyword. */
    static FieldRequest fieldsOnly(Args args, String wrongCount) {
        FieldRequest request = new FieldRequest();
        parseBlock(args, 2, 1, request, wrongCount);
        return request;
    }

    /** Parses the {@code HEXPIRE} family. */
    static FieldRequest expire(Call call, String command, Option unit) {
        Args args = call.args();
        FieldRequest request = new FieldRequest();
        int keywordArg = findKeyword(args, 3);
        for (int at = 3; at < keywordArg; at++) {
            Option option = Option.at(args, at);
            if (option == null || !option.isTtlCondition()) {
                throw new CommandError("ERR Unsupported option " + FieldCommands.quoted(args, at));
            }
            request.options.add(option);
        }
        if (request.has(Option.NX) && request.options.size() > 1) {
            throw new CommandError("ERR NX and XX, GT or LT options at the same time are not compatible");
        }
        if (request.has(Option.GT) && request.has(Option.LT)) {
            throw new CommandError("ERR GT and LT options at the same time are not compatible");
        }
        parseBlock(args, keywordArg, 1, request, WRONG_COUNT);
        request.ttlOption = unit;
        request.timeArg = 2;
        request.parseTime(call, command);
        return request;
    }

    /** Parses {@code HSETEX} if {@code sets} is true, otherwise {@code HGETEX}. The time is not parsed yet. */
    static FieldRequest getOrSet(Args args, boolean sets) {
        FieldRequest request = new FieldRequest();
        int keywordArg = findKeyword(args, 1); // Valkey mistakes a key named FIELDS for the keyword
        for (int at = 2; at < keywordArg; at++) {
            Option option = Option.at(args, at);
            if (option == null) {
                throw CommandError.syntax();
            }
            if (sets && isCondition(option)) {
                request.options.add(option);
                continue;
            }
            boolean valid =
                    option.takesTime() ? at + 1 < keywordArg : option == (sets ? Option.KEEPTTL : Option.PERSIST);
            if (!valid || (request.ttlOption != null && request.ttlOption != option)) {
                throw CommandError.syntax();
            }
            request.ttlOption = option;
            if (option.takesTime()) {
                request.timeArg = ++at;
            }
        }
        if ((request.has(Option.NX) && request.has(Option.XX))
                || (request.has(Option.FNX) && request.has(Option.FXX))) {
            throw CommandError.syntax();
        }
        parseBlock(args, keywordArg, sets ? 2 : 1, request, WRONG_COUNT);
        return request;
    }

    /** Returns true for the conditions of {@code HSETEX}. */
    static boolean isCondition(Option option) {
        return option == Option.NX || option == Option.XX || option == Option.FNX || option == Option.FXX;
    }

    private static int findKeyword(Args args, int firstArg) {
        for (int at = firstArg; at < args.count() - 1; at++) {
            if (args.is(at, "fields")) {
                return at;
            }
        }
        throw new CommandError(WRONG_COUNT);
    }

    private static void parseBlock(Args args, int keywordArg, int argsPerField, FieldRequest request, String wrong) {
        long count = NumericArgs.parseLong(args, keywordArg + 1);
        request.firstArg = keywordArg + 2;
        int remaining = args.count() - request.firstArg;
        if (count <= 0 || count > remaining || count * argsPerField != remaining) {
            throw new CommandError(wrong);
        }
        request.count = (int) count;
    }
}
