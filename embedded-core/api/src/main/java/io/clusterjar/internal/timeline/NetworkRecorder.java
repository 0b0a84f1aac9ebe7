package io.clusterjar.internal.timeline;

import io.clusterjar.engine.cluster.gossip.BusCodec;
import io.clusterjar.engine.cluster.gossip.BusType;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.runtime.virtualnet.InjectedFault;
import io.clusterjar.runtime.virtualnet.LinkId;
import io.clusterjar.runtime.virtualnet.Links;
import io.clusterjar.runtime.virtualnet.NetworkObserver;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** Records network faults, significant bus packets and the traffic that faults stop. */
public final class NetworkRecorder implements NetworkObserver {
    private static final int LENGTH_OFFSET = 4;
    private static final int TYPE_OFFSET = 12;
    private static final int EPOCH_OFFSET = 16;
    private static final int ID_BYTES = 40;
    private static final int UPDATE_ID_OFFSET = BusCodec.HEADER_BYTES + 8;
    private static final int MINIMUM_BYTES = 24;

    private final TimelineRecorder recorder;

    public NetworkRecorder(TimelineRecorder recorder) {
        this.recorder = recorder;
    }

    @Override
    public void onFault(InjectedFault fault, Links links) {
        recorder.onFaultStarted(fault, links);
    }

    @Override
    public void onFaultEnded(InjectedFault fault) {
        recorder.onFaultEnded(fault);
    }

    @Override
    public void onPackets(LinkId link, byte[] bytes, int lengthBytes, long enteredNs) {
        for (int at = 0; lengthBytes - at >= MINIMUM_BYTES; ) {
            int type = shortAt(bytes, at + TYPE_OFFSET);
            recorder.countPacket(link, type);
            if (isSignificant(type)) {
                recorder.recordMessage(
                        link, describe(bytes, at, lengthBytes, type), enteredNs, longAt(bytes, at + EPOCH_OFFSET));
            }
            int length = intAt(bytes, at + LENGTH_OFFSET);
            if (length < MINIMUM_BYTES) {
                return; // not a bus packet: foreign traffic on this port
            }
            at += length;
        }
    }

    @Override
    public void onBlocked(InjectedFault fault, LinkId link, byte[] bytes, int lengthBytes) {
        String plane = link.plane().name().toLowerCase(Locale.ROOT);
        if (lengthBytes == 0) {
            recorder.onStopped(fault, link, plane + " open or close", false);
        } else if (link.plane() != StreamPlane.BUS) {
            recorder.onStopped(fault, link, plane + " data", false);
        } else {
            for (int at = 0; lengthBytes - at >= MINIMUM_BYTES; ) {
                int type = shortAt(bytes, at + TYPE_OFFSET);
                recorder.onStopped(
                        fault, link, plane + " " + describe(bytes, at, lengthBytes, type), isSignificant(type));
                int length = intAt(bytes, at + LENGTH_OFFSET);
                if (length < MINIMUM_BYTES) {
                    return;
                }
                at += length;
            }
        }
    }

    static String label(int type) {
        return type < BusType.ALL.size() ? BusType.ALL.get(type).label() : "type-" + type;
    }

    private static boolean isSignificant(int type) {
        return type == BusType.FAIL.ordinal()
                || type == BusType.AUTH_REQUEST.ordinal()
                || type == BusType.AUTH_ACK.ordinal()
                || type == BusType.UPDATE.ordinal()
                || type == BusType.MFSTART.ordinal();
    }

    private String describe(byte[] bytes, int at, int end, int type) {
        int idOffset = type == BusType.FAIL.ordinal()
                ? BusCodec.HEADER_BYTES
                : type == BusType.UPDATE.ordinal() ? UPDATE_ID_OFFSET : -1;
        if (idOffset < 0 || at + idOffset + ID_BYTES > end) {
            return label(type);
        }
        String id = new String(bytes, at + idOffset, ID_BYTES, StandardCharsets.ISO_8859_1);
        return label(type) + " " + recorder.laneOfId(id).name();
    }

    private static int shortAt(byte[] bytes, int at) {
        return (bytes[at] & 0xff) << 8 | bytes[at + 1] & 0xff;
    }

    private static int intAt(byte[] bytes, int at) {
        return shortAt(bytes, at) << 16 | shortAt(bytes, at + 2);
    }

    private static long longAt(byte[] bytes, int at) {
        return (long) intAt(bytes, at) << 32 | intAt(bytes, at + 4) & 0xffffffffL;
    }
}
