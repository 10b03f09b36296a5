package dev.trimtab.api.rest.http;

import static io.javalin.http.HandlerType.DELETE;
import static io.javalin.http.HandlerType.GET;
import static io.javalin.http.HandlerType.HEAD;
import static io.javalin.http.HandlerType.OPTIONS;
import static io.javalin.http.HandlerType.PATCH;
import static io.javalin.http.HandlerType.POST;
import static io.javalin.http.HandlerType.PUT;

import com.google.common.base.Suppliers;
import dev.trimtab.engine.failure.Failure;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HandlerType;
import io.javalin.http.servlet.JavalinServletContext;
import io.javalin.router.Endpoint;
import io.javalin.router.EndpointNotFound;
import io.javalin.router.ParsedEndpoint;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Adds resources to the server. Each answers every method itself: otherwise a method that it lacks would be taken for one of a model's
 * resource, since the URL {@code /{model}/{version}/{target}} fits nearly all others.
 */
public final class ResourceRoutes {
    /** The attribute of a request that has its method and the path of its resource, as it was added. */
    public static final String ROUTE = "trimtab.route";

    private static final Pattern AFTER_PREFIX = Pattern.compile("/?([{<*].*)?$");
    private static final List<HandlerType> METHODS = List.of(GET, HEAD, POST, PUT, PATCH, DELETE, OPTIONS);
    /** Those that no resource has are refused by each with what it has. */
    private static final List<HandlerType> KNOWN =
            HandlerType.values().stream().filter(HandlerType::isHttpMethod).toList();

    private final JavalinConfig config;
    private final Map<String, Map<HandlerType, Handler>> resources = new LinkedHashMap<>();

    /** @param prefix the part of its path before the first parameter */
    private record Route(String prefix, Supplier<ParsedEndpoint> endpoint) {}

    public ResourceRoutes(JavalinConfig config) {
        this.config = config;
        config.routes.before(ResourceRoutes::requireMethod);
    }

    private static void requireMethod(Context ctx) {
        if (!KNOWN.contains(ctx.method())) {
            throw new Failure.Unsupported("the server does not know the method " + ctx.method()).asException();
        }
    }

    /** Adds methods to a resource; HEAD comes with GET. A handler of OPTIONS answers all methods that are missing. */
    public void add(String path, Map<HandlerType, Handler> handlers) {
        resources.computeIfAbsent(path, _ -> new HashMap<>()).putAll(handlers);
    }

    /** Hands the resources to the server, where the first that fits a URL wins, and returns the methods of each. */
    public Map<String, Set<HandlerType>> register() {
        List<Route> routes = resources.entrySet().stream()
                .map(one -> route(one.getKey(), one.getValue()))
                .toList();
        KNOWN.forEach(method -> config.routes.addHttpHandler(method, "*", ctx -> dispatch(routes, ctx)));
        return resources.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(
                        Map.Entry::getKey, one -> one.getValue().keySet()));
    }

    /** Its pattern is compiled at its first use. Javalin would compile it for each method, before a new leader takes a write. */
    private Route route(String path, Map<HandlerType, Handler> handlers) {
        return new Route(
                AFTER_PREFIX.matcher(path).replaceFirst(""),
                Suppliers.memoize(() -> new ParsedEndpoint(
                        new Endpoint(GET, path, ctx -> handle(path, handlers, ctx)), config.router)));
    }

    private static void dispatch(List<Route> routes, Context ctx) {
        String path = ctx.path();
        for (Route route : routes) {
            if (path.startsWith(route.prefix()) && route.endpoint().get().matches(path)) {
                route.endpoint().get().handle((JavalinServletContext) ctx, path);
                return;
            }
        }
        throw new EndpointNotFound(ctx.method(), path);
    }

    private static void handle(String path, Map<HandlerType, Handler> handlers, Context ctx) throws Exception {
        HandlerType method = ctx.method();
        ctx.attribute(ROUTE, handlers.containsKey(method) ? method.name() + " " + path : "other");
        Handler handler = handlers.getOrDefault(method.equals(HEAD) ? GET : method, handlers.get(OPTIONS));
        if (handler == null) {
            allow(ctx, allowed(name -> handlers.containsKey(HandlerType.findOrCreate(name))));
        } else {
            handler.handle(ctx);
        }
    }

    /** The value of the header Allow, given which of GET, POST, PUT, PATCH and DELETE there are. */
    public static String allowed(Predicate<String> known) {
        return METHODS.stream()
                .filter(method -> method.equals(OPTIONS) || known.test((method.equals(HEAD) ? GET : method).name()))
                .map(HandlerType::name)
                .collect(Collectors.joining(", "));
    }

    /** Says what a resource allows: as the answer to OPTIONS, otherwise as a refusal. */
    public static void allow(Context ctx, String allowed) {
        ctx.header("Allow", allowed);
        if (!ctx.method().equals(OPTIONS)) {
            throw ProblemException.ofStatus(405, ctx.path() + " does not know " + ctx.method());
        }
        ctx.status(204);
    }
}
