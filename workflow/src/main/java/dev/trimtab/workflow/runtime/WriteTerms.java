package dev.trimtab.workflow.runtime;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.trimtab.core.command.Consent;
import java.util.List;

/**
 * The terms on which the starter of an instance lets it commit. They are stored with the instance.
 *
 * @param allowEffects the words of a {@link Consent}
 * @param noOverwrite whether each commit is refused if it may overwrite a value that somebody else has set at a backend
 */
public record WriteTerms(
        List<String> allowEffects,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean noOverwrite) {
    public static final WriteTerms NONE = of(Consent.NONE);

    public static WriteTerms of(Consent consent) {
        return new WriteTerms(consent.words(), false);
    }

    public Consent consent() {
        return Consent.parse(allowEffects);
    }

    WriteTerms allowing(Consent more) {
        return new WriteTerms(consent().and(more).words(), noOverwrite);
    }
}
