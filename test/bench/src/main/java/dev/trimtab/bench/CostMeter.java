package dev.trimtab.bench;

import com.sun.management.ThreadMXBean;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.LongSupplier;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** Measures the processor time and the allocations of all threads of a server, through the JVM's local management agent. */
final class CostMeter implements AutoCloseable {
    /** An option for the process: the machine's own name may not resolve. */
    static final String ON_LOOPBACK = "-Djava.rmi.server.hostname=127.0.0.1";

    private final ProcessHandle server;
    private final JMXConnector connection;
    private final ThreadMXBean threads;

    /** What one call costs. */
    record Cost(double micros, double bytes) {}

    @SuppressWarnings("BanJNDI") // the address comes from a process that the bench has started
    CostMeter(long pid) {
        server = ProcessHandle.of(pid).orElseThrow();
        try {
            connection = JMXConnectorFactory.connect(agent(pid));
            threads = ManagementFactory.getPlatformMXBean(connection.getMBeanServerConnection(), ThreadMXBean.class);
        } catch (IOException | AttachNotSupportedException e) {
            throw new IllegalStateException("the server's allocations cannot be measured", e);
        }
    }

    private static JMXServiceURL agent(long pid) throws IOException, AttachNotSupportedException {
        VirtualMachine machine = VirtualMachine.attach(Long.toString(pid));
        try {
            return new JMXServiceURL(machine.startLocalManagementAgent());
        } finally {
            machine.detach();
        }
    }

    /** @param load makes calls, and returns how many */
    Cost measure(LongSupplier load) {
        long bytes = allocatedBytes();
        Duration time = processorTime();
        double calls = (double) load.getAsLong();
        return new Cost(processorTime().minus(time).toNanos() / 1e3 / calls, (allocatedBytes() - bytes) / calls);
    }

    /** Since the start of the process. */
    long allocatedBytes() {
        return threads.getTotalThreadAllocatedBytes();
    }

    private Duration processorTime() {
        return server.info().totalCpuDuration().orElseThrow();
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
