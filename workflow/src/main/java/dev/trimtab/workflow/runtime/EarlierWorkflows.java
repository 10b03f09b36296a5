package dev.trimtab.workflow.runtime;

import com.google.common.hash.Hashing;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.DestructiveEffect.Kind;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.Table;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;

/**
 * Knows the workflows that were stored in data format 7 or earlier. Their steps cannot have asked for consent, so they keep it for the kinds of
 * effects that existed then. The first change of any workflow stores their list, so that a start of the server writes nothing. Thread-safe.
 */
final class EarlierWorkflows implements AdmissionCheck {
    static final Consent CONSENT = Consent.of(Kind.UNINSTALL, Kind.DELETE, Kind.REPLACE, Kind.INTERRUPT);

    private static final Path WORKFLOWS = Workflow.LIST.parent();

    private final Table<List<String>> stored;
    private final Definitions definitions;

    EarlierWorkflows(RecordStore store, Definitions definitions) {
        this.stored = new Table<>(
                store, "workflows/earlier-definitions", Codec.lines(Function.identity(), Function.identity()));
        this.definitions = definitions;
    }

    /** The consent that a workflow has because of its age. An edit of its definition ends that. */
    Consent consentOf(Workflow workflow) {
        return stored.get(Table.ONLY).orElseGet(this::configured).contains(digest(workflow)) ? CONSENT : Consent.NONE;
    }

    private List<String> configured() {
        return definitions.all().stream().map(EarlierWorkflows::digest).toList();
    }

    private static String digest(Workflow workflow) {
        return Hashing.sha256()
                .hashString(workflow.definition().text(), StandardCharsets.UTF_8)
                .toString();
    }

    @Override
    public Check place() {
        return Check.RECORDS;
    }

    @Override
    public Verdict check(Write write) {
        Candidate.Part system = write.parts().get(TargetId.SYSTEM);
        boolean isFirst = system != null
                && !write.command().dryRun()
                && system.edits().stream()
                        .anyMatch(edit -> edit.path().contains(WORKFLOWS) || WORKFLOWS.contains(edit.path()))
                && stored.find(Table.ONLY).isEmpty();
        return isFirst ? new Verdict.Allow(List.of(stored.creation(Table.ONLY, configured()))) : Verdict.ALLOW;
    }
}
