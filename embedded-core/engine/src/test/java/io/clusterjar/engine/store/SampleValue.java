package io.clusterjar.engine.store;

import io.clusterjar.engine.util.Bytes;

/** A module value that saves each kind of field. */
public final class SampleValue extends ModuleValue {
    public static final ModuleType TYPE = new ModuleType("sample-_9", 1023) {
        @Override
        public ModuleValue load(ModuleInput in, int encodingVersion) {
            int size = in.count();
            for (int i = 0; i < size; i++) {
                if (in.signed() != -i
                        || in.float32() != i + 0.5f
                        || in.float64() != i / 3.0
                        || !Bytes.text(in.string()).equals("item " + i)) {
                    throw in.corrupt("item " + i + " differs");
                }
            }
            return new SampleValue(size);
        }
    };

    private final int size;

    public SampleValue(int size) {
        this.size = size;
    }

    @Override
    public ModuleType moduleType() {
        return TYPE;
    }

    @Override
    public void save(ModuleOutput out) {
        out.unsigned(size);
        for (int i = 0; i < size; i++) {
            out.signed(-i);
            out.float32(i + 0.5f);
            out.float64(i / 3.0);
            out.text("item " + i);
        }
    }

    @Override
    public long memoryBytes() {
        return 32L * size;
    }
}
