package dev.trimtab.adapter.kit.contract;

/** An outage or a refusal that a test has caused. It lasts until it is closed. */
public interface Disturbance extends AutoCloseable {
    @Override
    void close();
}
