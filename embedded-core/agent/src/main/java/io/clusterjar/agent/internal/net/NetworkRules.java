package io.clusterjar.agent.internal.net;

import io.clusterjar.agent.internal.rewrite.Hook;
import io.clusterjar.agent.internal.rewrite.Rules;
import java.util.List;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * The rules that connect simulated threads to the virtual network. They patch the JDK's factories rather than their
 * callers, so they also cover reflection and the JDK's own clients.
 */
public final class NetworkRules {
    private static final String PROVIDER = "sun/nio/ch/SelectorProviderImpl.";
    private static final String FAMILY = "(Ljava/net/ProtocolFamily;)";
    private static final String CHANNELS = "java/nio/channels/";
    private static final String INET = "java/net/InetAddress";
    private static final String INTERFACE = "java/net/NetworkInterface";
    private static final String SIMULATED = "isSimulated";

    private NetworkRules() {}

    public static void register(Rules rules) {
        sockets(rules);
        hosts(rules);
        guards(rules);
        http(rules);
        NettyRules.register(rules);
        ConnectionPools.register(rules);
    }

    private static void sockets(Rules rules) {
        for (String parameters : List.of("()", FAMILY)) {
            String method = PROVIDER + "openSocketChannel" + parameters + "L" + CHANNELS + "SocketChannel;";
            rules.replaceIf(method, SocketHooks.class, SIMULATED, "openSocketChannel");
            String server = PROVIDER + "openServerSocketChannel" + parameters + "L" + CHANNELS + "ServerSocketChannel;";
            rules.replaceIf(server, SocketHooks.class, SIMULATED, "openServerSocketChannel");
        }
        for (String system : List.of("EPoll", "KQueue", "WEPoll", "Windows", "Poll", "DevPoll", "Pollset")) {
            String provider = "sun/nio/ch/" + system + "SelectorProvider";
            rules.replaceIf(
                            provider + ".openSelector()L" + CHANNELS + "spi/AbstractSelector;",
                            SocketHooks.class,
                            SIMULATED,
                            "openSelector")
                    .optional();
        }
        // Without a factory, a socket is wrapped in a SOCKS client, which measures the connect timeout in real time.
        Hook factory = rules.hook(SocketHooks.class, "socketFactory");
        rules.visitJdk((next, _) -> new FactoryVisitor(next, factory), "java/net/Socket");
        Hook serverFactory = rules.hook(SocketHooks.class, "serverSocketFactory");
        rules.visitJdk((next, _) -> new FactoryVisitor(next, serverFactory), "java/net/ServerSocket");
    }

    private static void http(Rules rules) {
        WebServers.register(rules);
        UrlConnections.register(rules);
        if (ModuleLayer.boot().findModule("java.net.http").isPresent()) {
            JdkHttpClients.register(rules);
        }
        rules.redirect("java/lang/System.currentTimeMillis()J", WebServers.class, "currentTimeMillis")
                .onlyInJdk("java/net/HttpCookie", "sun/net/httpserver/ServerImpl");
    }

    private static void hosts(Rules rules) {
        rules.replaceIf(
                INET + ".getAllByName(Ljava/lang/String;)[L" + INET + ";", HostHooks.class, "needsLookup", "lookUp");
        rules.replaceIf(INET + ".getLocalHost()L" + INET + ";", HostHooks.class, "hidesResolver", "localHost");
        String reverse = INET + ".getHostFromNameService(L" + INET + ";)Ljava/lang/String;";
        rules.replaceIf(reverse, HostHooks.class, "hidesResolver", "reverseLookUp");
        replaceOnHost(rules, INTERFACE + ".getNetworkInterfaces()Ljava/util/Enumeration;", "interfaces");
        replaceOnHost(rules, INTERFACE + ".networkInterfaces()Ljava/util/stream/Stream;", "interfaceStream");
        replaceOnHost(rules, INTERFACE + ".getByName(Ljava/lang/String;)L" + INTERFACE + ";", "interfaceByName");
    }

    private static void replaceOnHost(Rules rules, String method, String hook) {
        rules.replaceIf(method, HostHooks.class, SIMULATED, hook);
    }

    private static void guards(Rules rules) {
        guard(
                rules,
                "onRealSocket",
                "sun/nio/ch/Net.connect(Ljava/net/ProtocolFamily;Ljava/io/FileDescriptor;L" + INET + ";I)I",
                "sun/nio/ch/NioSocketImpl.write([BII)V",
                "sun/nio/ch/SocketChannelImpl.write(Ljava/nio/ByteBuffer;)I",
                "sun/nio/ch/SocketChannelImpl.write([Ljava/nio/ByteBuffer;II)J",
                "sun/nio/ch/SocketChannelImpl.blockingWriteFully([BII)V",
                "sun/nio/ch/DatagramChannelImpl.send(Ljava/nio/ByteBuffer;Ljava/net/SocketAddress;)I");
        guard(
                rules,
                "onListen",
                "sun/nio/ch/NioSocketImpl.bind(L" + INET + ";I)V",
                "sun/nio/ch/ServerSocketChannelImpl.bind(Ljava/net/SocketAddress;I)L" + CHANNELS
                        + "ServerSocketChannel;");
        guard(
                rules,
                "onDatagram",
                PROVIDER + "openDatagramChannel()L" + CHANNELS + "DatagramChannel;",
                PROVIDER + "openDatagramChannel" + FAMILY + "L" + CHANNELS + "DatagramChannel;",
                PROVIDER + "openUninterruptibleDatagramChannel()L" + CHANNELS + "DatagramChannel;");
        for (String type : List.of("AsynchronousSocketChannel", "AsynchronousServerSocketChannel")) {
            String open = ".open(L" + CHANNELS + "AsynchronousChannelGroup;)L" + CHANNELS + type + ";";
            guard(rules, "onAsynchronousChannel", CHANNELS + type + open);
        }
        guard(rules, "onPipe", PROVIDER + "openPipe()L" + CHANNELS + "Pipe;");
        guard(rules, "onPing", INET + ".isReachable(L" + INTERFACE + ";II)Z");
        guard(
                rules,
                "onChildProcess",
                "java/lang/ProcessBuilder.start([Ljava/lang/ProcessBuilder$Redirect;)Ljava/lang/Process;");
    }

    private static void guard(Rules rules, String hook, String... methods) {
        for (String method : methods) {
            rules.onEntry(method, NetworkGuards.class, hook);
        }
    }

    /** Passes every read of a socket class' {@code factory} through a hook. */
    private static final class FactoryVisitor extends ClassVisitor {
        private final Hook hook;

        FactoryVisitor(ClassVisitor next, Hook hook) {
            super(Opcodes.ASM9, next);
            this.hook = hook;
        }

        @Override
        public MethodVisitor visitMethod(int access, String name, String descriptor, String generic, String[] thrown) {
            return new MethodVisitor(api, super.visitMethod(access, name, descriptor, generic, thrown)) {
                @Override
                public void visitFieldInsn(int opcode, String owner, String field, String type) {
                    super.visitFieldInsn(opcode, owner, field, type);
                    if (opcode == Opcodes.GETSTATIC && type.equals("Ljava/net/SocketImplFactory;")) {
                        hook.emit(mv, true);
                    }
                }
            };
        }
    }
}
