package io.clusterjar.json.value;

/** Encodes a value as {@link Cbor}, with the shortest exact form of each number. */
public final class CborWriter {
    private final ByteOutput out = new ByteOutput(Integer.MAX_VALUE - 8, _ -> true);

    private CborWriter() {}

    public static byte[] toBytes(JsonValue value) {
        CborWriter writer = new CborWriter();
        writer.value(value);
        return writer.out.toBytes();
    }

    @SuppressWarnings("IfChainToSwitch") // A switch is slower, and this runs for each node.
    private void value(JsonValue value) {
        if (value instanceof JsonString string) {
            head(Cbor.TEXT, string.length());
            out.write(string.buffer, 0, string.length());
        } else if (value instanceof JsonInteger integer) {
            boolean negative = integer.value() < 0 && !integer.unsigned();
            head(negative ? Cbor.NEGATIVE : Cbor.UNSIGNED, negative ? ~integer.value() : integer.value());
        } else if (value instanceof JsonDouble number) {
            floatingPoint(number.value());
        } else if (value instanceof JsonArray array) {
            array(array);
        } else if (value instanceof JsonObject object) {
            head(Cbor.MAP, object.size());
            for (int i = 0; i < object.size(); i++) {
                head(Cbor.TEXT, object.name(i).length());
                out.write(object.name(i));
                value(object.get(i));
            }
        } else {
            out.write(value == JsonNull.NULL ? Cbor.NULL : value == JsonBoolean.TRUE ? Cbor.TRUE : Cbor.FALSE);
        }
    }

    private void floatingPoint(double value) {
        ElementType type = (float) value != value
                ? ElementType.F64
                : ElementType.F16.round(value) != value ? ElementType.F32 : ElementType.F16;
        out.write(type == ElementType.F16 ? Cbor.FLOAT16 : type == ElementType.F32 ? Cbor.FLOAT32 : Cbor.FLOAT64);
        bigEndian(Cbor.encodeFloat(value, type), type.widthBytes);
    }

    private void array(JsonArray array) {
        ElementType type = array.elementType();
        if (type == null) {
            head(Cbor.ARRAY, array.size());
            for (int i = 0; i < array.size(); i++) {
                value(array.get(i));
            }
            return;
        }
        head(Cbor.TAG, type.cborTag);
        head(Cbor.BYTES, (long) array.size() * type.widthBytes);
        for (int i = 0; i < array.size(); i++) {
            long bits = type.isFloat() ? Cbor.encodeFloat(array.doubleAt(i), type) : array.bitsAt(i);
            for (int b = 0; b < type.widthBytes; b++) {
                out.write((int) (bits >>> (b * Byte.SIZE)));
            }
        }
    }

    private void head(int major, long argument) {
        if (argument >= 0 && argument < Cbor.ONE_BYTE_ARGUMENT) {
            out.write(major << 5 | (int) argument);
            return;
        }
        int log = argument >>> 8 == 0 ? 0 : argument >>> 16 == 0 ? 1 : argument >>> 32 == 0 ? 2 : 3;
        out.write(major << 5 | (Cbor.ONE_BYTE_ARGUMENT + log));
        bigEndian(argument, 1 << log);
    }

    private void bigEndian(long bits, int widthBytes) {
        for (int b = widthBytes - 1; b >= 0; b--) {
            out.write((int) (bits >>> (b * Byte.SIZE)));
        }
    }
}
