package dev.trimtab.engine.type;

import com.google.common.collect.Streams;
import dev.trimtab.model.Value;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.model.api.TypeDefinition;

/**
 * The type of a leaf or leaf-list: checks values exactly as RFC 7950 says and turns them from one form into another.
 *
 * <p>In a tree a value is yangtools' Java object: {@code Byte} to {@code Long}, {@code Uint8} to {@code Uint64},
 * {@code Decimal64} of the type's fraction digits, {@code String} (also of an enumeration), {@code Boolean}, an
 * {@code ImmutableSet} of bits in the order of their positions, {@code QName} of an identity, {@code Empty},
 * {@code YangInstanceIdentifier}; of a union, the object of the member that took the value. Octets are an object of ours, since
 * arrays are not equal by content.
 */
public final class LeafType {
    public enum Base {
        INT8,
        INT16,
        INT32,
        INT64,
        UINT8,
        UINT16,
        UINT32,
        UINT64,
        DECIMAL64,
        STRING,
        BOOLEAN,
        ENUMERATION,
        BITS,
        BINARY,
        LEAFREF,
        IDENTITYREF,
        EMPTY,
        UNION,
        INSTANCE_IDENTIFIER
    }

    private final TypeDefinition<?> definition;
    private final Base base;
    private final LeafCodec codec;
    private final LeafType resolved;
    private final List<LeafType> members;
    private final @Nullable UnaryOperator<String> canonicalForm;
    private final boolean hasCanonicalForm;
    private final List<Spellings.Rule> spellings;
    private final boolean hasRanges;

    public LeafType(TypeDefinition<?> definition, Base base, LeafCodec codec) {
        this(definition, base, codec, List.of());
    }

    LeafType(TypeDefinition<?> definition, Base base, LeafCodec codec, List<LeafType> members) {
        this.definition = definition;
        this.base = base;
        this.codec = codec;
        this.resolved = this;
        this.members = List.copyOf(members);
        this.canonicalForm = base == Base.STRING ? CanonicalForms.of(definition) : null;
        this.hasCanonicalForm = canonicalForm != null
                || codec.holds(YangInstanceIdentifier.of())
                || members.stream().anyMatch(LeafType::hasCanonicalForm);
        this.spellings = canonicalForm == null ? spellings(definition, base, members) : List.of();
        this.hasRanges = (base == Base.STRING && Spellings.isRange(definition))
                || members.stream().anyMatch(LeafType::hasRanges);
    }

    /** A string that comes first in a union also takes the names of identities, with and without their modules. */
    private static List<Spellings.Rule> spellings(TypeDefinition<?> definition, Base base, List<LeafType> members) {
        boolean hasText = members.stream().anyMatch(member -> member.codec.holds(""));
        Stream<Spellings.Rule> identities = members.stream()
                .filter(member -> hasText && member.resolved.base == Base.IDENTITYREF)
                .map(member -> (_, text) -> member.takes(text) ? member.canonical(member.parse(text)) : text);
        boolean isConverted = members.stream().anyMatch(LeafType::hasCanonicalForm);
        return Streams.concat(
                        identities,
                        base == Base.STRING || (hasText && !isConverted) ? Spellings.of(definition) : Stream.empty(),
                        members.stream().flatMap(member -> member.spellings.stream()))
                .distinct()
                .toList();
    }

    /** The type of a leafref whose target has the type {@code target}. */
    LeafType(TypeDefinition<?> definition, LeafType target) {
        this.definition = definition;
        this.base = Base.LEAFREF;
        this.codec = target.codec;
        this.resolved = target.resolved;
        this.members = List.of();
        this.canonicalForm = null;
        this.hasCanonicalForm = target.hasCanonicalForm;
        this.spellings = target.spellings;
        this.hasRanges = target.hasRanges;
    }

    /** The built-in type at the bottom; {@link Base#LEAFREF} is reported as such. */
    public Base base() {
        return base;
    }

    /** For a leafref the type of the leaf it leads to in the end; for every other type the type itself. */
    public LeafType resolved() {
        return resolved;
    }

    /** The types of a union, in their order; empty for every other type. */
    public List<LeafType> members() {
        return members;
    }

    /** How many types a value may have to be tried with: those of a union, of the unions in it, and of where its leafrefs lead to. */
    int types() {
        List<LeafType> all = resolved.members;
        return all.isEmpty() ? 1 : all.stream().mapToInt(LeafType::types).sum();
    }

    /** The type in yangtools' schema, for its restrictions and its name. */
    public TypeDefinition<?> definition() {
        return definition;
    }

    /**
     * Reads the text form, as a path's key has it.
     *
     * @return the value; a text is as it was written, see {@link #normalize}
     * @throws InvalidValueException naming the rule that the text breaks
     */
    public Object parse(String lexical) {
        return codec.parse(lexical);
    }

    /** Whether one value can have several spellings that {@link #parse} keeps apart: a type of RFC 6991, or a path with such keys. */
    public boolean hasCanonicalForm() {
        return hasCanonicalForm;
    }

    /**
     * The canonical form of a value of a type of RFC 6991, such as {@code 2001:db8::1} for {@code 2001:DB8:0::1}. Every other value is
     * returned as it is, and so is one whose canonical form a derived type does not accept.
     */
    public Object normalize(Object value) {
        if (!hasCanonicalForm || !(value instanceof String text)) {
            return value;
        }
        String canonical = resolved.canonicalText(text);
        return canonical.equals(text) || !takes(canonical) || !parse(canonical).equals(canonical) ? value : canonical;
    }

    /** Whether several spellings mean the same, and each is stored as it was written. */
    public boolean hasSpellings() {
        return !spellings.isEmpty();
    }

    /** Whether a value can be an {@link IdRange}, which in a leaf-list stands for each of its IDs. */
    public boolean hasRanges() {
        return hasRanges;
    }

    /** A text that is equal for all values that mean the same. */
    public String meaning(Object value) {
        String text = canonical(normalize(value));
        for (Spellings.Rule rule : spellings) {
            text = rule.plain(value, text);
        }
        return text;
    }

    private String canonicalText(String text) {
        for (LeafType member : members) {
            if (member.codec.holds(text) && member.takes(text)) {
                return member.resolved.canonicalText(text);
            }
        }
        return canonicalForm == null ? text : canonicalForm.apply(text);
    }

    /** Whether {@link #parse} reads {@code lexical}. */
    public boolean takes(String lexical) {
        try {
            parse(lexical);
            return true;
        } catch (InvalidValueException _) {
            return false;
        }
    }

    /**
     * Reads a scalar of gNMI: integers of either sign are taken for every integer type they are in range of, and decimals are
     * taken if the fraction digits hold them.
     *
     * @throws InvalidValueException naming the rule that the value breaks
     */
    public Object fromValue(Value scalar) {
        return codec.fromValue(scalar);
    }

    /** The scalar of a value: text, integer, decimal, truth or octets; {@code empty} is the truth. */
    public Value toValue(Object value) {
        return codec.toValue(value);
    }

    /** The canonical text of a value, which {@link #parse} reads back. */
    public String canonical(Object value) {
        return codec.canonical(value);
    }

    public LeafCodec codec() {
        return codec;
    }

    @Override
    public String toString() {
        return base + " " + definition.getQName().getLocalName();
    }
}
