package dev.trimtab.southbound.netconf.session;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.trimtab.southbound.netconf.xml.XmlElement;
import dev.trimtab.southbound.netconf.xml.XmlReader;
import dev.trimtab.southbound.netconf.xml.XmlText;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;

/**
 * One session. RPCs run one at a time. Any {@link IOException} ends the session, since replies could no longer be matched to requests.
 * Thread-safe.
 */
public final class NetconfSession implements AutoCloseable {
    private static final String BASE = "urn:ietf:params:netconf:base:";

    /** With these, one reply takes about a quarter of the heap at most. */
    private static final long ELEMENTS_MAX = Runtime.getRuntime().maxMemory() / 2048;

    private static final long BYTES_MAX = Runtime.getRuntime().maxMemory() / 32;

    /** netconfd does not answer an RPC that it reads together with the hello, and NETCONF has no sign that a hello was read. */
    private static final Duration AFTER_HELLO = Duration.ofMillis(100);

    private final Transport transport;
    private final Framing framing;
    private final Duration timeout;
    private final ReentrantLock turn = new ReentrantLock(true);
    private final List<String> capabilities;
    private final String id;
    private final boolean isBase11;
    private long messages;
    private volatile String problem = "";

    /** Exchanges the hellos. */
    public NetconfSession(Transport transport, boolean offersBase11, Duration timeout, long replyBytesMax)
            throws IOException {
        this.transport = transport;
        this.framing = new Framing(transport.in(), transport.out(), Math.min(replyBytesMax, BYTES_MAX));
        this.timeout = timeout;
        String offered = XmlText.element("capability", "", BASE + "1.0")
                + (offersBase11 ? XmlText.element("capability", "", BASE + "1.1") : "");
        XmlElement hello = exchange(XmlText.element(
                        "hello",
                        XmlText.attribute("xmlns", XmlText.NETCONF),
                        XmlText.element("capabilities", "", offered)))
                .root();
        this.capabilities = hello.all("capabilities", "capability").stream()
                .map(one -> one.textAt().intern())
                .toList();
        this.id = hello.textAt("session-id");
        this.isBase11 = offersBase11 && capabilities.contains(BASE + "1.1");
        if (isBase11) {
            framing.useChunks();
        } else if (!capabilities.contains(BASE + "1.0")) {
            throw fail("the device's hello has no version of NETCONF that the server has offered");
        }
        if (isNetconfd()) {
            Uninterruptibles.sleepUninterruptibly(AFTER_HELLO);
        }
    }

    /** The device's number for this session. */
    public String id() {
        return id;
    }

    public boolean isBase11() {
        return isBase11;
    }

    public List<String> capabilities() {
        return capabilities;
    }

    /** Whether the device has a capability, such as {@code validate} in any version, or {@code validate:1.1}. */
    public boolean has(String capability) {
        String start = "urn:ietf:params:netconf:capability:" + capability + (capability.contains(":") ? "" : ":");
        return capabilities.stream().anyMatch(one -> one.startsWith(start));
    }

    /** Whether the device runs netconfd, which has faults that need care. */
    public boolean isNetconfd() {
        return capabilities.stream().anyMatch(one -> one.contains("module=yuma"));
    }

    /** Sends an operation, and gives the {@code rpc-reply}. Warnings are no failure. */
    public XmlElement call(String operation) throws IOException, RpcException {
        turn.lock();
        try {
            String number = Long.toString(++messages);
            XmlReader.Message reply = exchange(XmlText.element(
                    "rpc",
                    XmlText.attribute("xmlns", XmlText.NETCONF) + XmlText.attribute("message-id", number),
                    operation));
            List<XmlElement> errors = reply.root().all("rpc-error").stream()
                    .filter(error -> !error.textAt("error-severity").equals("warning"))
                    .toList();
            boolean isOurs = reply.id().equals(number) || (reply.id().isEmpty() && !errors.isEmpty());
            if (!reply.root().name().equals("rpc-reply") || !isOurs) {
                throw fail("the reply does not belong to the request");
            }
            if (!errors.isEmpty()) {
                throw new RpcException(errors);
            }
            return reply.root();
        } finally {
            turn.unlock();
        }
    }

    /** Sends an operation that is answered with {@code ok}, or with nothing but warnings. */
    public void run(String operation) throws IOException, RpcException {
        XmlElement reply = call(operation);
        if (reply.all("ok").isEmpty() && reply.all("rpc-error").isEmpty()) {
            throw fail("the reply has neither ok nor an error");
        }
    }

    /** Sends an operation that is answered with {@code data}, and gives that. */
    public XmlElement data(String operation) throws IOException, RpcException {
        List<XmlElement> data = call(operation).all("data");
        if (data.size() != 1) {
            throw fail("the reply has neither data nor an error");
        }
        return data.getFirst();
    }

    /** Configuration and state, as far as a subtree filter selects them. */
    public XmlElement get(String subtree) throws IOException, RpcException {
        return data("<get>" + filter(subtree) + "</get>");
    }

    /** A datastore, as far as a subtree filter selects it; without one, all of it. */
    public XmlElement getConfig(String datastore, Optional<String> subtree) throws IOException, RpcException {
        return data("<get-config><source><" + datastore + "/></source>"
                + subtree.map(NetconfSession::filter).orElse("") + "</get-config>");
    }

    private static String filter(String subtree) {
        return XmlText.element("filter", " type=\"subtree\"", subtree);
    }

    private XmlReader.Message exchange(String xml) throws IOException {
        var answered = new CompletableFuture<Boolean>();
        var _ = answered.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS).exceptionally(_ -> {
            end("the device did not answer within " + timeout.toSeconds() + " s");
            return false;
        });
        try {
            if (!isOpen()) {
                throw new IOException(problem());
            }
            framing.send(xml);
            return XmlReader.read(framing.next(), ELEMENTS_MAX);
        } catch (IOException | IllegalStateException e) {
            throw fail(String.valueOf(e.getMessage()));
        } finally {
            answered.complete(true);
        }
    }

    private IOException fail(String reason) {
        end(reason);
        return new IOException(problem);
    }

    /** Closes it. The first reason stays. */
    public void end(String reason) {
        if (problem.isEmpty()) {
            problem = reason;
        }
        close();
    }

    /** Why it has ended. */
    public String problem() {
        return problem.isEmpty() ? "the connection was lost" : problem;
    }

    public boolean isOpen() {
        return !transport.closed().isDone();
    }

    /** Waits for its end; false if it is still open. */
    public boolean awaitEnd(Duration longest) throws InterruptedException {
        try {
            transport.closed().get(longest.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | TimeoutException _) {
            return !isOpen();
        }
    }

    /** The device then releases the session's locks, and undoes its unconfirmed commit. */
    @Override
    public void close() {
        transport.closed().complete(true);
    }
}
