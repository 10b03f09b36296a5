package dev.trimtab.access.credentials;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Sets;
import dev.trimtab.connections.CertificatePins;
import dev.trimtab.connections.Credentials;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.candidate.UnreadableWrites;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Refuses stored credentials that are no set of files, or that a folder would hide, and the removal of those in use. No message quotes them.
 *
 * @param folders has the folders of credentials
 */
public record CredentialValidation(Path folders, Authorizer authorizer) implements AdmissionCheck {
    private static final int FILES_MAX = 32;
    private static final int USERS_TOLD = 10;
    private static final int BYTES_MAX = 1 << 20;
    private static final Pattern FILE = Pattern.compile("[a-zA-Z_][a-zA-Z0-9_.\\-]{0,62}");
    private static final Map<String, Function<Map<String, String>, Stream<String>>> PINS =
            ImmutableMap.of("host keys", CredentialList::hostKeys, "certificates", CredentialList::certificatePins);

    @Override
    public Check place() {
        return Check.SETTINGS;
    }

    @Override
    public Verdict check(Write write) {
        if (!write.named().contains(TargetId.SYSTEM)) {
            return Verdict.ALLOW;
        }
        LoadedModel model = write.targets().require(TargetId.SYSTEM).model();
        var before = new CredentialList(model, write.system());
        var after = new CredentialList(model, write.systemAfter());
        // If a write of the same files passed where others are refused, it would confirm a guess.
        var written =
                Set.copyOf(UnreadableWrites.of(authorizer, write.candidate().pending(), TargetId.SYSTEM, model));
        List<Violation> violations = new ArrayList<>();
        for (String name : after.names()) {
            after.text(name)
                    .filter(text -> !before.text(name).equals(Optional.of(text))
                            || written.contains(CredentialList.path(name).child("files")))
                    .flatMap(text -> problem(name, CredentialList.parse(text)))
                    .ifPresent(problem -> violations.add(new Violation(
                            CredentialList.path(name).child("files"), "credentials", null, problem, null)));
        }
        Set<String> removed = before.names().stream()
                .filter(name -> after.text(name).isEmpty() && !Credentials.hasFolder(folders, name))
                .collect(Collectors.toSet());
        CredentialUsers.of(removed, write.systemAfter())
                .asMap()
                .forEach((name, users) -> violations.add(
                        new Violation(CredentialList.path(name), "credentials", null, inUse(write, users), null)));
        return Verdict.ofSettings(violations);
    }

    /** Names only the settings that the author may read. */
    private String inUse(Write write, Collection<dev.trimtab.model.Path> users) {
        var readable = authorizer.decide(write.command().principal(), Action.READ, TargetId.SYSTEM);
        List<String> told = users.stream()
                .filter(readable::allows)
                .map(Object::toString)
                .sorted()
                .limit(USERS_TOLD)
                .toList();
        int more = users.size() - told.size();
        return "the credentials are in use by "
                + (told.isEmpty() ? "settings that you may not read" : String.join(", ", told))
                + (more > 0 && !told.isEmpty() ? " and " + more + " more" : "");
    }

    private Optional<String> problem(String name, JsonNode files) {
        if (Credentials.hasFolder(folders, name)) {
            return Optional.of(
                    "the server has a folder of credentials with this name; choose another name, or remove the folder");
        }
        if (files.isEmpty() || files.size() > FILES_MAX) {
            return Optional.of("credentials have 1 to " + FILES_MAX + " files");
        }
        if (!files.propertyStream().allMatch(file -> FILE.matcher(file.getKey()).matches())) {
            return Optional.of(
                    "a file has a name of up to 63 letters, digits, _, - and dots, with a letter or _ first, such as ca.crt");
        }
        if (!files.valueStream().allMatch(JsonNode::isTextual)) {
            return Optional.of("the content of a file is a string");
        }
        if (files.valueStream().anyMatch(file -> file.asText().equals(Mask.TEXT))) {
            return Optional.of("'" + Mask.TEXT + "' cannot keep a single file: write all of them");
        }
        if (!new CertificatePins(files.path(CertificatePins.FILE).asText()).isValid()) {
            return Optional.of(CertificatePins.BAD_LINE);
        }
        long bytes = files.valueStream()
                .mapToLong(file -> file.asText().getBytes(StandardCharsets.UTF_8).length)
                .sum();
        return bytes > BYTES_MAX ? Optional.of("the files have more than 1 MiB together") : Optional.empty();
    }

    /** A write of the files replaces all of them, and so the pinned host keys and certificates too. */
    @Override
    public Map<dev.trimtab.model.Path, String> losses(TargetSnapshot before, TargetSnapshot after) {
        var old = new CredentialList(before.model(), before.root());
        var next = new CredentialList(after.model(), after.root());
        Map<dev.trimtab.model.Path, String> losses = new HashMap<>();
        for (String name : next.names()) {
            if (!old.text(name).equals(next.text(name))) {
                List<String> lost = new ArrayList<>();
                PINS.forEach((what, kind) -> {
                    int count = Sets.difference(old.pins(name, kind), next.pins(name, kind))
                            .size();
                    if (count > 0) {
                        lost.add(count + " of the " + what);
                    }
                });
                if (!lost.isEmpty()) {
                    losses.put(
                            CredentialList.path(name),
                            "This replaces or drops " + String.join(" and ", lost) + " that the credentials " + name
                                    + " pin. To keep them, use 'trimtab credentials set " + name + "'.");
                }
            }
        }
        return losses;
    }
}
