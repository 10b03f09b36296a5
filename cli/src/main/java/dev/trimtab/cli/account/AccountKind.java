package dev.trimtab.cli.account;

import dev.trimtab.client.ApiRequest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** The two kinds of accounts that a server has; the same commands are for both. */
enum AccountKind {
    USER("user", "users"),
    SERVICE("service account", "service-accounts");

    private final String words;
    private final String path;

    AccountKind(String words, String path) {
        this.words = words;
        this.path = path;
    }

    String words() {
        return words;
    }

    /** Where the list of all is. */
    String url() {
        return "/api/v1/" + path;
    }

    /** A request for one account, or for what is below it. */
    ApiRequest request(String method, String name, String... below) {
        var url = new StringBuilder(url()).append('/').append(encoded(name));
        for (String segment : below) {
            url.append('/').append(encoded(segment));
        }
        return new ApiRequest(method, url.toString());
    }

    private static String encoded(String segment) {
        return URLEncoder.encode(segment, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
