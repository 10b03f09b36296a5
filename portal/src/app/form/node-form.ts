import { Component, computed, inject, Injector, input, model, output, resource, signal, untracked, viewChild } from '@angular/core';
import { FieldTree, form, FormField, FormRoot, validate, ValidationError } from '@angular/forms/signals';
import { Operation } from '../api/change-sets';
import { Configurations } from '../api/configurations';
import { Violation } from '../api/problem';
import { Basket } from '../basket/basket';
import { Field, Part } from '../model/fields';
import { brief, label, titleOf } from '../model/names';
import { child, contains, descend, formatPath, parsePath, Path } from '../model/path';
import { check, example } from '../model/values';
import { latest } from '../ui/latest';
import { inWords, ViolationNote } from '../ui/violation-note';
import { ContestedNote } from './contested-note';
import { Choice, choices, Draft, fault, isHidden, isMany, objectOf } from './draft';
import { FieldRow } from './field-row';
import { JsonEditor } from './json-editor';
import { Mistake, mistakes, wayOf } from './mistakes';
import { NodeDocument } from './node-document';
import { operations } from './operations';

/** A form with more fields folds the sections in which nothing is needed or set. */
const UNFOLDED_MAX = 25;

/** Answers with the faults that the server found. */
export type Save = () => Promise<Violation[]>;

/** The form of any node, drawn from its model, and beside it the same as JSON. */
@Component({
  selector: 'tt-node-form',
  imports: [ContestedNote, FieldRow, FormField, FormRoot, JsonEditor, ViolationNote],
  templateUrl: './node-form.html',
  styleUrl: './node-form.scss',
})
export class NodeForm {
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
    return untracked(() => this.formOf(document));
  });
  protected readonly draft = computed(() => this.document().draft());
  protected readonly mistakes = computed(() => mistakes(this.document(), this.isNew()));
  protected readonly told = computed(() => this.within(this.violations()));
  protected readonly elsewhere = computed(() => this.violations().filter(({ path }) => !contains(this.place(), parsePath(path))));
  /** Those that the server has refused to take. */
  private readonly refused = signal<{ draft: Draft; mistakes: Mistake[] } | undefined>(undefined);
  protected readonly marks = computed(() => [...this.mistakes(), ...this.told(), ...(this.refused()?.draft === this.draft() ? this.refused()!.mistakes : [])]);
  /** What two people have changed, and the form has no field for. */
  protected readonly contested = computed(() => this.document().contested().filter(({ key }) => !this.fields().some(field => field.key === key)));
  private readonly fields = computed(() => this.layout().parts.flatMap(part => part.fields));
  protected readonly parts = computed(() =>
    this.layout().parts.map(part => ({
      ...part,
      isHidden: this.isHidden(part.key),
      isThere: !part.schema['x-yang-presence'] || !!this.draft().text[part.key],
      about: brief(part.schema.description),
      items: this.items(part),
      isFolded: this.folded().has(part.key) && !part.fields.some(field => this.draft().text[field.key]) && !this.marks().some(({ key }) => parentOf(key) === part.key),
    })),
  );
  /** Where the node is, or will be. Who asks for the values of a leaf names the entry, which need not exist. */
  private readonly place = computed<Path>(() => {
    if (!this.isNew()) return this.path();
    const keys = this.fields().filter(field => field.isKey);
    const values = keys.map(({ name, schema }) => [name, check(this.draft().text[name], schema) ? example(schema) : this.draft().text[name]]);
    return child(this.path().slice(0, -1), this.path().at(-1)!.name, Object.fromEntries(values));
  });
  private readonly folded = computed(() => {
    const { text, lists } = this.before();
    const matters = (field: Field) => field.required || field.repeats || text[field.key] || lists[field.key]?.length;
    const quiet = this.layout().parts.filter(part => part.key && !text[part.key] && !part.fields.some(matters));
    return new Set(this.fields().length > UNFOLDED_MAX ? quiet.map(part => part.key) : []);
  });
  /** Those that are shown only where their `when` is true. One in a choice is shown with its case. */
  private readonly conditional = computed(() => {
    const nodes = [...this.layout().parts, ...this.fields()];
    return new Set(nodes.filter(({ key, schema }) => key && schema['x-yang-when'] && !schema['x-yang-choice']).map(({ key }) => key));
  });
  private readonly conditions = resource({
    params: () => (this.conditional().size ? { draft: this.draft(), view: this.basket.view() } : undefined),
    loader: async ({ params: { view }, abortSignal }): Promise<string[]> => {
      await new Promise(done => setTimeout(done, 150)); // until somebody has stopped typing
      abortSignal.throwIfAborted();
      return this.configurations.inapplicable(this.target(), this.place(), this.typed(), view).catch(() => []); // then all are shown
    },
  });
  private readonly inapplicable = latest(this.conditions, this.document);
  /** What the form holds, without the values that do not fit their type yet. */
  protected readonly typed = (): Operation[] => {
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

  private isHidden(key: string): boolean {
    return isHidden(key, this.layout(), this.draft()) || (this.inapplicable() ?? []).some(node => isWithin(key, node) && this.conditional().has(node) && this.isEmpty(node));
  }

  /** A value that does not apply any more stays in sight until somebody removes it. */
  private isEmpty(node: string): boolean {
    const { text, lists } = this.draft();
    return !text[node] && !this.fields().some(({ key }) => isWithin(key, node) && (text[key] || lists[key]?.length));
  }

  /** The fields in the order of the model; a choice stands before the first of its fields, or last if it has containers only. */
  private items(part: Part): { field?: Field; choice?: Choice }[] {
    const waiting = this.choices().filter(choice => parentOf(choice.key) === part.key);
    const items = part.fields.flatMap(field => {
      const at = waiting.findIndex(choice => choice.members.some(member => member.key === field.key));
      const choice = at < 0 ? [] : waiting.splice(at, 1).map(found => ({ choice: found }));
      const isShown = !field.repeats && !this.isHidden(field.key) && (this.isNew() || !field.isKey);
      return [...choice, ...(isShown ? [{ field }] : [])];
    });
    return [...items, ...waiting.map(choice => ({ choice }))];
  }

  private formOf(document: NodeDocument): FieldTree<Draft> {
    const messages = computed(() => new Map(mistakes(document, this.isNew()).map(({ key, message }) => [key, message])));
    const contested = computed(() => new Set(document.contested().map(({ key }) => key)));
    return form(
      document.draft,
      path => {
        for (const field of document.layout.parts.flatMap(part => part.fields)) {
          const validator = () => {
            const message = messages().get(field.key) ?? (contested().has(field.key) ? 'Choose one of the two.' : undefined);
            return message ? { kind: 'model', message } : undefined;
          };
          if (isMany(field)) validate(path.lists[field.key], validator);
          else validate(path.text[field.key], validator);
        }
        // What has no field makes the whole form wait.
        validate(path, () => (messages().size || contested().size ? { kind: 'model' } : undefined));
      },
      { injector: this.injector, submission: { action: async () => this.submit(), onInvalid: () => this.showMistake() } },
    );
  }

  private async submit(): Promise<ValidationError.WithOptionalFieldTree[]> {
    const violations = await this.save()();
    if (this.document().contested().length) this.showMistake();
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
    const field = this.fields().find(candidate => candidate.key === key);
    return field && (isMany(field) ? this.form().lists[field.key] : this.form().text[field.key]);
  }

  /** Goes to the first mistake, which may be far up: to its field, or into the JSON if it has none. */
  private showMistake(): void {
    const keys = [...this.mistakes(), ...this.document().contested()].map(({ key }) => key);
    const tree = keys.map(key => this.treeOf(key)).find(Boolean);
    if (tree && this.document().isJson()) {
      tree().focusBoundControl();
    } else if (this.mistakes().length) {
      this.asJson.set(true);
      this.editor()?.showMistake();
    }
  }

  protected readonly opened = signal<string[]>([]);

  protected open(part: Part): void {
    this.opened.update(keys => [...keys, part.key]);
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

function isWithin(key: string, node: string): boolean {
  return key === node || key.startsWith(`${node}/`);
}

function parentOf(key: string): string {
  return key.slice(0, Math.max(key.lastIndexOf('/'), 0));
}
