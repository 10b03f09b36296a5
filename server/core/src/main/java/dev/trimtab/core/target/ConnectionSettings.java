package dev.trimtab.core.target;

import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.vendor.DeviceProfile;
import dev.trimtab.core.vendor.SaveMode;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * How to reach a backend, a gNMI or NETCONF server.
 *
 * @param addresses names or addresses, at least one; they are tried in turn. For a device that calls home, the fingerprint of its host key
 * @param port 1 to 65535; 0 for an adapter inside the server
 * @param exclusive whether all that the backend has configured is this target's, and may be replaced as a whole
 * @param deletesOnRemoval whether an adapter deletes the target's objects at its systems when the target is removed
 * @param adapter the adapter inside the server that is the backend; null for one that is reached over the network
 * @param netconf null unless the backend speaks NETCONF
 * @param proxy the name of the proxy that it is behind; null for none
 */
public record ConnectionSettings(
        List<String> addresses,
        int port,
        Security security,
        Duration connectTimeout,
        Duration requestTimeout,
        boolean exclusive,
        Drift drift,
        Messages messages,
        boolean deletesOnRemoval,
        @Nullable Embedded adapter,
        DeviceProfile profile,
        @Nullable NetconfSettings netconf,
        Telemetry telemetry,
        @Nullable String proxy) {
    public ConnectionSettings {
        addresses = List.copyOf(addresses);
    }

    /** Settings for a backend on the network that follows the gNMI specification. */
    public ConnectionSettings(
            List<String> addresses,
            int port,
            Security security,
            Duration connectTimeout,
            Duration requestTimeout,
            boolean exclusive,
            Drift drift,
            Messages messages,
            boolean deletesOnRemoval,
            @Nullable String proxy) {
        this(
                addresses,
                port,
                security,
                connectTimeout,
                requestTimeout,
                exclusive,
                drift,
                messages,
                deletesOnRemoval,
                null,
                DeviceProfile.STANDARD,
                null,
                Telemetry.ALL,
                proxy);
    }

    public ConnectionSettings with(DeviceProfile other) {
        return new ConnectionSettings(
                addresses,
                port,
                security,
                connectTimeout,
                requestTimeout,
                exclusive,
                drift,
                messages,
                deletesOnRemoval,
                adapter,
                other,
                netconf,
                telemetry,
                proxy);
    }

    public boolean callsHome() {
        return isFingerprint(addresses.getFirst());
    }

    public static boolean isFingerprint(String address) {
        return address.startsWith("SHA256:");
    }

    public boolean isObserved() {
        return drift.policy() == Drift.Policy.OBSERVE;
    }

    /** Where the backend is, as one text. With another location it may be another device. */
    public String location() {
        return new TreeSet<>(addresses) + " " + port + " " + Objects.requireNonNullElse(profile.targetName(), "")
                + (proxy == null ? "" : " via " + proxy);
    }

    /** Settings for an adapter inside the server. Its name stands in the place of an address. */
    public static ConnectionSettings of(
            Embedded adapter, Duration requestTimeout, Drift drift, boolean deletesOnRemoval) {
        return new ConnectionSettings(
                List.of(adapter.name()),
                0,
                Security.NONE,
                requestTimeout,
                requestTimeout,
                true,
                drift,
                Messages.UNBOUNDED,
                deletesOnRemoval,
                adapter,
                DeviceProfile.STANDARD,
                null,
                Telemetry.ALL,
                null);
    }

    /**
     * The state that the server may subscribe to, or read.
     *
     * @param paths empty for all of it
     * @param interval between two samples; zero lets the backend choose
     */
    public record Telemetry(boolean isEnabled, List<RulePattern> paths, Duration interval) {
        public static final Telemetry ALL = new Telemetry(true, List.of(), Duration.ZERO);
    }

    /** An adapter inside the server, with all that it is started with. */
    public record Embedded(String name, ModelId model, Map<String, String> options, AdapterAccess access) {
        public Embedded {
            options = Map.copyOf(options);
        }
    }

    /**
     * The size limits of a Set.
     *
     * @param bytesMax the largest message that the backend takes
     * @param sendInParts whether a larger change is sent as several Sets, and not refused
     */
    public record Messages(long bytesMax, boolean sendInParts) {
        public static final Messages UNBOUNDED = new Messages(Long.MAX_VALUE, false);
    }

    /**
     * The settings for drift.
     *
     * @param interval between two looks
     * @param readsBack whether a device is read after each change
     * @param strictPaths where additions by others to our entries and ordered lists are drift
     * @param hashedPaths the leaves that the device stores in another form, beside those that the model marks
     * @param isArchived whether the versions of a device's whole configuration are kept
     * @param notCompared the values that change by themselves, beside those that the archive recognises
     */
    public record Drift(
            Policy policy,
            Duration interval,
            boolean readsBack,
            List<RulePattern> strictPaths,
            List<RulePattern> hashedPaths,
            Events events,
            boolean isArchived,
            List<RulePattern> notCompared) {
        public static final Drift DEFAULT = new Drift(Policy.CORRECT, Duration.ofMinutes(5));

        public Drift(Policy policy, Duration interval) {
            this(policy, interval, true, List.of(), List.of(), Events.REPORT);
        }

        public Drift(
                Policy policy,
                Duration interval,
                boolean readsBack,
                List<RulePattern> strictPaths,
                List<RulePattern> hashedPaths,
                Events events) {
            this(policy, interval, readsBack, strictPaths, hashedPaths, events, false, List.of());
        }

        public boolean isStrict(Path node) {
            return strictPaths.stream().anyMatch(pattern -> pattern.covers(node));
        }

        public boolean isHashed(Path leaf) {
            return hashedPaths.stream().anyMatch(pattern -> pattern.covers(leaf));
        }

        /** The reaction to a device's event that its configuration has changed. */
        public enum Events {
            /** The server asks for none. */
            OFF,
            /** The device is compared, and the policy waits for its interval. */
            REPORT,
            /** The device is compared, and the policy is applied. */
            AT_ONCE
        }

        /** The reaction to drift. */
        public enum Policy {
            /** The backend gets the configuration again. */
            CORRECT,
            /** It is shown, and somebody decides. */
            REPORT,
            /** The backend's values become the configuration. */
            ADOPT,
            /** As {@link #ADOPT} for all that the device has, and nothing is ever written to it. */
            OBSERVE
        }
    }

    /**
     * The settings for authentication and TLS.
     *
     * @param tls whether the connection is encrypted and the backend proves who it is
     * @param name that the backend's certificate is for; null for its address
     * @param credentials name of the folder with what the server shows; null where it shows nothing
     */
    public record Security(
            boolean tls, @Nullable String name, @Nullable String credentials) {
        public static final Security NONE = new Security(false, null, null);
    }

    public SaveMode saveMode() {
        return profile.save();
    }
}
