package dev.trimtab.api.gnmi;

import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import dev.trimtab.proto.gnmi.ext.Extension;
import dev.trimtab.proto.gnmi.ext.Extension.ExtCase;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What each RPC makes of gNMI's extensions: a well-known one is done or refused, never passed over; a registered one that is not
 * ours is passed over. Source: gnmi-extensions.
 */
final class Extensions {
    private Extensions() {}

    /** Capabilities knows none of them. */
    static void checkCapabilities(List<Extension> extensions) {
        for (Extension extension : extensions) {
            switch (extension.getExtCase()) {
                case DEPTH -> throw malformed("the depth extension is for Get and Subscribe");
                case HISTORY, COMMIT, CONFIG_SUBSCRIPTION -> throw unsupported(extension, "Capabilities");
                case MASTER_ARBITRATION, REGISTERED_EXT, EXT_NOT_SET -> {}
            }
        }
    }

    /** Get leaves arbitration to Set. */
    static void checkGet(List<Extension> extensions) {
        for (Extension extension : extensions) {
            switch (extension.getExtCase()) {
                case HISTORY, COMMIT, CONFIG_SUBSCRIPTION -> throw unsupported(extension, "Get");
                case DEPTH, MASTER_ARBITRATION, REGISTERED_EXT, EXT_NOT_SET -> {}
            }
        }
    }

    /** Subscribe does so too. */
    static void checkSubscribe(List<Extension> extensions) {
        for (Extension extension : extensions) {
            switch (extension.getExtCase()) {
                case COMMIT -> throw unsupported(extension, "Subscribe");
                case CONFIG_SUBSCRIPTION -> {
                    if (!extension.getConfigSubscription().hasStart()) {
                        throw malformed("the config subscription extension of a request needs the action start");
                    }
                }
                case DEPTH, HISTORY, MASTER_ARBITRATION, REGISTERED_EXT, EXT_NOT_SET -> {}
            }
        }
    }

    /** Levels that a Get or Subscribe asks for, 0 for all of them. */
    static int depth(List<Extension> extensions) {
        return extensions.stream()
                .filter(Extension::hasDepth)
                .reduce((_, later) -> later)
                .map(extension -> levels(extension.getDepth().getLevel()))
                .orElse(0);
    }

    /** The extension of a kind that a request may have once. */
    static Optional<Extension> one(List<Extension> extensions, ExtCase kind) {
        if (extensions.isEmpty()) {
            return Optional.empty();
        }
        return extensions.stream()
                .filter(extension -> extension.getExtCase() == kind)
                .reduce((_, _) -> {
                    throw malformed("the " + name(kind) + " extension is there more than once");
                });
    }

    /** More levels than an int counts are all levels. */
    private static int levels(int unsigned) {
        return unsigned < 0 ? 0 : unsigned;
    }

    static void checkSet(List<Extension> extensions) {
        for (Extension extension : extensions) {
            switch (extension.getExtCase()) {
                case DEPTH -> throw malformed("the depth extension is for Get and Subscribe");
                case HISTORY, CONFIG_SUBSCRIPTION -> throw unsupported(extension, "Set");
                case COMMIT -> {
                    if (extension.getCommit().getId().isEmpty()) {
                        throw malformed("the commit extension has no id");
                    }
                }
                case MASTER_ARBITRATION, REGISTERED_EXT, EXT_NOT_SET -> {}
            }
        }
    }

    static RuntimeException malformed(String message) {
        return new Failure.Malformed(Path.ROOT, message).asException();
    }

    private static RuntimeException unsupported(Extension extension, String rpc) {
        return new Failure.Unsupported("the " + name(extension.getExtCase()) + " extension is not supported in " + rpc)
                .asException();
    }

    private static String name(ExtCase extension) {
        return extension.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
