package io.clusterjar.engine.command.hash;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.hash.FieldRequest.Option;
import io.clusterjar.engine.profile.HashFeature;
import io.clusterjar.engine.protocol.Args;

/** Parses the commands with a {@code FIELDS} block, with Redis' errors in Redis' order. */
final class RedisFieldSyntax {
    private static final String NOT_POSITIVE = "ERR Parameter `numFields` should be greater than 0";
    private static final String MISSING_FIELDS = "ERR missing FIELDS argument";

    private RedisFieldSyntax() {}

    /** Parses {@code key FIELDS numfields field...}. */
    static FieldRequest fieldsOnly(Args args) {
        FieldRequest request = new FieldRequest();
        parseLastBlock(args, 2, request, "ERR Number of fields must be a positive integer");
        return request;
    }

    private static void parseLastBlock(Args args, int keywordArg, FieldRequest request, String notPositive) {
        if (!args.is(keywordArg, "fields")) {
            throw new CommandError("ERR Mandatory argument FIELDS is missing or not at the right position");
        }
        request.firstArg = keywordArg + 2;
        request.count = args.count() - request.firstArg;
        if (NumericArgs.parseLong(args, keywordArg + 1, 1, Long.MAX_VALUE, notPositive) != request.count) {
            throw new CommandError("ERR The `numfields` parameter must match the number of arguments");
        }
    }

    /** Parses the {@code HEXPIRE} family. */
    static FieldRequest expire(Call call, String command, Option unit) {
        Args args = call.args();
        FieldRequest request = new FieldRequest();
        request.ttlOption = unit;
        request.timeArg = 2;
        request.parseTime(call, command);
        if (call.profile().has(HashFeature.OPTIONS_AFTER_FIELDS)) {
            parseConditionsAndFields(args, request);
            return request;
        }
        Option condition = Option.at(args, 3);
        if (condition != null && condition.isTtlCondition()) {
            request.options.add(condition);
        }
        parseLastBlock(args, 3 + request.options.size(), request, NOT_POSITIVE);
        return request;
    }

    private static void parseConditionsAndFields(Args args, FieldRequest request) {
        for (int at = 3; at < args.count(); ) {
            if (args.is(at, "fields")) {
                checkFirstBlock(request);
                if (at + 2 >= args.count()) {
                    throw new CommandError("ERR FIELDS requires at least numfields and one field argument");
                }
                at = parseBlock(args, at, 1, request, NOT_POSITIVE);
                continue;
            }
            Option option = Option.at(args, at);
            if (option == null || !option.isTtlCondition()) {
                throw unknown(args, at);
            }
            request.options.add(option);
            at++;
        }
        if (request.firstArg == 0) {
            throw new CommandError(MISSING_FIELDS);
        }
        if (request.options.size() > 1) {
            throw new CommandError("ERR Multiple condition flags specified");
        }
    }

    /** Parses {@code HSETEX} if {@code sets} is true, otherwise {@code HGETEX}. */
    static FieldRequest getOrSet(Call call, boolean sets) {
        Args args = call.args();
        String command = sets ? "hsetex" : "hgetex";
        FieldRequest request = new FieldRequest();
        for (int at = 2; at < args.count(); ) {
            if (args.is(at, "fields")) {
                checkFirstBlock(request);
                if (at + 1 >= args.count()) {
                    throw new CommandError("ERR wrong number of arguments for '" + command + "' command");
                }
                at = parseBlock(args, at, sets ? 2 : 1, request, "ERR invalid number of fields");
            } else {
                at = parseOption(call, at, sets, request);
            }
        }
        if (request.firstArg == 0) {
            throw new CommandError(MISSING_FIELDS);
        }
        return request;
    }

    /** Parses one option and returns the index of the next argument. */
    private static int parseOption(Call call, int at, boolean sets, FieldRequest request) {
        Args args = call.args();
        Option option = Option.at(args, at);
        Option timeless = sets ? Option.KEEPTTL : Option.PERSIST;
        if (sets && (option == Option.FNX || option == Option.FXX)) {
            if (!request.options.isEmpty()) {
                throw new CommandError("ERR Only one of FXX or FNX arguments can be specified");
            }
            request.options.add(option);
            return at + 1;
        }
        if (option == null || !(option.takesTime() || option == timeless)) {
            throw unknown(args, at);
        }
        if (request.ttlOption != null) {
            throw new CommandError("ERR Only one of EX, PX, EXAT, PXAT or " + timeless + " arguments can be specified");
        }
        request.ttlOption = option;
        if (option == timeless) {
            return at + 1;
        }
        if (at + 1 >= args.count()) {
            throw new CommandError("ERR missing expire time");
        }
        request.timeArg = at + 1;
        request.parseTime(call, sets ? "hsetex" : "hgetex");
        return at + 2;
    }

    private static void checkFirstBlock(FieldRequest request) {
        if (request.firstArg != 0) {
            throw new CommandError("ERR FIELDS keyword specified multiple times");
        }
    }

    /** Parses a block that options may follow, and returns the index of the next argument. */
    private static int parseBlock(Args args, int keywordArg, int argsPerField, FieldRequest request, String invalid) {
        request.count = (int) NumericArgs.parseLong(args, keywordArg + 1, 1, Integer.MAX_VALUE, invalid);
        request.firstArg = keywordArg + 2;
        long end = request.firstArg + (long) request.count * argsPerField;
        if (end > args.count()) {
            throw new CommandError("ERR wrong number of arguments");
        }
        return (int) end;
    }

    private static CommandError unknown(Args args, int argIndex) {
        return new CommandError("ERR unknown argument: " + FieldCommands.quoted(args, argIndex));
    }
}
