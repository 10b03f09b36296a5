package dev.trimtab.southbound.netconf.session;

import dev.trimtab.southbound.backend.AnswerMemory;
import dev.trimtab.southbound.netconf.xml.MalformedXmlException;
import dev.trimtab.southbound.netconf.xml.XmlDecoder;
import dev.trimtab.southbound.netconf.xml.XmlElement;
import dev.trimtab.southbound.netconf.xml.XmlReader;
import dev.trimtab.southbound.netconf.xml.XmlText;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One session. RPCs run one at a time. Any {@link IOException} ends the session, since replies could no longer be matched to requests. A
 * whole reply that is not understood is an {@link RpcException}, and ends nothing. Thread-safe.
 */
public final class NetconfSession implements AutoCloseable {
    /** The session waits so long for the answer to {@code close-session}. */
    static final Duration CLOSE_WAIT = Duration.ofSeconds(1);

    /** With this bound and that on its bytes, one reply takes about a third of the heap at most. */
    private static final long ELEMENTS_MAX = Runtime.getRuntime().maxMemory() / 2048;

    /** The estimated heap bytes for each tag. An element has two tags. */
    private static final int TAG_COST = 256;

    private static final int PAGES_MAX = 10_000;
    private static final String NOTIFICATIONS = "urn:ietf:params:xml:ns:netconf:notification:1.0";

    private final Transport transport;
    private final Framing framing;
    private final Duration timeout;
    private final ReentrantLock turn = new ReentrantLock(true);
    private final Hello hello;
    private final boolean isBase11;
    private long messages;
    private long replyLength;
    /** Null without a subscription. */
    private @Nullable Inbox inbox;

    private volatile Profile profile = Profile.GENERIC;
    private volatile boolean takesOneTopNode;
    private volatile boolean isClosed;
    private volatile String problem = "";

    /** Exchanges the hellos. */
    public NetconfSession(Transport transport, boolean offersBase11, Duration timeout, long replyBytesMax)
            throws IOException {
        this.transport = transport;
        this.framing = new Framing(transport.in(), transport.out(), Math.min(replyBytesMax, AnswerMemory.BYTES_MAX));
        this.timeout = timeout;
        String text = exchange(Hello.xml(offersBase11));
        try {
            this.hello = Hello.of(XmlReader.read(text, ELEMENTS_MAX).root());
        } catch (IOException e) {
            throw fail(RpcException.cut(Replies.messages(text) + e.getMessage()));
        }
        this.isBase11 = offersBase11 && hello.hasBase("1.1");
        if (isBase11) {
            framing.useChunks();
        } else if (!hello.hasBase("1.0")) {
            throw fail(RpcException.cut(Replies.messages(text))
                    + "the device's hello has no version of NETCONF that the server has offered");
        }
    }

    /** Sets the device's profile, before the first operation. */
    public void begin(Profile chosen) throws IOException {
        profile = chosen;
        profile = chosen.begin(this);
    }

    public Profile profile() {
        return profile;
    }

    /** The device's number for this session. */
    public String id() {
        return hello.sessionId();
    }

    /** See {@link Transport#identity}. */
    public String identity() {
        return transport.identity();
    }

    /** See {@link Transport#user}. */
    public String user() {
        return transport.user();
    }

    public boolean isBase11() {
        return isBase11;
    }

    public List<String> capabilities() {
        return hello.capabilities();
    }

    /** Whether the device has a capability, such as {@code validate} in any version, or {@code validate:1.1}. */
    public boolean has(String capability) {
        return hello.has(capability);
    }

    /** Sends an operation, and gives the {@code rpc-reply} with all its pages. Warnings are no failure. */
    public XmlElement call(String operation) throws IOException, RpcException {
        return call(operation, null);
    }

    /** @param memory is charged for the reply; null for an operation that may have taken effect, whose reply must not become a refusal */
    private XmlElement call(String operation, @Nullable AnswerMemory memory) throws IOException, RpcException {
        turn.lock();
        try {
            replyLength = 0;
            List<XmlElement> pages = new ArrayList<>();
            long elements = 0;
            for (Optional<String> next = Optional.of(operation); next.isPresent(); ) {
                XmlReader.Message page = rpc(next.get(), ELEMENTS_MAX - elements, memory);
                pages.add(page.root());
                next = profile.nextPage(page);
                elements += next.isEmpty() ? 0 : page.root().everything().count();
                if (pages.size() > PAGES_MAX) {
                    throw fail("the reply is too large: more than " + PAGES_MAX + " pages");
                }
            }
            XmlElement reply = XmlElement.join(pages);
            List<XmlElement> errors = Replies.errors(reply);
            if (!errors.isEmpty()) {
                throw new RpcException(errors, dataOf(reply).orElse(null));
            }
            return reply;
        } finally {
            turn.unlock();
        }
    }

    private XmlReader.Message rpc(String operation, long elementsMax, @Nullable AnswerMemory memory)
            throws IOException, RpcException {
        String text = profile.repair(operation, exchange(envelope(profile.request(operation))));
        if (memory != null) {
            charge(memory, operation, text);
        }
        XmlReader.Message reply;
        try {
            reply = XmlReader.read(text, elementsMax);
        } catch (MalformedXmlException e) {
            throw RpcException.notUnderstood(Replies.messages(text) + e.getMessage());
        } catch (IOException e) {
            throw fail(String.valueOf(e.getMessage()));
        }
        String id = reply.attributes().getOrDefault("message-id", "");
        boolean isOurs = id.equals(Long.toString(messages))
                || (id.isEmpty() && !Replies.errors(reply.root()).isEmpty());
        if (!reply.root().name().equals("rpc-reply") || !isOurs) {
            throw fail("the reply does not belong to the request");
        }
        return reply;
    }

    private static void charge(AnswerMemory memory, String operation, String reply) throws IOException, RpcException {
        long tags = reply.chars().filter(one -> one == '<').count();
        long cost = Math.max((long) reply.length() * AnswerMemory.BYTE_COST, tags * TAG_COST);
        switch (memory.charge(operation.hashCode(), cost)) {
            case TOO_LARGE -> throw RpcException.tooLarge();
            case BUSY -> throw new IOException(AnswerMemory.BUSY);
            case GRANTED -> {}
        }
    }

    private String envelope(String operation) {
        return XmlText.element(
                "rpc",
                XmlText.attribute("xmlns", XmlText.NETCONF)
                        + XmlText.attribute("message-id", Long.toString(++messages)),
                operation);
    }

    /** Sends an operation that is answered with {@code ok}, or with nothing but warnings. */
    public void run(String operation) throws IOException, RpcException {
        XmlElement reply = call(operation);
        if (!Replies.isOk(reply)) {
            throw RpcException.notUnderstood(Replies.words(reply));
        }
    }

    /** Sends an operation that is answered with {@code data}, and gives that. */
    public XmlElement data(String operation) throws IOException, RpcException {
        XmlElement reply = read(operation);
        return dataOf(reply).orElseThrow(() -> RpcException.notUnderstood("no data, but " + Replies.outline(reply)));
    }

    /** As {@link #call(String)}, for an operation without effect. Its reply is refused if it is too large. */
    public XmlElement read(String operation) throws IOException, RpcException {
        boolean wasOpen = isOpen();
        try (var own = new AnswerMemory()) {
            return call(operation, AnswerMemory.ofJob().orElse(own));
        } catch (IOException e) {
            if (!wasOpen || !framing.hasExceeded()) {
                throw e;
            }
            AnswerMemory.ofJob().ifPresent(AnswerMemory::noteTooLarge);
            throw RpcException.tooLarge();
        }
    }

    private Optional<XmlElement> dataOf(XmlElement reply) {
        return Optional.of(reply.all("data"))
                .filter(parts -> !parts.isEmpty())
                .map(XmlElement::join)
                .map(profile::data);
    }

    /** Configuration and state, as far as a subtree filter selects them. */
    public XmlElement get(String subtree) throws IOException, RpcException {
        return data("<get>" + filter(subtree) + "</get>");
    }

    /**
     * The running configuration, and perhaps more than was asked for. Data that comes with an error may lack anything, so it is not taken.
     * The filter may be the cause, and then the device is read without one, as by an import.
     *
     * @param tops of a subtree filter; empty for everything
     */
    public XmlElement running(Optional<List<String>> tops) throws IOException, RpcException {
        try {
            return filtered(tops);
        } catch (RpcException e) {
            if (tops.isEmpty() || e.data().isEmpty()) {
                throw e;
            }
            return getConfig("");
        }
    }

    /** A device that refuses several nodes at the top of a filter is asked for each by itself. */
    private XmlElement filtered(Optional<List<String>> tops) throws IOException, RpcException {
        List<String> subtrees = tops.orElse(List.of());
        if (subtrees.size() < 2 || !takesOneTopNode) {
            try {
                return getConfig(tops.isEmpty() ? "" : filter(String.join("", subtrees)));
            } catch (RpcException e) {
                if (subtrees.size() < 2 || e.isBusy()) {
                    throw e;
                }
            }
        }
        List<XmlElement> parts = new ArrayList<>();
        for (String subtree : subtrees) {
            parts.add(getConfig(filter(subtree)));
        }
        takesOneTopNode = true;
        return XmlElement.join(parts);
    }

    private XmlElement getConfig(String filter) throws IOException, RpcException {
        return data("<get-config><source><running/></source>" + filter + "</get-config>");
    }

    private static String filter(String subtree) {
        return XmlText.element("filter", " type=\"subtree\"", subtree);
    }

    private String exchange(String xml) throws IOException {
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
            String reply = nextReply();
            replyLength += reply.length();
            framing.requireWithinLimit(replyLength);
            return reply;
        } catch (IOException | IllegalStateException e) {
            throw fail(String.valueOf(e.getMessage()));
        } finally {
            answered.complete(true);
        }
    }

    private String nextReply() throws IOException {
        return inbox == null ? XmlDecoder.decode(framing.next()) : inbox.nextReply();
    }

    /**
     * Subscribes to the device's notifications, which a thread of their own then receives. Source: RFC 5277.
     *
     * @param filter an element; empty for none
     * @param listener gets an empty value for a notification that cannot be parsed
     */
    public void subscribe(String filter, Consumer<Optional<XmlElement>> listener) throws IOException, RpcException {
        turn.lock();
        try {
            if (inbox == null) {
                var receiver = new Inbox();
                inbox = receiver;
                Thread.ofVirtual()
                        .name("trimtab-netconf-notifications")
                        .start(() -> receiver.receive(framing, text -> listener.accept(parsed(text)), this::end));
            }
            run(XmlText.element("create-subscription", XmlText.attribute("xmlns", NOTIFICATIONS), filter));
        } finally {
            turn.unlock();
        }
    }

    private static Optional<XmlElement> parsed(String notification) {
        try {
            return Optional.of(XmlReader.read(notification, ELEMENTS_MAX).root());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private IOException fail(String reason) {
        end(reason);
        return new IOException(problem);
    }

    /** Drops the connection. If it is called twice, the first reason is kept. */
    public void end(String reason) {
        if (problem.isEmpty()) {
            problem = reason;
        }
        transport.closed().complete(true);
    }

    /** Returns why the session has ended. */
    public String problem() {
        return problem.isEmpty() ? "the connection was lost" : problem;
    }

    public boolean isOpen() {
        return !isClosed && !transport.closed().isDone();
    }

    /** Waits until the session ends; false if it is still open. */
    public boolean awaitEnd(Duration longest) throws InterruptedException {
        try {
            transport.closed().get(longest.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | TimeoutException _) {
            return !isOpen();
        }
    }

    public void awaitEnd() {
        transport.closed().join();
    }

    /** Closes this session when another one ends. */
    public void closeWith(NetconfSession other) {
        var _ = other.transport
                .closed()
                .applyToEither(transport.closed(), ended -> ended)
                .thenRun(this::close);
    }

    /**
     * Sends {@code close-session}, unless an operation is under way, and drops the connection. Does not block. The device then releases the
     * session's locks, and undoes its unconfirmed commit.
     */
    @Override
    public void close() {
        if (isOpen()) {
            isClosed = true;
            var _ = transport.closed().completeOnTimeout(true, CLOSE_WAIT.toMillis(), TimeUnit.MILLISECONDS);
            Thread.startVirtualThread(this::sendClose);
        }
    }

    private void sendClose() {
        if (turn.tryLock()) {
            try {
                framing.send(envelope("<close-session/>"));
                nextReply();
            } catch (IOException | IllegalStateException _) {
                // The connection is dropped in any case.
            } finally {
                turn.unlock();
            }
        }
        transport.closed().complete(true);
    }
}
