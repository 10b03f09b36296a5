package dev.trimtab.cli.client;

import dev.trimtab.client.ApiRequest;

/** Where the REST API has what the person names. */
public final class ResourceUrls {
    private ResourceUrls() {}

    /** Path of the URL of what is known about a target. */
    public static String target(String target) {
        return "/api/v1/targets/" + ApiRequest.encode(target);
    }

    /** Path of the URL of a target's pick-lists. */
    public static String pickList(String target) {
        return target(target) + "/pick-list";
    }

    /** Path of a model's URL. */
    public static String model(String name, String version) {
        return "/api/v1/models/" + ApiRequest.encode(name) + "/" + ApiRequest.encode(version);
    }

    /** A request for what stands at a path of a target. */
    public static ApiRequest data(String method, String target, ConfigPath path) {
        return new ApiRequest(method, target(target) + "/data").query("path", path.text());
    }
}
