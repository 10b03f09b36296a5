package dev.trimtab.cli.common;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.text.ChangeText;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.Answer;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.Problem;
import dev.trimtab.client.RefusedException;
import dev.trimtab.contract.common.ApiChangeDto;
import dev.trimtab.contract.common.ApiEffectDto;
import java.io.IOException;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import picocli.CommandLine.Help.Ansi;

/** {@code --allow-effects}, together with the effects that a person has agreed to during one command. */
public final class ConsentOption extends Arguments {
    /** The description of {@code --yes}. */
    public static final String YES = "skips the question. Destructive effects still need --allow-effects";

    static final String NAME = "allow-effects";
    static final String OVERWRITE = "overwrite";
    private static final List<String> KINDS = List.of(
            "uninstall",
            "delete",
            "replace",
            "interrupt",
            "overwrite",
            "replace-keys",
            "resume",
            "take-over",
            "no-undo");

    /** The kinds of effects, for the completion of another option. */
    public static final class Kinds implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return KINDS.iterator();
        }
    }

    private final Supplier<List<String>> given = wordsOption(
            "--" + NAME + " KINDS",
            "allows these kinds of destructive effects, separated by commas: " + String.join(", ", KINDS),
            KINDS);
    private final Set<String> agreed = new LinkedHashSet<>();

    /** The kinds with which a refused request would pass; empty if it was refused for another reason. */
    static List<String> needed(Problem refusal) {
        return refusal.document().path(NAME).valueStream().map(JsonNode::asText).toList();
    }

    /** Allows the effects that a person has seen and accepted, and no others that appear afterwards. */
    public void agreeTo(List<ApiEffectDto> effects) {
        effects.forEach(effect -> agreed.add(effect.kind()));
    }

    /**
     * Asks whether to make a change whose preview has been shown. The answer allows the preview's effects. {@code --yes} skips the question,
     * allows nothing, and does not commit what a backend would refuse.
     *
     * @param overwrites whether the change replaces the values of others that the preview has found at devices
     */
    public boolean confirms(Terminal terminal, boolean yes, String question, ApiChangeDto preview, boolean overwrites)
            throws IOException {
        if (yes) {
            Optional<String> obstacle = obstacle(preview, overwrites);
            obstacle.ifPresent(text -> terminal.err().println("trimtab: refused, nothing was changed: " + text));
            return obstacle.isEmpty();
        }
        if (!terminal.agrees(question)) {
            terminal.err().println("trimtab: nothing was changed");
            return false;
        }
        agreeTo(preview.effectsOrEmpty());
        if (overwrites) {
            agreed.add(OVERWRITE);
        }
        return true;
    }

    /** The server refuses the effects that it lists, and knows the standing consents. So only the other obstacles are named here. */
    private Optional<String> obstacle(ApiChangeDto preview, boolean overwrites) {
        return preview.previewsOrEmpty().stream()
                .filter(one -> one.outcome().equals("refused"))
                .findFirst()
                .map(one -> Plain.line(
                        "the backend of {} would refuse the change: {}. To commit it all the same, leave out --yes",
                        one.target(),
                        one.text().strip()))
                .or(() -> Optional.of(preview)
                        .filter(_ -> overwrites
                                && !allowsAll(List.of(OVERWRITE))
                                && preview.effectsOrEmpty().stream()
                                        .noneMatch(effect -> effect.kind().equals(OVERWRITE)))
                        .map(this::withoutConsent));
    }

    /** Names all harm of a change that overwrites, and the consent with which it passes. */
    private String withoutConsent(ApiChangeDto preview) {
        Set<String> kinds = new LinkedHashSet<>(given.get());
        kinds.add(OVERWRITE);
        preview.effectsOrEmpty().stream()
                .map(ApiEffectDto::kind)
                .filter(KINDS::contains)
                .forEach(kinds::add);
        return "the change overwrites values that somebody else has set at a device\n"
                + String.join("\n", new ChangePrinter(Ansi.OFF).harm(preview))
                + "\nTo accept these effects, add: --" + NAME + " " + String.join(",", kinds);
    }

    /** Whether the option allows each of these effects already, so that nobody has to be asked. */
    boolean allowsAll(List<String> kinds) {
        return kinds.stream()
                .allMatch(kind -> kind.equals("unknown") || given.get().contains(kind));
    }

    public boolean isGiven() {
        return !given.get().isEmpty();
    }

    public ApiRequest addTo(ApiRequest request) {
        return text().isEmpty() ? request : request.query(NAME, text());
    }

    public <B, A> Call<B, A> addTo(Call<B, A> call) {
        return call.filter(NAME, text());
    }

    /** Sends a request that has no preview. If the server lists effects, a person at a terminal is asked about them, unless {@code --yes} is given. */
    public Answer sendAsking(ApiClient api, ApiRequest request, Terminal terminal, boolean yes) throws IOException {
        try {
            return api.send(addTo(request));
        } catch (RefusedException e) {
            List<ApiEffectDto> effects = effects(e.problem());
            if (yes || !terminal.isInteractive() || needed(e.problem()).isEmpty()) {
                throw e;
            }
            ChangeText.effects(effects).forEach(line -> terminal.err().println(line.text()));
            if (!terminal.agrees("Accept these effects?")) {
                throw e;
            }
            agreeTo(effects);
            return api.send(addTo(request));
        }
    }

    static List<ApiEffectDto> effects(Problem refusal) {
        return refusal.document()
                .path("effects")
                .valueStream()
                .map(ApiEffectDto::of)
                .toList();
    }

    private String text() {
        Set<String> kinds = new LinkedHashSet<>(given.get());
        kinds.addAll(agreed);
        return String.join(",", kinds);
    }
}
