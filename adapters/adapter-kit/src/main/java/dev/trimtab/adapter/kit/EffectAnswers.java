package dev.trimtab.adapter.kit;

import com.google.protobuf.ByteString;
import dev.trimtab.codec.SetExtension;
import dev.trimtab.model.TargetId;
import dev.trimtab.proto.gnmi.GetResponse;
import dev.trimtab.proto.v1.EffectsRequest;
import dev.trimtab.proto.v1.EffectsResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeSnapshot;

/** Answers the server's questions for the destructive effects and the accounting of one target's changes, without waiting for a Set. Thread-safe. */
final class EffectAnswers {
    private static final int REMEMBERED = 4;
    private static final int EFFECTS_MAX = 1000;
    private static final int CHARACTERS_MAX = 1000;

    private final TargetId target;
    private final TargetTree tree;
    private final ConfigurationWriter writer;

    /** The configurations that were accepted last, by the server's names for them. They share most of their nodes. */
    private final SequencedMap<String, DataTreeSnapshot> accepted = new LinkedHashMap<>();

    EffectAnswers(TargetId target, TargetTree tree, ConfigurationWriter writer) {
        this.target = target;
        this.tree = tree;
        this.writer = writer;
    }

    /** Remembers the present configuration. */
    void accepted(String name) {
        synchronized (accepted) {
            accepted.putLast(name, tree.snapshot());
            if (accepted.size() > REMEMBERED) {
                accepted.pollFirstEntry();
            }
        }
    }

    GetResponse effects(EffectsRequest request, EffectAnalyzer analyzer) {
        return answer(request, (before, after) -> {
            var answer = EffectsResponse.newBuilder();
            add(analyzer.effects(target, configuration(before), configuration(after), request.getUndo()), answer);
            return response(answer);
        });
    }

    GetResponse accounting(EffectsRequest request, Backend backend) {
        return answer(request, (before, after) -> {
            Forecast forecast =
                    backend.forecast(target, configuration(before), configuration(after), request.getUndo());
            List<Remark> remarks = new NewRemarks(tree.served().model(), before, after).of(forecast);
            var answer = GetResponse.newBuilder();
            answer.addNotificationBuilder()
                    .addUpdateBuilder()
                    .getValBuilder()
                    .setJsonVal(ByteString.copyFromUtf8(Accounting.ofChange(remarks, forecast.warnings())));
            return answer.build();
        });
    }

    private synchronized GetResponse answer(
            EffectsRequest request, BiFunction<DataTreeSnapshot, DataTreeSnapshot, GetResponse> ofChange) {
        DataTreeSnapshot base = base(request.getBase());
        if (base == null) {
            return response(EffectsResponse.newBuilder().setBaseUnknown(true));
        }
        DataTreeSnapshot before = tree.unchecked(base, request.getToBefore());
        return ofChange.apply(before, tree.unchecked(before, request.getChange()));
    }

    private static GetResponse response(EffectsResponse.Builder answer) {
        return GetResponse.newBuilder()
                .addExtension(SetExtension.of(answer.build()))
                .build();
    }

    private @Nullable DataTreeSnapshot base(String name) {
        synchronized (accepted) {
            return name.isEmpty() ? tree.served().model().newTree().takeSnapshot() : accepted.get(name);
        }
    }

    private Configuration configuration(DataTreeSnapshot snapshot) {
        return writer.write(snapshot.readNode(YangInstanceIdentifier.of()).orElse(null));
    }

    private static void add(List<DestructiveEffect> effects, EffectsResponse.Builder answer) {
        for (DestructiveEffect effect : effects.subList(0, Math.min(effects.size(), EFFECTS_MAX))) {
            String text = effect.text();
            answer.addEffectsBuilder()
                    .setSystem(effect.system())
                    .setKind(word(effect))
                    .setPath(effect.path().toString())
                    .setText(text.length() > CHARACTERS_MAX ? text.substring(0, CHARACTERS_MAX) + "..." : text);
        }
        if (effects.size() > EFFECTS_MAX) {
            answer.addEffectsBuilder()
                    .setKind(word(effects.getLast()))
                    .setPath("/")
                    .setText("has " + (effects.size() - EFFECTS_MAX) + " more such effects");
        }
    }

    private static String word(DestructiveEffect effect) {
        return effect.kind().name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
