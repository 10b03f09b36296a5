import { afterNextRender, Component, computed, effect, ElementRef, forwardRef, inject, Injector, input, model, output, resource, signal, untracked, viewChild } from '@angular/core';
import { FieldTree, FormField, FormRoot, ValidationError } from '@angular/forms/signals';
import { Operation } from '../api/change-sets';
import { Configurations } from '../api/configurations';
import { Violation } from '../api/problem';
import { Basket } from '../api/basket';
import { Field, Part } from '../model/fields';
import { brief, label, titleOf } from '../model/names';
import { child, contains, descend, formatPath, parsePath, Path } from '../model/path';
import { check, example } from '../model/values';
import { Icon } from '../ui/icon';
import { latest } from '../ui/latest';
import { inWords, ViolationNote } from '../ui/violation-note';
import { ContestedNote } from './contested-note';
import { Choice, choices, Draft, fault, isHidden, isMany, objectOf } from './draft';
import { FieldRow } from './field-row';
import { isLarge, isSet, Section, sectionsOf } from './folding';
import { formOf } from './form-of';
import { JsonEditor } from './json-editor';
import { Mistake, mistakes, wayOf } from './mistakes';
import { KeepsHeight } from './keeps-height';
import { NodeDocument } from './node-document';
import { operations } from './operations';
import { EntryKeeper, FIELD_PREFIX, IS_STORED } from './surroundings';
import { TemplatePicker } from './template-picker';

/** Answers with the faults that the server found. */
export type Save = () => Promise<Violation[]>;

interface Item {
  field?: Field;
  choice?: Choice;
  heading?: string;
}

/** The form of any node, drawn from its model, and beside it the same as JSON. */
@Component({
  selector: 'tt-node-form',
  imports: [ContestedNote, FieldRow, FormField, FormRoot, Icon, JsonEditor, TemplatePicker, ViolationNote, KeepsHeight],
  providers: [{ provide: EntryKeeper, useExisting: forwardRef(() => NodeForm) }],
  templateUrl: './node-form.html',
  styleUrl: './node-form.scss',
})
export class NodeForm implements EntryKeeper {
  private readonly host = inject<ElementRef<HTMLElement>>(ElementRef).nativeElement;
  protected readonly prefix = inject(FIELD_PREFIX);
  private readonly isStored = inject(IS_STORED);
  private readonly injector = inject(Injector);
  private readonly configurations = inject(Configurations);
  private readonly basket = inject(Basket);
  readonly document = input.required<NodeDocument>();
  readonly target = input.required<string>();
  /** That of the list for a new entry. */
  readonly path = input.required<Path>();
  readonly isNew = input(false);
  readonly action = input.required<string>();
  readonly save = input.required<Save>();
  /** Which rules the server says the document breaks as it is. It may stay so until it is committed. */
  readonly violations = input<Violation[]>([]);
  /** The key of the field that somebody has come for. */
  readonly wanted = input<string>();
  /** The list, without keys, whose entries a new entry can begin from. */
  readonly templates = input<string>();
  /** The keys of fields and containers that only the JSON shows. */
  readonly omitted = input<string[]>([]);
  readonly cancelled = output();
  /** Whether the JSON is shown, too. */
  readonly asJson = model(false);

  private readonly editor = viewChild<JsonEditor>('editor'); // by name: its code is loaded when it is opened
  private readonly layout = computed(() => this.document().layout);
  protected readonly choices = computed(() => choices(this.layout()));
  protected readonly before = computed(() => this.document().base());
  /** Another form for another node. */
  protected readonly form = computed(() => {
    const document = this.document();
    return untracked(() => formOf(document, this.isNew, this.injector, { action: () => this.submit(), onInvalid: () => this.showMistake() }));
  });
  protected readonly draft = computed(() => this.document().draft());
  protected readonly mistakes = computed(() => mistakes(this.document(), this.isNew()));
  protected readonly told = computed(() => this.within(this.violations()));
  /** Those that are about no single field of the form. */
  protected readonly elsewhere = computed(() => this.violations().filter(violation => !this.within([violation]).some(({ key }) => this.treeOf(key))));
  /** Those that the server has refused to take. */
  private readonly refused = signal<{ draft: Draft; mistakes: Mistake[] } | undefined>(undefined);
  protected readonly marks = computed(() => [...this.mistakes(), ...this.told(), ...(this.refused()?.draft === this.draft() ? this.refused()!.mistakes : [])]);
  /** What two people have changed, and the form has no field for. */
  protected readonly contested = computed(() => this.document().contested().filter(({ key }) => !this.fields().some(field => field.key === key)));
  private readonly fields = computed(() => this.layout().parts.flatMap(part => part.fields));
  protected readonly isLarge = computed(() => isLarge(this.layout()));
  private readonly sections = computed(() => sectionsOf(this.layout(), untracked(this.before)));
  /** What somebody has folded or unfolded: sections by their key, and the rest of a long one by that with a `+`. */
  private readonly opened = signal<Record<string, boolean>>({});
  /** Only the fields with this text in their names are shown. */
  protected readonly sought = signal('');
  protected readonly parts = computed(() => this.sections().map(section => this.drawn(section)).filter(part => !part.isHidden));
  /** Where the node is, or will be. Who asks for the values of a leaf names the entry, which need not exist. */
  protected readonly place = computed<Path>(() => {
    if (!this.isNew()) return this.path();
    const keys = this.fields().filter(field => field.isKey);
    const values = keys.map(({ name, schema }) => [name, check(this.draft().text[name], schema) ? example(schema) : this.draft().text[name]]);
    return child(this.path().slice(0, -1), this.path().at(-1)!.name, Object.fromEntries(values));
  });
  /** Those that are shown only where their `when` is true. One in a choice is shown with its case. */
  private readonly conditional = computed(() => {
    const nodes = [...this.layout().parts, ...this.fields()];
    return new Set(nodes.filter(({ key, schema }) => key && schema['x-yang-when'] && !schema['x-yang-choice']).map(({ key }) => key));
  });
  private readonly conditions = resource({
    params: () => (this.isStored && this.conditional().size ? { draft: this.draft(), view: this.basket.view() } : undefined),
    loader: async ({ params: { view }, abortSignal }): Promise<string[]> => {
      await new Promise(done => setTimeout(done, 150)); // until somebody has stopped typing
      abortSignal.throwIfAborted();
      return this.configurations.inapplicable(this.target(), this.place(), this.typed(), view).catch(() => []); // then all are shown
    },
  });
  private readonly inapplicable = latest(this.conditions, this.document);
  /** What the form holds, without the values that do not fit their type yet. */
  protected readonly typed = (): Operation[] => {
    if (!this.isStored) return [];
    const [layout, place, draft] = [this.layout(), this.place(), structuredClone(this.draft())];
    for (const field of this.fields().filter(one => fault(one, layout, draft))) {
      if (isMany(field)) draft.lists[field.key] = [];
      else draft.text[field.key] = field.isKey ? (place.at(-1)?.keys[field.name] ?? '') : '';
    }
    if (!this.isNew()) return operations(layout, this.before(), draft, this.target(), place);
    return [{ operation: 'replace', target: this.target(), path: formatPath(place), value: objectOf('', layout, draft) }];
  };
  protected readonly isMany = isMany;
  protected readonly label = label;
  protected readonly descend = descend;

  constructor() {
    effect(() => {
      const key = this.document() && this.wanted();
      if (key) untracked(() => this.goTo(key));
    });
  }

  private isOmitted(key: string): boolean {
    return this.omitted().some(node => isWithin(key, node));
  }

  private isHidden(key: string): boolean {
    if (this.isOmitted(key)) return true;
    return isHidden(key, this.layout(), this.draft()) || (this.inapplicable() ?? []).some(node => isWithin(key, node) && this.conditional().has(node) && this.isEmpty(node));
  }

  /** A value that does not apply any more stays in sight until somebody removes it. */
  private isEmpty(node: string): boolean {
    const { text, lists } = this.draft();
    return !text[node] && !this.fields().some(({ key }) => isWithin(key, node) && (text[key] || lists[key]?.length));
  }

  private drawn({ part, fields, headings, rest, isQuiet }: Section) {
    const [draft, sought] = [this.draft(), this.sought().trim().toLowerCase()];
    const isSought = (text: string) => text.toLowerCase().includes(sought);
    const isMarked = (field: Field) => this.marks().some(({ key }) => key === field.key) || this.document().contested().some(({ key }) => key === field.key);
    const asked = fields.filter(field => !field.repeats && !this.isHidden(field.key) && (this.isNew() || !field.isKey));
    const all = asked.filter(field => isSought(`${this.name(part)} ${titleOf(field.name, field.schema)} ${field.key}`));
    const folded = sought || this.opened()[`${part.key}+`] ? [] : all.filter(field => rest.has(field.key) && !isSet(field, draft) && !isMarked(field));
    const set = asked.filter(field => isSet(field, draft)).length;
    return {
      ...part,
      isHidden: this.isHidden(part.key) || (!!sought && !all.length && !isSought(this.name(part))),
      isThere: !part.schema['x-yang-presence'] || !!draft.text[part.key],
      about: brief(part.schema.description),
      items: headed(this.items(part, fields, new Set(all.filter(field => !folded.includes(field)))), headings),
      more: folded.length,
      summary: `${fields.length} ${fields.length === 1 ? 'field' : 'fields'}, ${set || 'none'} set`,
      isFolded: !sought && !asked.some(isMarked) && !(this.opened()[part.key] ?? (!isQuiet || set > 0)),
    };
  }

  /** A choice stands before the first of its fields, or last if it has containers only. */
  private items(part: Part, fields: Field[], shown: Set<Field>): Item[] {
    const waiting = this.choices().filter(choice => parentOf(choice.key) === part.key);
    const items = fields.flatMap(field => {
      const at = waiting.findIndex(choice => choice.members.some(member => member.key === field.key));
      const choice = at < 0 ? [] : waiting.splice(at, 1).map(found => ({ choice: found }));
      return [...choice, ...(shown.has(field) ? [{ field }] : [])];
    });
    return [...items, ...waiting.map(choice => ({ choice }))];
  }

  keep(target: string, list: Path, entry: Record<string, unknown>): boolean {
    const own = target === this.target() && this.layout().lists.find(({ key }) => formatPath(descend(this.place(), key)) === formatPath(list));
    if (own) this.document().draft.update(draft => ({ ...draft, others: { ...draft.others, [own.key]: [...((draft.others[own.key] as unknown[] | undefined) ?? []), entry] } }));
    return !!own;
  }

  private async submit(): Promise<ValidationError.WithOptionalFieldTree[]> {
    const violations = await this.save()();
    if (this.document().contested().length) this.showMistake();
    if (this.host.isConnected) afterNextRender(() => this.host.querySelector('section.told')?.scrollIntoView({ block: 'center' }), { injector: this.injector });
    const found = this.within(violations);
    this.refused.set({ draft: this.draft(), mistakes: found });
    return found.flatMap(({ key, message }) => {
      const tree = this.treeOf(key);
      return tree ? [{ kind: 'server', message, fieldTree: tree }] : [];
    });
  }

  /** Those in the document, each with its way from there. */
  private within(violations: Violation[]): Mistake[] {
    const place = this.place();
    return violations
      .map(violation => ({ path: parsePath(violation.path), message: inWords(violation) }))
      .filter(({ path }) => contains(place, path))
      .map(({ path, message }) => ({ key: wayOf(this.document(), path.slice(place.length)), message }));
  }

  protected toldOf(field: Field): string[] {
    return this.told().filter(({ key }) => key === field.key).map(({ message }) => message);
  }

  private treeOf(key: string): FieldTree<string> | FieldTree<string[]> | undefined {
    const field = this.fields().find(candidate => candidate.key === key && !this.isOmitted(key));
    return field && (isMany(field) ? this.form().lists[field.key] : this.form().text[field.key]);
  }

  /** Goes to the first mistake, which may be far up: to its field, or into the JSON if it has none. */
  private showMistake(): void {
    const keys = [...this.mistakes(), ...this.document().contested()].map(({ key }) => key);
    const key = keys.find(one => this.treeOf(one));
    if (key && this.document().isJson()) {
      if (this.sought()) this.goTo(key);
      else this.treeOf(key)!().focusBoundControl();
    } else if (this.mistakes().length) {
      this.asJson.set(true);
      this.editor()?.showMistake();
    }
  }

  protected unfold(key: string, isOpen = true): void {
    this.opened.update(opened => ({ ...opened, [key]: isOpen }));
  }

  /** The button is another element afterwards, and gets the focus back. */
  protected toggle(key: string, isOpen: boolean): void {
    this.unfold(key, isOpen);
    afterNextRender(() => this.host.querySelector<HTMLElement>(`[data-fold="${CSS.escape(key)}"]`)?.focus(), { injector: this.injector });
  }

  /** Shows a field, a choice or a section, and puts the cursor there. For a field that is not in the form now, the section around it has to do. */
  protected goTo(key: string): void {
    this.sought.set('');
    for (const part of this.layout().parts.filter(one => !one.key || isWithin(key, one.key))) {
      this.unfold(part.key);
      this.unfold(`${part.key}+`);
    }
    const focus = () => {
      const around = [...this.host.querySelectorAll<HTMLElement>('[data-key]')].findLast(element => isWithin(key, element.dataset['key']!));
      around?.scrollIntoView({ block: 'center' });
      around?.querySelector<HTMLElement>('input, select, textarea')?.focus({ preventScroll: true });
    };
    afterNextRender(focus, { injector: this.injector });
  }

  protected name(part: Part): string {
    return part.key ? titleOf(part.key.split('/').join(' '), part.schema) : '';
  }

  protected placeOf(field: Field): Path {
    return descend(this.place(), field.key);
  }

  protected was(field: Field): string {
    return isMany(field) ? String(this.before().lists[field.key]) : this.before().text[field.key];
  }
}

/** The first item under each heading gets that heading. */
function headed(items: Item[], headings: Section['headings']): Item[] {
  const of = (item?: Item) => item?.field && headings?.get(item.field.key);
  return items.map((item, index) => (of(item) === of(items[index - 1]) ? item : { ...item, heading: of(item) }));
}

function isWithin(key: string, node: string): boolean {
  return key === node || key.startsWith(`${node}/`);
}

function parentOf(key: string): string {
  return key.slice(0, Math.max(key.lastIndexOf('/'), 0));
}
