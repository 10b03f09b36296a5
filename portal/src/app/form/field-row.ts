import { booleanAttribute, Component, computed, effect, inject, input, resource, untracked } from '@angular/core';
import { FieldTree, FormField } from '@angular/forms/signals';
import { Operation } from '../api/change-sets';
import { Field } from '../model/fields';
import { brief, titleOf } from '../model/names';
import { Path, schemaPath } from '../model/path';
import { Hint, inWords } from '../model/schema';
import { enumText, rangeText, shown, ungrouped, unscaled } from '../model/values';
import { BitsControl } from './bits-control';
import { ContestedNote } from './contested-note';
import { KeepsHeight } from './keeps-height';
import { controlKind } from './kinds';
import { ManyControl } from './many-control';
import { NodeDocument } from './node-document';
import { PickControl } from './pick-control';
import { FIELD_PREFIX, IS_STORED } from './surroundings';
import { OwnerMark } from '../ui/owner';
import { latest } from '../ui/latest';
import { cardsOf, EXTENSIONS } from '../ui/extension';
import { FieldExtras } from './field-extras';
import { Hinted, Spot } from './hinted';

/** Where only the size of the type limits a number, nobody wants to read it. */
const SIZES = /(4294967295|2147483647|18446744073709551615|9223372036854775807)$/;

/** A text that may be this long is the content of a file, such as a values.yaml. */
const FILE_TEXT = 1_000_000;

/** One field of a form: its name, its control, and what the model says of it. */
@Component({
  selector: 'tt-field-row',
  imports: [BitsControl, ContestedNote, FieldExtras, FormField, KeepsHeight, ManyControl, OwnerMark, PickControl],
  templateUrl: './field-row.html',
  styleUrl: './field-row.scss',
  host: { '[class.wrong]': 'isWrong()', '[class.changed]': 'isChanged()' },
})
export class FieldRow {
  private readonly prefix = inject(FIELD_PREFIX);
  protected readonly isStored = inject(IS_STORED);
  private readonly hinted = inject(Hinted);
  private readonly extensions = inject(EXTENSIONS);
  readonly field = input.required<Field>();
  readonly document = input.required<NodeDocument>();
  /** Its part of the form: the first for a leaf, the second for a leaf-list. */
  readonly text = input<FieldTree<string>>();
  readonly list = input<FieldTree<string[]>>();
  readonly target = input.required<string>();
  /** The leaf itself. */
  readonly path = input.required<Path>();
  /** Whether the path is that of a list, one of whose entries is chosen; and whether a new one is made with its guide. */
  readonly isList = input(false);
  readonly isGuided = input(false);
  /** Keys of entries that are not offered. */
  readonly taken = input<string[]>();
  /** There all of the description is shown at once, and an empty field gets the next free value. */
  readonly isInGuide = input(false, { transform: booleanAttribute });
  /** What the form holds. */
  readonly typed = input<() => Operation[]>(() => []);
  readonly before = input('');
  /** Rules of the model that the value breaks as things are. */
  readonly told = input<string[]>([]);

  protected readonly id = computed(() => `${this.prefix}-${this.field().key}`);
  protected readonly hint = computed<Hint>(() => this.field().schema['x-hint'] ?? {});
  protected readonly spot = computed<Spot>(() => ({ target: this.target(), leaf: this.path(), typed: this.typed()() }));
  /** A bound has the units of what it bounds. */
  private readonly bounded = resource({
    params: () => (this.hint()['units-of'] ? this.spot() : undefined),
    loader: ({ params }) => this.hinted.units(this.hint(), params).then(units => ({ units }), () => ({ units: undefined })),
  });
  private readonly lastBounded = latest(this.bounded);
  private readonly borrowed = computed(() => this.lastBounded()?.units);
  protected readonly schema = computed(() => (this.borrowed() ? { ...this.field().schema, 'x-yang-units': this.borrowed() } : this.field().schema));
  protected readonly values = computed(() => [this.state().value()].flat().filter(Boolean));
  protected readonly hasExtras = computed(() => {
    const { calls, pick, 'next-free': free, 'needs-members': members } = this.hint();
    return this.isStored && (!!(calls ?? free ?? members) || pick === 'credentials' || cardsOf(this.extensions, 'field', schemaPath(this.path())).length > 0);
  });
  protected readonly kind = computed(() => controlKind(this.schema()));
  protected readonly label = computed(() => titleOf(this.field().name, this.schema()));
  /** A reference depends on the form if it has a predicate, or if the lists in the form were changed. */
  protected readonly context = computed(() => () => {
    const { draft, base } = this.document();
    return this.hint().pick || this.schema()['x-yang-leafref']?.includes('[') || JSON.stringify(draft().others) !== JSON.stringify(base().others) ? this.typed()() : [];
  });
  protected readonly unit = computed(() => this.schema()['x-yang-units']);
  /** Nobody counts zeros: 200000000 bits per second is "200 Mbit/s" too. */
  protected readonly inShort = computed(() => {
    const text = this.text()?.().value() ?? '';
    const short = shown(text, this.schema());
    return /^\d{4,}$/.test(text) && !short.startsWith(text) ? short : '';
  });
  protected readonly takesFile = computed(() => (this.schema().maxLength ?? 0) >= FILE_TEXT);
  protected readonly isNumber = computed(() => this.schema().type === 'integer');
  protected readonly about = computed(() => (this.isInGuide() ? (this.schema().description ?? '') : brief(this.schema().description)));
  protected readonly more = computed(() => (this.schema().description ?? '').slice(this.about().length).trim());
  protected readonly range = computed(() => {
    const text = this.schema().type === 'integer' || this.schema()['x-yang-range'] ? rangeText(this.schema()) : '';
    return SIZES.test(text.replaceAll('.', '')) ? '' : text;
  });
  protected readonly conditions = computed(() => (this.schema()['x-yang-when'] ?? []).flatMap(when => when.description ?? []));
  protected readonly rules = computed(() => (this.schema()['x-yang-must'] ?? []).map(inWords));
  protected readonly default = computed(() => (this.schema().default === undefined ? '' : shown(this.schema().default, this.schema())));
  protected readonly empty = computed(() => (this.default() ? `Default: ${this.default()}` : this.field().required ? 'Choose' : 'Not set'));
  protected readonly options = computed(() => (this.schema().enum ?? []).map(value => ({ value, text: enumText(value) })));
  /** What the chosen value means. */
  protected readonly meaning = computed(() => {
    const index = this.schema().enum?.indexOf(this.text()?.().value() ?? '') ?? -1;
    return this.schema()['x-enum-descriptions']?.[index];
  });
  protected readonly contested = computed(() => this.document().contested().find(({ key }) => key === this.field().key));

  constructor() {
    // The units may arrive after the number.
    effect(() => this.borrowed() && untracked(() => this.state().touched() && this.tidy()));
  }

  /** "200M" is a number too, and a key may have blanks. */
  protected tidy(): void {
    const value = this.text()!().value;
    value.set(ungrouped(unscaled(value(), this.schema()), this.schema()));
  }

  private readonly state = computed(() => (this.list() ?? this.text())!());
  protected readonly isWrong = computed(() => this.state().touched() && this.state().invalid());
  protected readonly faults = computed(() => (this.isWrong() ? this.state().errors().map(error => error.message) : []));
  protected readonly isChanged = computed(() => String(this.state().value()) !== this.before());
  protected readonly was = computed(() => (this.isChanged() && !this.list() && this.before() ? `Was ${shown(this.before(), this.schema())}.` : ''));

  /** Reads no more than shows that a file is too long: a character has at most four bytes. */
  protected async load(chooser: HTMLInputElement): Promise<void> {
    const text = await chooser.files?.[0]?.slice(0, 4 * (this.schema().maxLength! + 1)).text();
    if (text === undefined) return;
    this.text()!().value.set(text);
    this.text()!().markAsTouched();
    chooser.value = '';
  }
}
