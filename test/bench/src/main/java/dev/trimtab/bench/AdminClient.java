package dev.trimtab.bench;

import dev.trimtab.fixtures.server.ServerProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.IntPredicate;

/** The administrator's REST client, with a session. */
final class AdminClient implements AutoCloseable {
    private final HttpClient client = HttpClient.newHttpClient();
    private final int port;
    private String authorization;

    AdminClient(ServerProcess server) {
        port = server.restPort();
        authorization = "Basic "
                + Base64.getEncoder().encodeToString(("admin:" + server.password()).getBytes(StandardCharsets.UTF_8));
        authorization =
                "Bearer " + send("POST", "/api/v1/login", "").replaceFirst("(?s).*\"token\" *: *\"([^\"]+)\".*", "$1");
    }

    /** Only a read may find nothing: state is not there at once. */
    String send(String method, String path, String body) {
        return answer(request(method, path, body), status -> status < 300 || (method.equals("GET") && status == 404));
    }

    /** A write that returns when the backends have applied it. */
    String apply(String method, String path, String body) {
        return answer(request(method, path, body).header("Prefer", "wait=60"), status -> status < 300 && status != 202);
    }

    /** Reads an answer to its end, and keeps nothing of it. */
    void download(String path) {
        int status = client.sendAsync(request("GET", path, "").build(), BodyHandlers.discarding())
                .join()
                .statusCode();
        if (status != 200) {
            throw new IllegalStateException(path + " answered " + status);
        }
    }

    private HttpRequest.Builder request(String method, String path, String body) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Authorization", authorization)
                .method(method, BodyPublishers.ofString(body));
    }

    private String answer(HttpRequest.Builder request, IntPredicate isGood) {
        HttpResponse<String> response =
                client.sendAsync(request.build(), BodyHandlers.ofString()).join();
        if (!isGood.test(response.statusCode())) {
            throw new IllegalStateException(
                    response.uri().getPath() + " answered " + response.statusCode() + ": " + response.body());
        }
        return response.body();
    }

    @Override
    public void close() {
        client.close();
    }
}
