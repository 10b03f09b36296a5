package dev.trimtab.adapter.kit;

import com.google.common.base.Ascii;
import java.util.stream.Collectors;
import java.util.TreeMap;
import java.util.stream.Stream;
import dev.trimtab.model.Path;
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
            EffectAnalyzer.Scope scope = switch (request.getScope()) {
                case SCOPE_UNSPECIFIED -> EffectAnalyzer.Scope.CHANGE;
                case SCOPE_CORRECTION -> EffectAnalyzer.Scope.CORRECTION;
                case SCOPE_MIGRATION, UNRECOGNIZED -> EffectAnalyzer.Scope.MIGRATION;
            };
            add(analyzer.effects(target, configuration(before), configuration(after), request.getUndo(), scope), answer);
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

    /** The effects beyond the limit become one of each kind, which has all of their objects. */
    private static void add(List<DestructiveEffect> effects, EffectsResponse.Builder answer) {
        int listed = Math.min(effects.size(), EFFECTS_MAX);
        effects.subList(0, listed).forEach(effect -> add(effect, answer));
        effects.subList(listed, effects.size()).stream()
                .collect(Collectors.groupingBy(DestructiveEffect::kind, TreeMap::new, Collectors.toList()))
                .forEach((kind, more) -> add(
                        new DestructiveEffect(
                                "",
                                kind,
                                around(more),
                                "has " + more.size() + " more such effects",
                                more.stream().flatMap(EffectAnswers::objects).toList()),
                        answer));
    }

    private static void add(DestructiveEffect effect, EffectsResponse.Builder answer) {
        answer.addEffectsBuilder()
                .setSystem(effect.system())
                .setKind(effect.kind().name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .setPath(effect.path().toString())
                .setText(Ascii.truncate(effect.text(), CHARACTERS_MAX, "..."))
                .addAllObjects(objects(effect).toList());
    }

    private static Stream<String> objects(DestructiveEffect effect) {
        return effect.objects().isEmpty() ? Stream.of(effect.system() + " " + effect.path()) : effect.objects().stream();
    }

    private static Path around(List<DestructiveEffect> effects) {
        Path around = effects.getFirst().path();
        for (DestructiveEffect effect : effects) {
            while (!around.contains(effect.path())) {
                around = around.parent();
            }
        }
        return around;
    }
}
