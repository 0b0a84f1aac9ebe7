package io.clusterjar.engine.command.array;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.InvalidNumberException;
import io.clusterjar.engine.util.LongDouble;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code AROP}. The numeric operations skip elements that are not numbers, and reply with null if none remains. */
final class ArrayAggregates {
    private static final int DIGITS = 17;
    private static final int MIN_PLAIN_EXPONENT = -4;
    private static final List<String> OPERATIONS = List.of("sum", "min", "max", "and", "or", "xor", "match", "used");

    /** A parsed element. {@link LongDouble} has no sign for zero and infinity. */
    private record Operand(LongDouble value, boolean negative) {
        int compare(Operand other) {
            return value.isFinite() && other.value.isFinite()
                    ? value.toBigDecimal().compareTo(other.value.toBigDecimal())
                    : Integer.compare(infinity(), other.infinity());
        }

        /** Returns -1 or 1 for an infinity, otherwise 0. */
        int infinity() {
            return value.isFinite() ? 0 : negative ? -1 : 1;
        }
    }

    private ArrayAggregates() {}

    static CallOutcome arop(Call call) {
        Args args = call.args();
        long from = ArrayArgs.index(args, 2);
        long to = ArrayArgs.index(args, 3);
        String operation = OPERATIONS.stream()
                .filter(name -> args.is(4, name))
                .findFirst()
                .orElseThrow(() -> new CommandError("ERR unknown operation"));
        if (operation.equals("match") && args.count() != 6) {
            throw new CommandError("ERR MATCH requires a value argument");
        } else if (!operation.equals("match") && args.count() != 5) {
            throw ArrayArgs.wrongArity("arop");
        }
        Collection<byte[]> elements =
                ArrayArgs.readOrEmpty(call).range(from, to).values();
        Reply reply = call.reply();
        return switch (operation) {
            case "used" -> reply.integer(elements.size());
            case "match" -> {
                byte[] wanted = args.copy(5);
                yield reply.integer(elements.stream()
                        .filter(one -> Arrays.equals(one, wanted))
                        .count());
            }
            case "sum" -> sum(reply, elements);
            case "min" -> extreme(reply, elements, -1);
            case "max" -> extreme(reply, elements, 1);
            default -> bitwise(reply, elements, operation);
        };
    }

    private static @Nullable Operand parse(byte[] element) {
        try {
            return new Operand(LongDouble.parse(element, 0, element.length), element[0] == '-');
        } catch (InvalidNumberException _) {
            return null;
        }
    }

    private static CallOutcome sum(Reply reply, Collection<byte[]> elements) {
        Operand sum = null;
        for (byte[] element : elements) {
            Operand next = parse(element);
            if (next == null) {
                continue;
            } else if (sum == null) {
                sum = next;
            } else if (sum.infinity() * next.infinity() < 0) {
                return reply.bulk("nan");
            } else if (sum.infinity() == 0) {
                LongDouble value = sum.value.plus(next.value);
                sum = new Operand(value, next.negative && (sum.negative || !value.isFinite()));
            }
        }
        return sum == null ? reply.nullBulk() : reply.bulk(format(sum));
    }

    private static CallOutcome extreme(Reply reply, Collection<byte[]> elements, int sign) {
        Operand best = null;
        for (byte[] element : elements) {
            Operand next = parse(element);
            if (next != null && (best == null || next.compare(best) * sign > 0)) {
                best = next;
            }
        }
        return best == null ? reply.nullBulk() : reply.bulk(format(best));
    }

    /** Truncates fractions, and skips numbers outside the range of a signed 64-bit integer. */
    private static CallOutcome bitwise(Reply reply, Collection<byte[]> elements, String operation) {
        long result = operation.equals("and") ? -1 : 0;
        boolean found = false;
        for (byte[] element : elements) {
            Operand next = parse(element);
            BigInteger whole = next == null || next.infinity() != 0
                    ? null
                    : next.value.toBigDecimal().toBigInteger();
            if (whole != null && whole.bitLength() < Long.SIZE) {
                found = true;
                result = switch (operation) {
                    case "and" -> result & whole.longValue();
                    case "or" -> result | whole.longValue();
                    default -> result ^ whole.longValue();
                };
            }
        }
        return found ? reply.integer(result) : reply.nullBulk();
    }

    /** Formats like {@code %.17Lg}. */
    private static String format(Operand number) {
        if (number.infinity() != 0) {
            return number.negative ? "-inf" : "inf";
        }
        BigDecimal rounded = number.value
                .toBigDecimal()
                .round(new MathContext(DIGITS, RoundingMode.HALF_EVEN))
                .stripTrailingZeros();
        if (rounded.signum() == 0) {
            return number.negative ? "-0" : "0";
        }
        int exponent = rounded.precision() - rounded.scale() - 1;
        if (exponent >= MIN_PLAIN_EXPONENT && exponent < DIGITS) {
            return rounded.toPlainString();
        }
        return rounded.scaleByPowerOfTen(-exponent).toPlainString()
                + (exponent < 0 ? "e-" : "e+")
                + (Math.abs(exponent) < 10 ? "0" : "")
                + Math.abs(exponent);
    }
}
