package dev.trimtab.api.gnmi;

import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.proto.gnmi.SubscribeRequest;
import dev.trimtab.proto.gnmi.Subscription;
import dev.trimtab.proto.gnmi.SubscriptionList;
import dev.trimtab.proto.gnmi.ext.Extension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * What a stream is asked for.
 *
 * @param prefix of the answers: the target that the request names, and the origin of its prefix
 * @param withRevisions whether the answers name revisions
 * @param updatesOnly whether the present values are left out
 * @param configOnly whether the request has the config subscription extension
 * @param depth levels below what a path names, 0 for all
 * @param paths in the order of the request
 */
record SubscriptionPlan(
        dev.trimtab.proto.gnmi.Path prefix,
        SubscriptionList.Mode mode,
        ValueEncoding encoding,
        boolean updatesOnly,
        boolean configOnly,
        int depth,
        SubscriptionStart start,
        boolean withRevisions,
        List<SubscribedPath> paths) {
    private static final int MARKING_MAX = 63;
    private static final long PATH_BYTES = 150;
    /** An element of a path, or one of its keys. */
    private static final long PART_BYTES = 150;
    /** Shorter intervals than this cost more than they tell; a sample interval of 0 asks for it. */
    private static final Duration INTERVAL_MIN = Duration.ofMillis(100);

    private static final Duration INTERVAL_MAX = Duration.ofDays(1);

    SubscriptionPlan {
        paths = List.copyOf(paths);
    }

    /** Whether state is sent beside the configuration. */
    boolean hasState() {
        return !configOnly && !start.isHistory();
    }

    /** Whether the notifications of each transaction end with {@code sync_done}. */
    boolean hasCommitBoundaries() {
        return configOnly
                && mode == SubscriptionList.Mode.STREAM
                && !paths.stream().allMatch(SubscribedPath::sampled);
    }

    /** About what one copy of its paths takes of the heap. */
    long bytes() {
        long bytes = 0;
        for (SubscribedPath path : paths) {
            bytes += PATH_BYTES;
            for (PathElement element : path.path().elements()) {
                bytes += PART_BYTES + 2L * element.name().length();
                for (var key : element.keys().entrySet()) {
                    bytes += PART_BYTES
                            + 2L * (key.getKey().length() + key.getValue().length());
                }
            }
        }
        return bytes;
    }

    /**
     * Reads the first request of a stream.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Malformed} or {@code Unsupported}
     * @throws dev.trimtab.codec.CodecException for a malformed path
     */
    static SubscriptionPlan decode(SubscribeRequest request, Requests requests, CallMetadata.Given given) {
        if (!request.hasSubscribe()) {
            throw Extensions.malformed("the first message of a stream is not a subscription list");
        }
        SubscriptionList list = request.getSubscribe();
        checkList(list);
        RequestPaths prefix = requests.paths(list.getPrefix());
        List<SubscribedPath> paths = new ArrayList<>();
        for (Subscription subscription : list.getSubscriptionList()) {
            paths.add(path(prefix, subscription, list.getMode() == SubscriptionList.Mode.STREAM));
        }
        Requests.checkModels(list.getUseModelsList());
        List<Extension> extensions = request.getExtensionList();
        Extensions.checkSubscribe(extensions);
        String target = target(prefix, list);
        SubscriptionStart start = SubscriptionStart.decode(extensions, given, list.getMode());
        if (!(start instanceof SubscriptionStart.Now) && Requests.isAllTargets(target)) {
            throw Extensions.malformed("a subscription to the past is for one target, not for '*'");
        }
        if (start.isHistory() && paths.stream().anyMatch(SubscribedPath::sampled)) {
            throw Extensions.malformed("the history has changes and no samples; subscribe ON_CHANGE");
        }
        return new SubscriptionPlan(
                prefix.answer(target),
                list.getMode(),
                ValueEncoding.of(list.getEncoding(), list.getEncodingValue()),
                list.getUpdatesOnly(),
                Extensions.one(extensions, Extension.ExtCase.CONFIG_SUBSCRIPTION)
                        .isPresent(),
                Extensions.depth(extensions),
                start,
                given.areWanted(extensions) || start instanceof SubscriptionStart.Resume,
                paths);
    }

    private static String target(RequestPaths prefix, SubscriptionList list) {
        List<String> named = list.getSubscriptionList().stream()
                .map(subscription -> prefix.target(subscription.getPath()))
                .distinct()
                .toList();
        if (named.size() > 1) {
            throw Extensions.malformed(
                    "the paths of a subscription name different targets; subscribe to each, or to '*'");
        }
        return named.getFirst();
    }

    private static void checkList(SubscriptionList list) {
        if (list.getMode() == SubscriptionList.Mode.UNRECOGNIZED) {
            throw Extensions.malformed("mode " + list.getModeValue() + " of a subscription list is not known");
        }
        if (list.getSubscriptionCount() == 0) {
            throw Extensions.malformed("a subscription list has no subscription");
        }
        Requests.checkCount(list.getSubscriptionCount());
        int marking = list.getQos().getMarking();
        if (Integer.compareUnsigned(marking, MARKING_MAX) > 0) {
            throw Extensions.malformed(
                    "qos marking " + Integer.toUnsignedString(marking) + " is not 0 to " + MARKING_MAX);
        }
    }

    private static SubscribedPath path(RequestPaths prefix, Subscription subscription, boolean stream) {
        Path path = prefix.resolve(subscription.getPath());
        new WatchedPath(path); // refuses one that is too long before anything is sent
        boolean sampled = stream && isSampled(path, subscription);
        Duration heartbeat = stream && subscription.getHeartbeatInterval() != 0
                ? interval(path, subscription.getHeartbeatInterval())
                : Duration.ZERO;
        return new SubscribedPath(
                path,
                subscription.getPath().getOrigin(),
                sampled,
                sampled ? interval(path, subscription.getSampleInterval()) : heartbeat,
                sampled && subscription.getSuppressRedundant(),
                heartbeat);
    }

    private static boolean isSampled(Path path, Subscription subscription) {
        return switch (subscription.getMode()) {
            case SAMPLE -> true;
            case ON_CHANGE -> false;
            case TARGET_DEFINED -> {
                if (subscription.getSampleInterval() != 0) {
                    throw malformed(path, "a sample interval goes with SAMPLE, not with TARGET_DEFINED");
                }
                yield false;
            }
            case UNRECOGNIZED ->
                throw malformed(path, "mode " + subscription.getModeValue() + " of a subscription is not known");
        };
    }

    /** @param nanos unsigned; 0 for the shortest */
    private static Duration interval(Path path, long nanos) {
        if (nanos == 0) {
            return INTERVAL_MIN;
        }
        if (Long.compareUnsigned(nanos, INTERVAL_MIN.toNanos()) < 0
                || Long.compareUnsigned(nanos, INTERVAL_MAX.toNanos()) > 0) {
            throw malformed(
                    path,
                    "an interval of " + Long.toUnsignedString(nanos) + " ns is not between " + INTERVAL_MIN + " and "
                            + INTERVAL_MAX);
        }
        return Duration.ofNanos(nanos);
    }

    private static RuntimeException malformed(Path path, String message) {
        return new Failure.Malformed(path, path + ": " + message).asException();
    }
}
