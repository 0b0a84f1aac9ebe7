package io.clusterjar.agent.internal.transport;

import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ASM9;
import static org.objectweb.asm.Opcodes.ASTORE;
import static org.objectweb.asm.Opcodes.CHECKCAST;
import static org.objectweb.asm.Opcodes.NEW;

import io.clusterjar.agent.internal.rewrite.ClassContext;
import io.clusterjar.agent.internal.rewrite.Hook;
import io.clusterjar.agent.internal.rewrite.Rules;
import java.util.function.BiFunction;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Type;

/**
 * Lets Lettuce and Redisson set the options of Netty's native transports, although they run on NIO. The clients execute
 * their own code for these options, and the channel translates them with {@link NativeOptions}.
 */
public final class NativeOptionRules {
    private static final String CHANNEL = "io/netty/channel/";
    private static final String NIO_CONFIG = "socket/nio/NioSocketChannel$NioSocketChannelConfig";
    private static final String EPOLL_GROUP = CHANNEL + "epoll/EpollEventLoopGroup";
    private static final String NIO_GROUP = CHANNEL + "nio/NioEventLoopGroup";

    private final Hook hasLibrary;
    private final Hook requireLibrary;
    private final Hook toNio;
    private final Hook channelClass;

    private NativeOptionRules(Rules rules) {
        hasLibrary = rules.hook(NativeOptions.class, "hasLibrary");
        requireLibrary = rules.hook(NativeOptions.class, "requireLibrary");
        toNio = rules.hook(NativeOptions.class, "toNio");
        channelClass = rules.hook(NativeOptions.class, "channelClass");
    }

    public static void register(Rules rules) {
        NativeOptionRules options = new NativeOptionRules(rules);
        rules.visitLibrary(options::visitorFor);
    }

    /** Leaves Redisson alone if it creates its event loops otherwise. A native one then fails the run. */
    private ClassVisitor visitorFor(ClassVisitor next, ClassContext context) {
        String name = context.name();
        if (name.endsWith(CHANNEL + NIO_CONFIG)) {
            String channel = name.substring(0, name.length() - NIO_CONFIG.length());
            return methods(next, (method, code) -> isOptionAccessor(method) ? translateOption(code, channel) : code);
        }
        return switch (name) {
            case "io/lettuce/core/ConnectionBuilder" -> methods(next, (_, code) -> offerUserTimeout(code, name));
            case "org/redisson/connection/ServiceManager" ->
                context.mentions(EPOLL_GROUP) ? methods(next, (_, code) -> useNioEventLoops(code, name)) : next;
            case "org/redisson/client/RedisClient" -> methods(next, (_, code) -> useNioChannels(code));
            default -> next;
        };
    }

    private static boolean isOptionAccessor(String method) {
        return method.equals("setOption") || method.equals("getOption");
    }

    private static ClassVisitor methods(ClassVisitor next, BiFunction<String, MethodVisitor, MethodVisitor> rewrite) {
        return new ClassVisitor(ASM9, next) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String type, String generic, String[] thrown) {
                return rewrite.apply(name, super.visitMethod(access, name, type, generic, thrown));
            }
        };
    }

    /** Starts the method with {@code option = toNio(option, NioChannelOption.class)}. */
    private MethodVisitor translateOption(MethodVisitor code, String channel) {
        return new MethodVisitor(ASM9, code) {
            @Override
            public void visitCode() {
                super.visitCode();
                code.visitVarInsn(ALOAD, 1);
                code.visitLdcInsn(Type.getObjectType(channel + "socket/nio/NioChannelOption"));
                toNio.emit(code, false);
                code.visitTypeInsn(CHECKCAST, channel + "ChannelOption");
                code.visitVarInsn(ASTORE, 1);
            }
        };
    }

    /** Reports epoll as available to the one check that precedes {@code TCP_USER_TIMEOUT}, and to no other. */
    private MethodVisitor offerUserTimeout(MethodVisitor code, String user) {
        return new MethodVisitor(ASM9, code) {
            private boolean expectsCheck;

            @Override
            public void visitMethodInsn(int opcode, String owner, String name, String type, boolean isInterface) {
                expectsCheck |= name.equals("isEnableTcpUserTimeout");
                if (expectsCheck && owner.endsWith("/EpollProvider") && name.equals("isAvailable")) {
                    expectsCheck = false;
                    code.visitLdcInsn(Type.getObjectType(user));
                    hasLibrary.emit(code, false);
                } else {
                    super.visitMethodInsn(opcode, owner, name, type, isInterface);
                }
            }
        };
    }

    /** Creates NIO event loops for {@code TransportMode.EPOLL}. Both classes have the same constructors. */
    private MethodVisitor useNioEventLoops(MethodVisitor code, String user) {
        return new MethodVisitor(ASM9, code) {
            @Override
            public void visitTypeInsn(int opcode, String type) {
                if (opcode == NEW && type.equals(EPOLL_GROUP)) {
                    super.visitTypeInsn(NEW, NIO_GROUP); // first, because a frame may refer to this position
                    code.visitLdcInsn(Type.getObjectType(user));
                    requireLibrary.emit(code, false);
                } else {
                    super.visitTypeInsn(opcode, type);
                }
            }

            @Override
            public void visitMethodInsn(int opcode, String owner, String name, String type, boolean isInterface) {
                boolean creates = owner.equals(EPOLL_GROUP) && name.equals("<init>");
                super.visitMethodInsn(opcode, creates ? NIO_GROUP : owner, name, type, isInterface);
            }
        };
    }

    /** Replaces only the class that the bootstrap instantiates, so that Redisson still sets the options of epoll. */
    private MethodVisitor useNioChannels(MethodVisitor code) {
        return new MethodVisitor(ASM9, code) {
            @Override
            public void visitMethodInsn(int opcode, String owner, String name, String type, boolean isInterface) {
                if (owner.equals("io/netty/bootstrap/Bootstrap") && name.equals("channel")) {
                    code.visitLdcInsn(Type.getObjectType(CHANNEL + "socket/nio/NioSocketChannel"));
                    channelClass.emit(code, false);
                }
                super.visitMethodInsn(opcode, owner, name, type, isInterface);
            }
        };
    }
}
