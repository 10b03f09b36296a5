package dev.trimtab.api.gnmi;

import dev.trimtab.codec.SetExtension;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.Revision;
import dev.trimtab.proto.gnmi.ext.Extension;
import dev.trimtab.proto.v1.RevisionOptions;
import dev.trimtab.proto.v1.SetOptions;
import dev.trimtab.proto.v1.TargetRevision;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a call says about revisions, proposals and effects, in an extension or, for clients that cannot build one, in its metadata. */
final class CallMetadata implements ServerInterceptor {
    private static final Metadata.Key<String> EXPECTED = key("trimtab-expected-revision");
    private static final Metadata.Key<String> RESUME = key("trimtab-resume-after");
    private static final Metadata.Key<String> WANTED = key("trimtab-revisions");
    private static final Metadata.Key<String> PROPOSE = key("trimtab-propose");
    private static final Metadata.Key<String> NO_OVERWRITE = key("trimtab-no-overwrite");
    private static final Metadata.Key<String> ALLOW_EFFECTS = key("trimtab-" + Consent.OPTION);
    private static final Context.Key<Given> GIVEN = Context.key("options in the metadata");

    /** The texts of one call; null where it has none. */
    record Given(
            @Nullable String expected,
            @Nullable String resumeAfter,
            @Nullable String wanted,
            @Nullable String propose,
            @Nullable String noOverwrite,
            @Nullable String allowEffects) {
        Consent consent(SetOptions options) {
            return Consent.parse(Objects.requireNonNullElse(allowEffects, ""))
                    .and(Consent.parse(options.getAllowEffectsList()));
        }

        boolean forbidsOverwriting(SetOptions options) {
            return isTrue(NO_OVERWRITE, noOverwrite) || options.getNoOverwrite();
        }

        boolean proposes(SetOptions options) {
            return isTrue(PROPOSE, propose) || options.getPropose();
        }

        /** The revision that a Set expects. */
        Optional<Revision> expected(SetOptions options) {
            return revision(EXPECTED, expected, options.hasExpectedRevision(), options.getExpectedRevision());
        }

        /** The revision after which a subscription resumes. */
        Optional<Revision> resumeAfter(List<Extension> extensions) {
            var options = SetExtension.revisionOptions(extensions).orElseGet(RevisionOptions::getDefaultInstance);
            return revision(RESUME, resumeAfter, options.hasResumeAfter(), options.getResumeAfter());
        }

        /** Whether the responses are to name revisions. */
        boolean areWanted(List<Extension> extensions) {
            return isTrue(WANTED, wanted)
                    || SetExtension.revisionOptions(extensions).isPresent();
        }
    }

    /** Returns the metadata of the call that is being answered. */
    static Given given() {
        return Objects.requireNonNull(GIVEN.get(), "an RPC came past its interceptors");
    }

    static Extension extension(TargetSnapshot of) {
        return SetExtension.of(TargetRevision.newBuilder()
                .setTarget(of.target().value())
                .setRevision(of.revision().value())
                .build());
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        var given = new Given(
                headers.get(EXPECTED),
                headers.get(RESUME),
                headers.get(WANTED),
                headers.get(PROPOSE),
                headers.get(NO_OVERWRITE),
                headers.get(ALLOW_EFFECTS));
        return Contexts.interceptCall(Context.current().withValue(GIVEN, given), call, headers, next);
    }

    private static Optional<Revision> revision(
            Metadata.Key<String> key, @Nullable String text, boolean isInExtension, long inExtension) {
        if (text != null && isInExtension) {
            throw Extensions.malformed("a revision is both in the extension and in the metadata " + key.name());
        }
        String number = isInExtension ? Long.toUnsignedString(inExtension) : text;
        if (number != null && !number.matches("\\d{1,18}")) {
            throw Extensions.malformed(key.name() + ": '" + number + "' is not a revision");
        }
        return Optional.ofNullable(number).map(digits -> new Revision(Long.parseLong(digits)));
    }

    private static boolean isTrue(Metadata.Key<String> key, @Nullable String text) {
        if (text != null && !text.matches("true|false")) {
            throw Extensions.malformed("the metadata " + key.name() + " is '" + text + "', not true or false");
        }
        return "true".equals(text);
    }

    private static Metadata.Key<String> key(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }
}
