package io.clusterjar.agent.internal.net;

import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ARETURN;
import static org.objectweb.asm.Opcodes.ASM9;
import static org.objectweb.asm.Opcodes.ATHROW;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.GETFIELD;
import static org.objectweb.asm.Opcodes.ICONST_0;
import static org.objectweb.asm.Opcodes.ICONST_1;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;
import static org.objectweb.asm.Opcodes.IRETURN;
import static org.objectweb.asm.Opcodes.NEW;
import static org.objectweb.asm.Opcodes.PUTFIELD;
import static org.objectweb.asm.Opcodes.RETURN;

import io.clusterjar.agent.internal.dns.EndpointNames;
import io.clusterjar.agent.internal.rewrite.Hook;
import io.clusterjar.agent.internal.rewrite.Rules;
import io.clusterjar.agent.internal.transport.NativeOptionRules;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;

/**
 * Keeps Netty 4.1 and 4.2 on the JDK's sockets and resolver. Native transports report that they are unavailable, and
 * using one regardless fails the run. The DNS resolver, which would open a datagram channel even for a literal address,
 * is replaced with the one that calls {@link java.net.InetAddress}, but still bypasses the JVM's cache. Netty's code
 * for Windows and macOS is skipped where it would change a run. Copies of Netty under a package prefix match too.
 */
final class NettyRules {
    private static final String NETTY = "io/netty/";
    private static final String STATIC_INITIALIZER = "<clinit>";
    private static final String DNS_RESOLVER_GROUP = "resolver/dns/DnsAddressResolverGroup";
    private static final String JDK_RESOLVER = "resolver/DefaultNameResolver";
    /** A field that is added to the JDK resolver, and is true where it replaces the DNS resolver. */
    private static final String QUERIES_SERVER = "clusterjar$queriesServer";

    /** On Windows, the timer splits its sleeps at multiples of 10 ms. On macOS, DNS needs a native library. */
    private static final Set<String> SYSTEM_DEPENDENT =
            Set.of("util/HashedWheelTimer$Worker", "resolver/dns/DnsServerAddressStreamProviders");

    private static final Set<String> AVAILABILITY_CHECKS = Set.of(
            "channel/epoll/Epoll", "channel/kqueue/KQueue", "channel/uring/IoUring", "incubator/channel/uring/IOUring");
    private static final Set<String> NATIVE_EVENT_LOOPS = Set.of(
            "channel/epoll/EpollEventLoopGroup",
            "channel/epoll/EpollIoHandler",
            "channel/kqueue/KQueueEventLoopGroup",
            "channel/kqueue/KQueueIoHandler",
            "channel/uring/IoUringIoHandler",
            "incubator/channel/uring/IOUringEventLoopGroup");

    private NettyRules() {}

    static void register(Rules rules) {
        Hook guard = rules.hook(NetworkGuards.class, "onNativeTransport");
        Map<String, Hook> lookUps = Map.of(
                "addressByName", rules.hook(EndpointNames.class, "addressByName"),
                "allAddressesByName", rules.hook(EndpointNames.class, "allAddressesByName"));
        NativeOptionRules.register(rules);
        rules.visitLibrary((next, context) -> {
            int start = context.name().lastIndexOf(NETTY);
            if (start < 0) {
                return next;
            }
            String root = context.name().substring(0, start + NETTY.length());
            String name = context.name().substring(root.length());
            if (SYSTEM_DEPENDENT.contains(name)) {
                return new LinuxVisitor(next);
            }
            if (name.equals(DNS_RESOLVER_GROUP)) {
                return new ResolverVisitor(next, root);
            }
            if (name.equals(JDK_RESOLVER)) {
                return new JdkResolverVisitor(next, context.name(), lookUps);
            }
            boolean isNative = AVAILABILITY_CHECKS.contains(name) || NATIVE_EVENT_LOOPS.contains(name);
            return isNative ? new NativeVisitor(next, guard) : next;
        });
    }

    /** Writes a method's new body, and returns a visitor that discards the old one. */
    private static MethodVisitor replace(MethodVisitor code, Consumer<MethodVisitor> body) {
        code.visitCode();
        body.accept(code);
        code.visitMaxs(0, 0);
        code.visitEnd();
        return new MethodVisitor(ASM9) {};
    }

    /** Replaces the calls of {@code isWindows()} and {@code isOsx()} with false. */
    private static final class LinuxVisitor extends ClassVisitor {
        LinuxVisitor(ClassVisitor next) {
            super(ASM9, next);
        }

        @Override
        public MethodVisitor visitMethod(int access, String name, String descriptor, String generic, String[] thrown) {
            return new MethodVisitor(ASM9, super.visitMethod(access, name, descriptor, generic, thrown)) {
                @Override
                public void visitMethodInsn(int opcode, String owner, String method, String type, boolean isInterface) {
                    if (owner.endsWith("/PlatformDependent")
                            && (method.equals("isWindows") || method.equals("isOsx"))) {
                        super.visitInsn(ICONST_0);
                    } else {
                        super.visitMethodInsn(opcode, owner, method, type, isInterface);
                    }
                }
            };
        }
    }

    private static final class ResolverVisitor extends ClassVisitor {
        private final String root;

        ResolverVisitor(ClassVisitor next, String root) {
            super(ASM9, next);
            this.root = root;
        }

        @Override
        public MethodVisitor visitMethod(int access, String name, String descriptor, String generic, String[] thrown) {
            MethodVisitor next = super.visitMethod(access, name, descriptor, generic, thrown);
            String parameters = "(L" + root + "util/concurrent/EventExecutor;)";
            String result = "L" + root + "resolver/AddressResolver;";
            if (!name.equals("newResolver") || !descriptor.equals(parameters + result)) {
                return next;
            }
            return replace(
                    next,
                    code -> { // return new DefaultNameResolver(executor).asAddressResolver();
                        String resolver = root + JDK_RESOLVER;
                        code.visitTypeInsn(NEW, resolver);
                        code.visitInsn(DUP);
                        code.visitVarInsn(ALOAD, 1);
                        code.visitMethodInsn(INVOKESPECIAL, resolver, "<init>", parameters + "V", false);
                        code.visitInsn(DUP);
                        code.visitInsn(ICONST_1);
                        code.visitFieldInsn(PUTFIELD, resolver, QUERIES_SERVER, "Z");
                        code.visitMethodInsn(INVOKEVIRTUAL, resolver, "asAddressResolver", "()" + result, false);
                        code.visitInsn(ARETURN);
                    });
        }
    }

    /** Adds the field {@link #QUERIES_SERVER}, and passes it to each look-up. */
    private static final class JdkResolverVisitor extends ClassVisitor {
        private final String resolver;
        private final Map<String, Hook> lookUps;
        private boolean matched;

        JdkResolverVisitor(ClassVisitor next, String resolver, Map<String, Hook> lookUps) {
            super(ASM9, next);
            this.resolver = resolver;
            this.lookUps = lookUps;
        }

        @Override
        public MethodVisitor visitMethod(int access, String name, String descriptor, String generic, String[] thrown) {
            return new MethodVisitor(ASM9, super.visitMethod(access, name, descriptor, generic, thrown)) {
                @Override
                public void visitMethodInsn(int opcode, String owner, String method, String type, boolean isInterface) {
                    Hook lookUp = owner.endsWith("/SocketUtils") ? lookUps.get(method) : null;
                    if (lookUp == null) {
                        super.visitMethodInsn(opcode, owner, method, type, isInterface);
                    } else {
                        matched = true;
                        super.visitVarInsn(ALOAD, 0);
                        super.visitFieldInsn(GETFIELD, resolver, QUERIES_SERVER, "Z");
                        lookUp.emit(mv, false);
                    }
                }
            };
        }

        @Override
        public void visitEnd() {
            if (matched) {
                visitField(ACC_PUBLIC | ACC_SYNTHETIC, QUERIES_SERVER, "Z", null, null)
                        .visitEnd();
            }
            super.visitEnd();
        }
    }

    private static final class NativeVisitor extends ClassVisitor {
        private final Hook guard;

        NativeVisitor(ClassVisitor next, Hook guard) {
            super(ASM9, next);
            this.guard = guard;
        }

        @Override
        public MethodVisitor visitMethod(int access, String name, String descriptor, String generic, String[] thrown) {
            MethodVisitor next = super.visitMethod(access, name, descriptor, generic, thrown);
            return switch (name) {
                case STATIC_INITIALIZER -> replace(next, code -> code.visitInsn(RETURN)); // loads the native library
                case "isAvailable" ->
                    replace(next, code -> {
                        code.visitInsn(ICONST_0);
                        code.visitInsn(IRETURN);
                    });
                case "unavailabilityCause" -> replace(next, code -> endWithError(code, ARETURN));
                case "ensureAvailability" -> replace(next, code -> endWithError(code, ATHROW));
                case "<init>", "newFactory" ->
                    new MethodVisitor(ASM9, next) {
                        @Override
                        public void visitCode() {
                            super.visitCode();
                            guard.emit(mv, false);
                        }
                    };
                default -> next;
            };
        }

        private static void endWithError(MethodVisitor code, int opcode) {
            String type = "java/lang/UnsatisfiedLinkError";
            code.visitTypeInsn(NEW, type);
            code.visitInsn(DUP);
            code.visitLdcInsn("Native transports are disabled in a simulation");
            code.visitMethodInsn(INVOKESPECIAL, type, "<init>", "(Ljava/lang/String;)V", false);
            code.visitInsn(opcode);
        }
    }
}
