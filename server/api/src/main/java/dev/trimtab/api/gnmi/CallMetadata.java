package dev.trimtab.api.gnmi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import dev.trimtab.changes.Choices;
import dev.trimtab.codec.SetExtension;
import dev.trimtab.contract.Dtos;
import dev.trimtab.core.command.Confirmation;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.Terms;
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
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a call says about revisions and about the way of its change, in an extension or, for clients that cannot build one, in its metadata. */
final class CallMetadata implements ServerInterceptor {
    private static final long WAIT_SECONDS_MAX = 86_400;
    private static final Name[] NAMES = Name.values();
    private static final Set<String> KNOWN = Stream.concat(
                    Stream.of(NAMES).map(name -> name.key.name()), Stream.of("trimtab-request"))
            .collect(Collectors.toUnmodifiableSet());
    private static final Context.Key<Given> GIVEN = Context.key("options in the metadata");

    /** The keys. Each is {@code trimtab-} and the name that REST has for the same thing. */
    private enum Name {
        EXPECTED_REVISION,
        RESUME_AFTER,
        REVISIONS,
        PROPOSE,
        NO_OVERWRITE,
        ALLOW_EFFECTS,
        IMPORT,
        UNDO_IF_REFUSED,
        WAIT,
        START_AT,
        START_WITHIN,
        VERIFY,
        SETTLE,
        WATCH,
        EXPECT_LOSS,
        MAX_LOSS;

        @SuppressWarnings("ImmutableEnumChecker") // a key never changes
        private final Metadata.Key<String> key =
                Metadata.Key.of("trimtab-" + Dtos.word(this), Metadata.ASCII_STRING_MARSHALLER);
    }

    /** The texts of one call. Of a key that is there more than once, the last text counts. */
    static final class Given {
        private static final Given NONE = new Given(Map.of(), null);

        private final Map<Name, List<String>> texts;

        /** A key that looks like one of ours, and is none. */
        private final @Nullable String unknown;

        private Given(Map<Name, List<String>> texts, @Nullable String unknown) {
            this.unknown = unknown;
            this.texts = texts;
        }

        Terms terms(SetOptions options) {
            return new Terms(
                    options.getComment(),
                    options.getIdempotencyKey(),
                    options.getDryRun(),
                    isTrue(Name.NO_OVERWRITE) || options.getNoOverwrite(),
                    Consent.parse(Objects.requireNonNullElse(text(Name.ALLOW_EFFECTS), ""))
                            .and(Consent.parse(options.getAllowEffectsList())));
        }

        Choices choices(SetOptions options, @Nullable Confirmation confirmation) {
            if (unknown != null) { // a mistyped choice would let the change through without it
                throw Extensions.malformed("there is no metadata " + Ascii.truncate(unknown, 80, "...") + "; there are "
                        + Stream.of(NAMES).map(name -> name.key.name()).collect(Collectors.joining(", ")));
            }
            return new Choices(
                    confirmation,
                    isTrue(Name.PROPOSE) || options.getPropose(),
                    isTrue(Name.UNDO_IF_REFUSED) || options.getUndoIfRefused(),
                    verify(),
                    startAt(),
                    number(Name.START_WITHIN));
        }

        /** Whether the operations of a Set first import what only a device has. */
        boolean imports() {
            return isTrue(Name.IMPORT);
        }

        /** How long a Set waits for its backends or its verdict; null if the metadata does not say. */
        @Nullable Duration patience() {
            Long seconds = number(Name.WAIT);
            if (seconds != null && seconds > WAIT_SECONDS_MAX) {
                throw malformed(Name.WAIT, "0 to " + WAIT_SECONDS_MAX + " seconds");
            }
            return seconds == null ? null : Duration.ofSeconds(seconds);
        }

        /** Returns the object that REST has in its body. The feature that verifies checks the bounds of its members. */
        private @Nullable JsonNode verify() {
            if (texts.isEmpty()) {
                return null;
            }
            ObjectNode verify = JsonNodeFactory.instance.objectNode();
            Optional.ofNullable(number(Name.SETTLE)).ifPresent(seconds -> verify.put("settle", seconds.intValue()));
            Optional.ofNullable(number(Name.MAX_LOSS)).ifPresent(share -> verify.put("max-loss", share.intValue()));
            Optional.ofNullable(text(Name.WATCH)).ifPresent(selector -> verify.put("watch", selector));
            texts.getOrDefault(Name.EXPECT_LOSS, List.of())
                    .forEach(loss -> verify.withArrayProperty("expect-loss").add(loss));
            if (!isTrue(Name.VERIFY) && !verify.isEmpty()) {
                throw Extensions.malformed(
                        "the metadata trimtab-" + verify.fieldNames().next() + " needs 'trimtab-verify: true'");
            }
            return isTrue(Name.VERIFY) ? verify : null;
        }

        private @Nullable Instant startAt() {
            String text = text(Name.START_AT);
            try {
                return text == null ? null : OffsetDateTime.parse(text).toInstant();
            } catch (DateTimeParseException _) {
                throw malformed(Name.START_AT, "a time such as 2026-11-21T10:00:00Z");
            }
        }

        /** The revision that a Set expects. */
        Optional<Revision> expected(SetOptions options) {
            return revision(Name.EXPECTED_REVISION, options.hasExpectedRevision(), options.getExpectedRevision());
        }

        /** The revision after which a subscription resumes. */
        Optional<Revision> resumeAfter(List<Extension> extensions) {
            var options = SetExtension.revisionOptions(extensions).orElseGet(RevisionOptions::getDefaultInstance);
            return revision(Name.RESUME_AFTER, options.hasResumeAfter(), options.getResumeAfter());
        }

        /** Whether the responses are to name revisions. */
        boolean areWanted(List<Extension> extensions) {
            return isTrue(Name.REVISIONS)
                    || SetExtension.revisionOptions(extensions).isPresent();
        }

        private Optional<Revision> revision(Name name, boolean isInExtension, long inExtension) {
            String text = text(name);
            if (text != null && isInExtension) {
                throw Extensions.malformed(
                        "a revision is both in the extension and in the metadata " + name.key.name());
            }
            String number = isInExtension ? Long.toUnsignedString(inExtension) : text;
            if (number != null && !number.matches("\\d{1,18}")) {
                throw Extensions.malformed(name.key.name() + ": '" + number + "' is not a revision");
            }
            return Optional.ofNullable(number).map(digits -> new Revision(Long.parseLong(digits)));
        }

        private boolean isTrue(Name name) {
            String text = text(name);
            if (text != null && !text.matches("true|false")) {
                throw malformed(name, "true or false");
            }
            return "true".equals(text);
        }

        private @Nullable Long number(Name name) {
            String text = text(name);
            if (text != null && !text.matches("\\d{1,9}")) {
                throw malformed(name, "a number of up to nine digits");
            }
            return text == null ? null : Long.valueOf(text);
        }

        private @Nullable String text(Name name) {
            List<String> all = texts.get(name);
            return all == null ? null : all.getLast();
        }

        private RuntimeException malformed(Name name, String wanted) {
            return Extensions.malformed("the metadata " + name.key.name() + " is '" + text(name) + "', not " + wanted);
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
        Map<Name, List<String>> texts = new EnumMap<>(Name.class);
        for (Name name : NAMES) {
            Iterable<String> all = headers.getAll(name.key);
            if (all != null) {
                texts.put(name, ImmutableList.copyOf(all));
            }
        }
        String unknown = null;
        for (String key : headers.keys()) {
            if (key.startsWith("trimtab-") && !KNOWN.contains(key) && !key.startsWith("trimtab-sender-")) {
                unknown = key;
            }
        }
        Given given = texts.isEmpty() && unknown == null ? Given.NONE : new Given(texts, unknown);
        return Contexts.interceptCall(Context.current().withValue(GIVEN, given), call, headers, next);
    }
}
