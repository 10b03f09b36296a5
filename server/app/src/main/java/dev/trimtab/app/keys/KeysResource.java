package dev.trimtab.app.keys;

import com.google.common.base.Strings;
import dev.trimtab.access.credentials.ServerCredentials;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.contract.keys.BackupKeysDto;
import dev.trimtab.contract.keys.KeyDto;
import dev.trimtab.contract.keys.KeysDto;
import dev.trimtab.contract.keys.NodeKeysDto;
import dev.trimtab.contract.keys.RotationDto;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.log.backup.BackupFile;
import dev.trimtab.core.log.encryption.Keyring;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.core.port.key.RotatingKey;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.store.backup.BackupFolder;
import dev.trimtab.store.backup.Backups;
import dev.trimtab.store.keys.ExposedKeys;
import dev.trimtab.store.keys.NodeKeys;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** {@code /api/v1/keys}. */
record KeysResource(
        Kernel kernel, KeyAges ages, Backups backups, Supplier<List<RotatingKey>> others, KeysFeature.Local local) {
    KeysDto list(Call<?> call) {
        if (!may(call, Action.ADMIN) && !may(call, Action.AUDIT)) {
            throw new Failure.Denied(call.principal().subject() + " may not see the server's keys").asException();
        }
        Keyring keyring = local.data().keyring();
        List<NodeKeysDto> nodes = new ArrayList<>();
        Map<String, Optional<NodeKeys>> members = local.data().members();
        members.forEach((name, told) -> nodes.add(told.map(node -> new NodeKeysDto(
                        name,
                        AuditEvent.word(node.stage()),
                        node.keyFile(),
                        node.dataKey(),
                        (long) node.percent(),
                        Strings.emptyToNull(node.problem())))
                .orElseGet(() -> new NodeKeysDto(
                        name, "unknown", null, null, null, "it does not answer, is catching up, or is not upgraded"))));
        List<String> warnings = new ArrayList<>();
        local.data().whyNoSwitch(members).ifPresent(warnings::add);
        if (new ExposedKeys(kernel.store())
                .find(keyring.wrapper().id())
                .equals(Optional.of(ExposedKeys.Event.RESTORE))) {
            warnings.add(
                    "the key file is from before the restore, and may have been stolen or replaced since: change it with 'trimtab keys new-file'");
        }
        if (keyring.entries().stream()
                .anyMatch(entry -> entry.key().id().equals(entry.madeUnder())
                        || keyring.wrapper().ids().contains(entry.key().id()))) {
            warnings.add(
                    "the data is encrypted with the key of the first key file itself, so a new key file alone does not lock that one out; 'trimtab keys rotate data' ends this");
        }
        return new KeysDto(
                ages.update().stream()
                        .map(key -> new KeyDto(key.name(), key.id(), key.since(), key.days()))
                        .toList(),
                keyring.entries().stream()
                        .skip(1)
                        .map(entry -> entry.key().id())
                        .toList(),
                nodes,
                earlierBackups(warnings::add),
                warnings);
    }

    /** The scheduled backups with another key file or data key than the present ones. */
    private List<BackupKeysDto> earlierBackups(Consumer<String> warn) {
        Keyring keyring = local.data().keyring();
        List<BackupKeysDto> earlier = new ArrayList<>();
        try {
            for (BackupFolder.Saved saved : local.backups().isEmpty()
                    ? List.<BackupFolder.Saved>of()
                    : new BackupFolder(local.backups().get()).list()) {
                try {
                    BackupFile.Keys keys = new BackupFile(saved.file()).keys();
                    if (!keys.equals(new BackupFile.Keys(
                            keyring.wrapper().id(), List.of(keyring.active().id())))) {
                        earlier.add(new BackupKeysDto(
                                saved.file().toString(),
                                keys.keyFile(),
                                keys.dataKeys(),
                                keyring.wrapper().ids().contains(keys.keyFile())));
                    }
                } catch (IOException e) {
                    warn.accept(String.valueOf(e.getMessage()));
                }
            }
        } catch (IOException e) {
            warn.accept("the scheduled backups cannot be listed: " + e);
        }
        return earlier;
    }

    RotationDto rotate(Call<?> call) {
        requireAdministrator(call);
        String name = call.param("key");
        boolean atOnce = call.query().truth("at-once", false);
        if (atOnce && !name.equals("signing")) {
            throw new Failure.Malformed(Path.ROOT, "at-once is for the signing key").asException();
        }
        if (name.equals(KeyAges.KEY_FILE)) {
            throw new Failure.FailedPrecondition(
                            "the server never writes its key file: make the next one with 'trimtab keys new-file FILE'")
                    .asException();
        }
        String said = name.equals(KeyAges.DATA)
                ? rotateData(List.of())
                : others.get().stream()
                        .filter(key -> key.name().equals(name))
                        .findFirst()
                        .orElseThrow(() -> new Failure.NotFound("there is no key '" + name + "', only data, "
                                        + others.get().stream()
                                                .map(RotatingKey::name)
                                                .collect(Collectors.joining(", ")))
                                .asException())
                        .rotate(atOnce);
        return new RotationDto(List.of(said), List.of(), list(call));
    }

    /** The data key comes first: the others are stored under it. */
    RotationDto afterTheft(Call<?> call) {
        requireAdministrator(call);
        if (local.data().isDiskShort()) {
            throw new Failure.FailedPrecondition(
                            "the server has too little disk space to rewrite its data with a new key, so nothing was changed. "
                                    + "Make room and try again. Until then, 'trimtab keys rotate signing --at-once' ends every session, and you can disable users and revoke tokens")
                    .asException();
        }
        local.data().settleKeyFile();
        Keyring keyring = local.data().keyring();
        var stolen = new ExposedKeys(kernel.store());
        new NewKeyCheck(keyring, stolen)
                .objection(call.query().text("new-key", ""), kernel.clock().instant())
                .ifPresent(why -> {
                    throw new Failure.FailedPrecondition(
                                    why
                                            + ", so nothing was changed. Make a new key file now, put it in place on every node, and give the id that the command printed")
                            .asException();
                });
        List<String> exposed = new ExposedSecrets(
                        kernel.targets(),
                        new ServerCredentials(local.credentials(), kernel.targets()),
                        local.isCluster())
                .lines();
        List<String> said = new ArrayList<>(List.of(rotateData(stolen.ids())));
        others.get().forEach(key -> said.add(key.rotate(true)));
        stolen.add(keyring.keyFile().ids(), ExposedKeys.Event.THEFT);
        return new RotationDto(said, exposed, list(call));
    }

    private String rotateData(List<String> stolen) {
        if (backups.isBusy()) {
            throw new Failure.FailedPrecondition("a backup is being taken; try again when it has ended").asException();
        }
        return "all new data is encrypted with data key " + local.data().rotate(stolen)
                + "; the earlier data is rewritten in the background";
    }

    private void requireAdministrator(Call<?> call) {
        if (!may(call, Action.ADMIN)) {
            throw new Failure.Denied(call.principal().subject() + " may not change the server's keys").asException();
        }
    }

    private boolean may(Call<?> call, Action action) {
        return kernel.authorizer()
                .decide(call.principal(), action, TargetId.SYSTEM)
                .allows(Path.ROOT);
    }
}
