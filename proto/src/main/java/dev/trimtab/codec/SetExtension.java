package dev.trimtab.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.trimtab.proto.gnmi.ext.Extension;
import dev.trimtab.proto.gnmi.ext.RegisteredExtension;
import dev.trimtab.proto.v1.AdapterFeatures;
import dev.trimtab.proto.v1.ChangeMarks;
import dev.trimtab.proto.v1.EffectsRequest;
import dev.trimtab.proto.v1.EffectsResponse;
import dev.trimtab.proto.v1.ExtensionNumber;
import dev.trimtab.proto.v1.InspectRequest;
import dev.trimtab.proto.v1.InspectResponse;
import dev.trimtab.proto.v1.PreviewRequest;
import dev.trimtab.proto.v1.PreviewResponse;
import dev.trimtab.proto.v1.Release;
import dev.trimtab.proto.v1.Reminder;
import dev.trimtab.proto.v1.RevisionOptions;
import dev.trimtab.proto.v1.SetOptions;
import dev.trimtab.proto.v1.SetOutcome;
import dev.trimtab.proto.v1.StateOnly;
import dev.trimtab.proto.v1.TargetRevision;
import dev.trimtab.proto.v1.Transaction;
import java.util.List;
import java.util.Optional;

/** Trimtab's extensions of gNMI's Set: options in the request, their outcome in the answer, and reminders for adapters. */
public final class SetExtension {
    /** The number of options and outcomes among the registered extensions. */
    public static final int NUMBER = ExtensionNumber.EXTENSION_NUMBER_SET_VALUE;

    /** The trailer in which an adapter says more of a refusal. */
    public static final String REFUSAL_TRAILER = "trimtab-refusal";

    /** Its value if only what the previous Set brought is refused again, and all that is new has been accepted. */
    public static final String REFUSAL_REPEATED = "repeated";

    /** Its value with UNAVAILABLE if nothing has failed, and the adapter is still at work on the Set. */
    public static final String REFUSAL_UNFINISHED = "unfinished";

    /** The trailer with the code of an adapter's refusal, which is as the leaf {@code cause} of a system. */
    public static final String CAUSE_TRAILER = "trimtab-cause";

    private SetExtension() {}

    public static Extension of(SetOptions options) {
        return extension(NUMBER, options);
    }

    public static Extension of(SetOutcome outcome) {
        return extension(NUMBER, outcome);
    }

    public static Extension of(Reminder reminder) {
        return extension(ExtensionNumber.EXTENSION_NUMBER_REMINDER_VALUE, reminder);
    }

    /**
     * The reminder among the extensions of a SetRequest.
     *
     * @throws MalformedExtensionException where it cannot be read or is there twice
     */
    public static Optional<Reminder> reminder(List<Extension> extensions) {
        return find(ExtensionNumber.EXTENSION_NUMBER_REMINDER_VALUE, extensions, Reminder.parser());
    }

    /**
     * The options among the extensions of a SetRequest.
     *
     * @throws MalformedExtensionException where they cannot be read or are there twice
     */
    public static Optional<SetOptions> options(List<Extension> extensions) {
        return find(NUMBER, extensions, SetOptions.parser());
    }

    /**
     * The outcome among the extensions of a SetResponse.
     *
     * @throws MalformedExtensionException where it cannot be read or is there twice
     */
    public static Optional<SetOutcome> outcome(List<Extension> extensions) {
        return find(NUMBER, extensions, SetOutcome.parser());
    }

    public static Extension of(Release release) {
        return extension(ExtensionNumber.EXTENSION_NUMBER_RELEASE_VALUE, release);
    }

    /**
     * The release among the extensions of a SetRequest.
     *
     * @throws MalformedExtensionException where it cannot be read or is there twice
     */
    public static Optional<Release> release(List<Extension> extensions) {
        return find(ExtensionNumber.EXTENSION_NUMBER_RELEASE_VALUE, extensions, Release.parser());
    }

    public static Extension of(AdapterFeatures message) {
        return extension(ExtensionNumber.EXTENSION_NUMBER_ADAPTER_FEATURES_VALUE, message);
    }

    /** As {@link #reminder}, among the extensions of a CapabilityResponse. */
    public static Optional<AdapterFeatures> features(List<Extension> extensions) {
        return find(ExtensionNumber.EXTENSION_NUMBER_ADAPTER_FEATURES_VALUE, extensions, AdapterFeatures.parser());
    }

    public static Extension of(Transaction message) {
        return extension(ExtensionNumber.EXTENSION_NUMBER_TRANSACTION_VALUE, message);
    }

    /** As {@link #reminder}, among the extensions of a SetRequest. */
    public static Optional<Transaction> transaction(List<Extension> extensions) {
        return find(ExtensionNumber.EXTENSION_NUMBER_TRANSACTION_VALUE, extensions, Transaction.parser());
    }

    public static Extension of(PreviewRequest message) {
        return extension(ExtensionNumber.EXTENSION_NUMBER_PREVIEW_VALUE, message);
    }

    /** As {@link #reminder}, among the extensions of a GetRequest. */
    public static Optional<PreviewRequest> previewRequest(List<Extension> extensions) {
        return find(ExtensionNumber.EXTENSION_NUMBER_PREVIEW_VALUE, extensions, PreviewRequest.parser());
    }

    public static Extension of(PreviewResponse message) {
        return extension(ExtensionNumber.EXTENSION_NUMBER_PREVIEW_VALUE, message);
    }

    /** As {@link #reminder}, among the extensions of a GetResponse. */
    public static Optional<PreviewResponse> previewResponse(List<Extension> extensions) {
        return find(ExtensionNumber.EXTENSION_NUMBER_PREVIEW_VALUE, extensions, PreviewResponse.parser());
    }

    public static Extension of(InspectRequest message) {
        return extension(ExtensionNumber.EXTENSION_NUMBER_INSPECT_VALUE, message);
    }

    /** As {@link #reminder}, among the extensions of a GetRequest. */
    public static Optional<InspectRequest> inspectRequest(List<Extension> extensions) {
        return find(ExtensionNumber.EXTENSION_NUMBER_INSPECT_VALUE, extensions, InspectRequest.parser());
    }

    public static Extension of(InspectResponse message) {
        return extension(ExtensionNumber.EXTENSION_NUMBER_INSPECT_VALUE, message);
    }

    /** As {@link #reminder}, among the extensions of a GetResponse. */
    public static Optional<InspectResponse> inspectResponse(List<Extension> extensions) {
        return find(ExtensionNumber.EXTENSION_NUMBER_INSPECT_VALUE, extensions, InspectResponse.parser());
    }

    public static Extension of(EffectsRequest message) {
        return extension(ExtensionNumber.EXTENSION_NUMBER_EFFECTS_VALUE, message);
    }

    /** As {@link #reminder}, among the extensions of a GetRequest. */
    public static Optional<EffectsRequest> effectsRequest(List<Extension> extensions) {
        return find(ExtensionNumber.EXTENSION_NUMBER_EFFECTS_VALUE, extensions, EffectsRequest.parser());
    }

    public static Extension of(EffectsResponse message) {
        return extension(ExtensionNumber.EXTENSION_NUMBER_EFFECTS_VALUE, message);
    }

    /** As {@link #reminder}, among the extensions of a GetResponse. */
    public static Optional<EffectsResponse> effectsResponse(List<Extension> extensions) {
        return find(ExtensionNumber.EXTENSION_NUMBER_EFFECTS_VALUE, extensions, EffectsResponse.parser());
    }

    public static Extension of(ChangeMarks message) {
        return extension(ExtensionNumber.EXTENSION_NUMBER_CHANGE_MARKS_VALUE, message);
    }

    /** As {@link #reminder}, among the extensions of a SetRequest. */
    public static Optional<ChangeMarks> changeMarks(List<Extension> extensions) {
        return find(ExtensionNumber.EXTENSION_NUMBER_CHANGE_MARKS_VALUE, extensions, ChangeMarks.parser());
    }

    public static Extension of(RevisionOptions message) {
        return extension(ExtensionNumber.EXTENSION_NUMBER_REVISION_VALUE, message);
    }

    /** As {@link #reminder}, among the extensions of a GetRequest or a SubscribeRequest. */
    public static Optional<RevisionOptions> revisionOptions(List<Extension> extensions) {
        return find(ExtensionNumber.EXTENSION_NUMBER_REVISION_VALUE, extensions, RevisionOptions.parser());
    }

    public static Extension of(TargetRevision message) {
        return extension(ExtensionNumber.EXTENSION_NUMBER_REVISION_VALUE, message);
    }

    /** As {@link #reminder}, among the extensions of a GetResponse or a SubscribeResponse. */
    public static Optional<TargetRevision> revision(List<Extension> extensions) {
        return find(ExtensionNumber.EXTENSION_NUMBER_REVISION_VALUE, extensions, TargetRevision.parser());
    }

    public static Extension of(StateOnly message) {
        return extension(ExtensionNumber.EXTENSION_NUMBER_STATE_ONLY_VALUE, message);
    }

    /** As {@link #reminder}, among the extensions of a SubscribeRequest. */
    public static Optional<StateOnly> stateOnly(List<Extension> extensions) {
        return find(ExtensionNumber.EXTENSION_NUMBER_STATE_ONLY_VALUE, extensions, StateOnly.parser());
    }

    private static Extension extension(int number, MessageLite message) {
        return Extension.newBuilder()
                .setRegisteredExt(
                        RegisteredExtension.newBuilder().setIdValue(number).setMsg(message.toByteString()))
                .build();
    }

    private static <T> Optional<T> find(int number, List<Extension> extensions, Parser<T> parser) {
        if (extensions.isEmpty()) {
            return Optional.empty();
        }
        List<ByteString> found = extensions.stream()
                .filter(Extension::hasRegisteredExt)
                .map(Extension::getRegisteredExt)
                .filter(extension -> extension.getIdValue() == number)
                .map(RegisteredExtension::getMsg)
                .toList();
        if (found.size() > 1) {
            throw new MalformedExtensionException("extension " + number + " is there " + found.size() + " times");
        }
        return found.stream().findFirst().map(message -> parse(number, message, parser));
    }

    private static <T> T parse(int number, ByteString message, Parser<T> parser) {
        try {
            return parser.parseFrom(message);
        } catch (InvalidProtocolBufferException e) {
            throw new MalformedExtensionException("extension " + number + " cannot be read", e);
        }
    }
}
