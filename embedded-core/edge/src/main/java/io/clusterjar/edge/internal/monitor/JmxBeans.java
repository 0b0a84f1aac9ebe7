package io.clusterjar.edge.internal.monitor;

import io.clusterjar.edge.EdgeHealth;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.runtime.Uninterruptibly;
import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.DynamicMBean;
import javax.management.InstanceAlreadyExistsException;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.ReflectionException;
import org.jspecify.annotations.Nullable;

/** The read-only MBeans of a machine: one for its health and its own meters, and one for the meters of each node. */
public final class JmxBeans implements AutoCloseable {
    private static final String DOMAIN = "io.clusterjar.edge";

    private final List<ObjectName> names = new ArrayList<>();

    private record Value(String type, String description, Supplier<Object> reader) {}

    private JmxBeans() {}

    /**
     * Registers the MBeans. If the machine's name is in use, it appends {@code -2}, and so on.
     *
     * <p>Creating the platform's MBean server takes a quarter of a machine's start, so another thread does it. That
     * thread holds the monitor of {@link ManagementFactory#getPlatformMBeanServer}, so callers find the MBeans.
     */
    public static AutoCloseable register(Monitor monitor, List<String> nodes) {
        JmxBeans beans = new JmxBeans();
        CountDownLatch locked = new CountDownLatch(1);
        if (!MBeanServerFactory.findMBeanServer(null).isEmpty()) {
            beans.addAll(monitor, nodes, locked);
            return beans;
        }
        Thread thread = Thread.ofPlatform()
                .name("clusterjar-" + monitor.machine() + "-jmx")
                .daemon()
                .start(() -> beans.addAll(monitor, nodes, locked));
        Uninterruptibly.await(locked::await);
        return () -> {
            Uninterruptibly.join(thread);
            beans.close();
        };
    }

    @SuppressWarnings("LockOnNonEnclosingClassLiteral") // Callers of that class must wait for the MBeans.
    private void addAll(Monitor monitor, List<String> nodes, CountDownLatch locked) {
        System.Logger log = LazyLogger.of(DOMAIN);
        try {
            // Starts the logging library, which JMX uses, and which may itself need the monitor.
            var _ = log.isLoggable(Level.WARNING);
            synchronized (ManagementFactory.class) {
                locked.countDown();
                String name = registerMachine(monitor.machine(), new Bean(monitor, null));
                for (String node : nodes) {
                    add("type=Node,machine=" + name + ",node=" + node, new Bean(monitor, node));
                }
            }
        } catch (JMException | RuntimeException | LinkageError e) { // the user's logging set-up can throw
            log.log(Level.WARNING, monitor.machine() + ": runs without its MBeans", e);
        } finally {
            locked.countDown();
        }
    }

    /** Returns the value of the key {@code machine} that was free. */
    private String registerMachine(String machine, Bean bean) throws JMException {
        for (int instance = 1; ; instance++) {
            String name = instance == 1 ? machine : machine + "-" + instance;
            String value = name.matches("[\\w.-]+") ? name : ObjectName.quote(name);
            try {
                add("type=Machine,machine=" + value, bean);
                return value;
            } catch (InstanceAlreadyExistsException _) {
                continue; // another instance in this JVM has the same name
            }
        }
    }

    private void add(String keys, Bean bean) throws JMException {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        names.add(
                server.registerMBean(bean, new ObjectName(DOMAIN + ":" + keys)).getObjectName());
    }

    /** Converts {@code disk.free} to {@code DiskFree}. */
    private static String attributeName(String meter) {
        StringBuilder name = new StringBuilder();
        for (String word : meter.split("\\.", -1)) {
            name.append(Character.toUpperCase(word.charAt(0))).append(word.substring(1));
        }
        return name.toString();
    }

    /** Unregisters the machine's MBean last, because it reserves the name. */
    @Override
    public void close() {
        while (!names.isEmpty()) {
            ObjectName name = names.removeLast();
            try {
                ManagementFactory.getPlatformMBeanServer().unregisterMBean(name);
            } catch (InstanceNotFoundException _) {
                continue; // a management client has unregistered it
            } catch (JMException e) {
                throw new IllegalStateException("Cannot unregister the MBean " + name, e);
            }
        }
    }

    /** The MBean of a node, or of the machine if {@code node} is null. */
    private record Bean(Monitor monitor, @Nullable String node) implements DynamicMBean {
        private Map<String, Value> values() {
            Map<String, Value> values = new LinkedHashMap<>();
            if (node == null) {
                EdgeHealth health = monitor.health();
                String[] reasons = health.reasons().toArray(new String[0]);
                values.put("Live", new Value("boolean", "False if the process should be restarted", health::isLive));
                values.put("Ready", new Value("boolean", "True if the machine can serve requests", health::isReady));
                values.put("Reasons", new Value(String[].class.getName(), "The current problems", () -> reasons));
                String[] codes = health.reasonCodes().toArray(new String[0]);
                values.put("ReasonCodes", new Value(String[].class.getName(), "The code of each reason", () -> codes));
            }
            for (Meter meter : monitor.meters()) {
                if (Objects.equals(meter.node(), node)) {
                    String text = meter.description() + (meter.unit() == null ? "" : " (" + meter.unit() + ")");
                    values.put(attributeName(meter.name()), new Value("double", text, meter.value()::getAsDouble));
                }
            }
            return values;
        }

        @Override
        public Object getAttribute(String name) throws AttributeNotFoundException {
            Value value = values().get(name);
            if (value == null) {
                throw new AttributeNotFoundException(name);
            }
            return value.reader().get();
        }

        @Override
        public AttributeList getAttributes(String[] requested) {
            Map<String, Value> values = values();
            AttributeList found = new AttributeList();
            for (String name : requested) {
                Value value = values.get(name);
                if (value != null) {
                    found.add(new Attribute(name, value.reader().get()));
                }
            }
            return found;
        }

        @Override
        public void setAttribute(Attribute attribute) throws AttributeNotFoundException {
            throw new AttributeNotFoundException(attribute.getName() + " is read-only");
        }

        @Override
        public AttributeList setAttributes(AttributeList attributes) {
            return new AttributeList();
        }

        @Override
        public Object invoke(String operation, Object @Nullable [] arguments, String @Nullable [] signature)
                throws ReflectionException {
            throw new ReflectionException(new NoSuchMethodException(operation));
        }

        @Override
        public MBeanInfo getMBeanInfo() {
            MBeanAttributeInfo[] attributes = values().entrySet().stream()
                    .map(entry -> new MBeanAttributeInfo(
                            entry.getKey(),
                            entry.getValue().type(),
                            entry.getValue().description(),
                            true,
                            false,
                            false))
                    .toArray(MBeanAttributeInfo[]::new);
            return new MBeanInfo(Bean.class.getName(), "An embedded Redis", attributes, null, null, null);
        }
    }
}
