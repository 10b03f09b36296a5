package dev.trimtab.api.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.log.TransactionLog;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** While a change waits for its turn, its client may leave, or send its next request. */
class ClientPresenceTest {
    private static final String THINGS = "/probe/v1.0.x/probe/things/thing";

    @TempDir
    private java.nio.file.Path folder;

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final CountDownLatch busy = new CountDownLatch(1);
    private final CountDownLatch released = new CountDownLatch(1);
    private RestFixture rest;
    private TransactionLog.Watch watch;
    private Future<RestFixture.Answer> first;

    /** The committer is busy with a first change until it is released. */
    @BeforeEach
    void keepTheCommitterBusy() throws InterruptedException {
        rest = new RestFixture(folder);
        long before = rest.store().lastIndex();
        watch = rest.store().watch(() -> {
            if (rest.store().lastIndex() > before) { // background work changes records at any time
                busy.countDown();
                awaitWithoutException(released);
            }
        });
        first = threads.submit(() -> rest.put(THINGS + "/first", "{}"));
        busy.await();
    }

    @AfterEach
    void stop() {
        watch.close();
        rest.close();
        threads.close();
    }

    @Test
    void changeWhoseClientHasClosedTheConnectionIsNotCommitted()
            throws IOException, ExecutionException, InterruptedException {
        try (Socket client = connect()) {
            send(client, "PUT", THINGS + "/second", "{}");
        }
        assertThat(rest.get("/api/v1/health").status())
                .as("a round trip behind the close")
                .isEqualTo(200);
        release();

        assertThat(rest.put(THINGS + "/third", "{}").status()).isEqualTo(201);
        assertThat(rest.get(THINGS + "/second").status()).isEqualTo(404);
    }

    @Test
    void requestThatComesWhileTheOneBeforeItWaitsIsAnsweredToo()
            throws IOException, ExecutionException, InterruptedException {
        try (Socket client = connect()) {
            send(client, "PUT", THINGS + "/second", "{}");
            write(client, "GET", THINGS + "/second", "Connection: close\r\n\r\n");
            release();

            assertThat(new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .containsSubsequence("HTTP/1.1 201", "HTTP/1.1 200", "\"name\":\"second\"");
        }
    }

    private Socket connect() throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), rest.port());
    }

    /** Returns when the server has taken the request. */
    private void send(Socket client, String method, String path, String body) throws IOException {
        int before = rest.writes.get();
        write(client, method, path, "Content-Length: " + body.length() + "\r\n\r\n" + body);
        await().until(() -> rest.writes.get() > before);
    }

    private static void write(Socket client, String method, String path, String rest) throws IOException {
        String request =
                method + " " + path + " HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nAuthorization: "
                        + RestFixture.basic("admin") + "\r\n" + rest;
        client.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
    }

    private void release() throws ExecutionException, InterruptedException {
        released.countDown();
        assertThat(first.get().status()).isEqualTo(201);
    }

    private static void awaitWithoutException(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
