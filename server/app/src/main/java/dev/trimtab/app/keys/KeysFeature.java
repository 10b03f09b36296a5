package dev.trimtab.app.keys;

import dev.trimtab.access.identity.SigningKey;
import dev.trimtab.api.feature.Feature;
import dev.trimtab.api.rest.RestApi;
import dev.trimtab.contract.keys.KeysApi;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.audit.Audit;
import dev.trimtab.core.port.key.RotatingKey;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Periodic;
import dev.trimtab.instruments.metrics.Samples;
import dev.trimtab.store.backup.Backups;
import dev.trimtab.store.keys.DataKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** {@code trimtab keys}: the leader's work for a new data key, the schedule of the signing key, and the ages of all keys. */
public final class KeysFeature implements Feature {
    private static final Duration POLL = Duration.ofSeconds(1);

    /** Without a change under way, the members are asked at one poll in so many: one of them may still wait for the log. */
    private static final int IDLE_POLLS = 15;

    private final Kernel kernel;
    private final DataKeys data;
    private final Supplier<List<RotatingKey>> others;
    private final KeyAges ages;
    private final KeysResource resource;
    private final SystemSection<Settings> settings;
    private volatile List<KeyAges.Key> known = List.of();
    private long polls;

    record Settings(@Nullable Integer signingRotationDays) {}

    /**
     * What only the server's program has for it.
     *
     * @param credentials has the folders of credentials
     * @param backups the folder of the scheduled ones
     */
    public record Local(DataKeys data, Path credentials, Optional<Path> backups, boolean isCluster) {}

    public KeysFeature(Kernel kernel, Audit audit, Backups backups, Supplier<List<RotatingKey>> others, Local local) {
        this.kernel = kernel;
        this.data = local.data();
        this.others = others;
        this.ages = new KeyAges(kernel, audit, data.keyring(), others);
        this.resource = new KeysResource(kernel, ages, backups, others, local);
        this.settings = SystemSection.of(kernel.targets(), "keys", Settings.class);
    }

    @Override
    public String name() {
        return "keys";
    }

    @Override
    public List<String> settings() {
        return List.of("keys");
    }

    @Override
    public void routes(RestApi api) {
        api.routes().answer(KeysApi.LIST_KEYS, resource::list);
        api.routes().answer(KeysApi.ROTATE_KEY, resource::rotate);
        api.routes().answer(KeysApi.ROTATE_KEYS_AFTER_THEFT, resource::afterTheft);
    }

    @Override
    public List<Controller> controllers() {
        return List.of(
                Periodic.onLeader("key-ages", POLL, this::followSchedule).startingNow(),
                Periodic.onLeader("key-retirement", POLL, this::advance));
    }

    @Override
    public List<AlarmSource> alarms() {
        return List.of(new KeyFileAlarms(data));
    }

    private void followSchedule() {
        known = ages.update();
        Integer days = settings.in(kernel.targets()).signingRotationDays();
        if (days != null && known.stream().anyMatch(key -> key.name().equals(SigningKey.NAME) && key.days() >= days)) {
            others.get().stream()
                    .filter(key -> key.name().equals(SigningKey.NAME))
                    .forEach(key -> key.rotate(false));
            known = ages.update();
        }
    }

    private void advance() {
        try {
            if (data.keyring().hasOlderKeys() || data.hasWaitingKey() || ++polls % IDLE_POLLS == 0) {
                data.advance(data.members().values()).forEach(id -> ages.record("data key " + id + " is retired"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void metrics(Samples samples) {
        Samples.Family age = samples.gauge("key_age_seconds", "How long a key has been in use", "key");
        known.forEach(key ->
                age.add(Duration.between(key.since(), kernel.clock().instant()).toSeconds(), key.name()));
        samples.gauge("older_data_keys", "Data keys that are not retired, beside the active one")
                .add(data.keyring().entries().size() - 1);
    }
}
