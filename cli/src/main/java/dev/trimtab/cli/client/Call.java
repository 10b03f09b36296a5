package dev.trimtab.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.contract.Dto;
import dev.trimtab.contract.Endpoint;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A request for one operation of the API, not yet sent.
 *
 * @param <B> the type of its body
 * @param <A> the type of its answer
 */
public record Call<B, A>(Endpoint<B, A> endpoint, ApiRequest request) {

    /** A request with these values for the parameters of the endpoint's path, in their order. */
    public static <B, A> Call<B, A> of(Endpoint<B, A> endpoint, Object... values) {
        return new Call<>(endpoint, new ApiRequest(endpoint.method(), endpoint.url(values)));
    }

    /** For an operation on a path of a target. */
    public static <B, A> Call<B, A> at(Endpoint<B, A> endpoint, String target, ConfigPath path) {
        return of(endpoint, target).query("path", path.text());
    }

    /** Adds a parameter that the operation declares, unless the value is null. */
    public Call<B, A> query(String name, @Nullable Object value) {
        if (!endpoint.parameters().contains(name)) {
            throw new IllegalArgumentException(endpoint.id() + " has no parameter " + name);
        }
        return value == null ? this : new Call<>(endpoint, request.query(name, value.toString()));
    }

    /** The same, unless the value is empty. */
    public Call<B, A> filter(String name, String value) {
        return query(name, value.isEmpty() ? null : value);
    }

    public Call<B, A> body(B body) {
        return rawBody(body instanceof Dto record ? record.toJson() : (JsonNode) body);
    }

    /** For a body with members that its record lacks, such as data of a model. */
    public Call<B, A> rawBody(JsonNode body) {
        return new Call<>(endpoint, request.body(body));
    }

    public Call<B, A> header(String name, String value) {
        return new Call<>(endpoint, request.header(name, value));
    }

    /** Lets the server take {@code time} longer. */
    public Call<B, A> longerBy(Duration time) {
        return new Call<>(endpoint, request.longerBy(time));
    }

    /** Gives the server time to go back through its history. */
    public Call<B, A> aboutThePast() {
        return new Call<>(endpoint, request.aboutThePast());
    }

    /** Sends it and returns the whole answer, also the members that this client does not know. */
    public JsonNode json(ApiClient api) {
        return api.send(request).body();
    }

    /** Sends it and reads the answer. Use {@link #json} for an operation that has none. */
    public A send(ApiClient api) {
        return endpoint.answer(json(api));
    }
}
