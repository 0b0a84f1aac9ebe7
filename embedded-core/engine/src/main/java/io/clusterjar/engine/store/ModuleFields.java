package io.clusterjar.engine.store;

import java.util.ArrayDeque;
import java.util.Arrays;

/** The fields of a module value in memory, from which {@link ModuleValue#copy} loads a copy. */
final class ModuleFields implements ModuleOutput {
    private final ArrayDeque<Object> fields = new ArrayDeque<>();

    @Override
    public void unsigned(long value) {
        fields.add(value);
    }

    @Override
    public void float32(float value) {
        fields.add(value);
    }

    @Override
    public void float64(double value) {
        fields.add(value);
    }

    @Override
    public void string(byte[] bytes, int offset, int length) {
        fields.add(Arrays.copyOfRange(bytes, offset, offset + length));
    }

    /** Returns an input that consumes the fields. */
    ModuleInput input() {
        return new Input();
    }

    private final class Input implements ModuleInput {
        @Override
        public long unsigned() {
            return (Long) fields.remove();
        }

        @Override
        public int count() {
            return Math.toIntExact(unsigned());
        }

        @Override
        public float float32() {
            return (Float) fields.remove();
        }

        @Override
        public double float64() {
            return (Double) fields.remove();
        }

        @Override
        public byte[] string() {
            return (byte[]) fields.remove();
        }

        /** Does nothing, because the caller of {@link ModuleValue#copy} has reserved the memory. */
        @Override
        public void reserveMemory(long bytes) {}

        @Override
        public RuntimeException corrupt(String reason) {
            return new IllegalStateException("A module cannot load the value that it has saved: " + reason);
        }
    }
}
