package dev.trimtab.southbound.gnmi;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import java.util.List;

/** Opens channels to one backend. Thread-safe. */
interface Dialer extends AutoCloseable {
    /** Why a dialer shuts down a channel that it has opened. */
    String NEW_AUTHORITY = "the credentials have a new CA certificate or pin; the server connects again";

    /** Returns the backend's addresses, in the order in which they are tried. */
    List<String> addresses();

    /** Opens a channel, which does not connect yet. */
    ManagedChannel open(String address) throws DialException;

    /** Opens a separate channel for the backend's subscriptions. */
    ManagedChannel openForReports(String address) throws DialException;

    /** Returns a view of a channel whose answers are handled on the same executor as those of {@link #openForReports}. */
    default Channel reporting(Channel channel) {
        return channel;
    }

    /** Adds to a channel the interceptor that keeps the backend's answers from filling the heap. */
    default Channel bounded(Channel channel) {
        return ClientInterceptors.intercept(channel, AnswerBounds.READS);
    }

    /** See {@link dev.trimtab.southbound.backend.Backend#login}. */
    default String login() throws DialException {
        return "";
    }

    /** Explains a failed call to the operator. */
    String explain(String address, Status status);

    @Override
    default void close() {}
}
