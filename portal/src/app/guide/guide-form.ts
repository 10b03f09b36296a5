import {
  afterRenderEffect,
  booleanAttribute,
  Component,
  computed,
  effect,
  inject,
  Injector,
  input,
  linkedSignal,
  output,
  resource,
  signal,
  untracked,
} from '@angular/core';
import { FormRoot } from '@angular/forms/signals';
import { Violation } from '../api/problem';
import { Session } from '../api/session';
import { FieldRow } from '../form/field-row';
import { formOf } from '../form/form-of';
import { KeepsHeight } from '../form/keeps-height';
import { Mistake, mistakes } from '../form/mistakes';
import { NodeDocument } from '../form/node-document';
import { Unsent } from '../form/unsent';
import { Answers, isAsked, namesIn, placeOf, suggestion } from '../model/guide';
import { parsePath, Path } from '../model/path';
import { Attempt } from '../ui/attempt';
import { ImportLink } from '../ui/import-link';
import { ProblemNote } from '../ui/problem-note';
import { ViolationNote } from '../ui/violation-note';
import { Asked, Guides, pathQuestions } from './guides';
import { latest } from '../ui/latest';

/** The guide of a list: a few questions, whose answers make an entry and all that it needs. */
@Component({
  selector: 'tt-guide-form',
  imports: [FieldRow, FormRoot, ImportLink, KeepsHeight, ProblemNote, ViolationNote],
  template: `
    @if (loaded.error(); as error) {
      <tt-problem [error]="error" canRetry (retry)="loaded.reload()" />
    } @else if (form(); as form) {
      <div class="import"><tt-import-link [target]="target()" [path]="place()" [leaves]="leaves()" /></div>
      <form [formRoot]="form">
        @for (section of sections(); track section[0]) {
          <fieldset class="card">
            @if (section[0].question.section; as name) {
              <legend>{{ name }}</legend>
            }
            <div class="fields">
              @for (one of section; track one.field.key) {
                <tt-field-row
                  [field]="one.field"
                  [text]="form.text[one.field.key]"
                  [before]="form.text[one.field.key]().value()"
                  [document]="loaded.value()!.document"
                  [target]="target()"
                  [path]="places().get(one)!"
                  [isList]="!!one.question['entry-of']"
                  [isGuided]="!!one.question.guided"
                  [taken]="one.taken"
                  [told]="told(one)"
                  [typed]="typed"
                  isInGuide
                />
              }
            </div>
          </fieldset>
        }
        <div ttKeepsHeight>
          @if (violations().length) {
            <section class="card stack wrong-box" role="alert">
              @for (violation of violations(); track $index) {
                <tt-violation [violation]="violation" />
              }
            </section>
          }
        </div>
        @if (attempt.failure() ?? derived.error(); as error) {
          <tt-problem [error]="error" />
        }
        <div class="row form-actions">
          <ng-content />
          @if (canCancel()) {
            <button type="button" class="button" (click)="cancel()">Cancel</button>
          }
          <button class="button main" [disabled]="form().submitting() || derived.isLoading()">{{ action() }}</button>
        </div>
      </form>
    }
  `,
  styles: `
    :host {
      display: block;
    }
    .import:has(a) {
      margin: 12px 0 14px;
    }
    form {
      display: grid;
      gap: 14px;
    }
    fieldset {
      min-width: 0;
      margin: 0;
    }
    legend {
      float: left;
      margin-bottom: 12px;
      padding: 0;
      font-size: 15px;
      font-weight: 650;
    }
    .fields {
      display: grid;
      grid-template-columns: repeat(auto-fit, minmax(min(100%, 300px), 1fr));
      gap: 16px 24px;
      clear: both;
    }
    .wrong-box {
      border-color: var(--bad);
    }
  `,
})
export class GuideForm {
  private readonly guides = inject(Guides);
  private readonly session = inject(Session);
  private readonly injector = inject(Injector);
  readonly target = input.required<string>();
  /** The path of the list, as text. */
  readonly list = input.required<string>();
  /** The answer to the first question, where it is known. */
  readonly name = input('');
  readonly action = input.required<string>();
  readonly canCancel = input(false, { transform: booleanAttribute });
  /** With the entry that is in the changes now. */
  readonly done = output<Path>();
  readonly cancelled = output();

  protected readonly attempt = new Attempt();
  protected readonly violations = signal<Violation[]>([]);
  protected readonly loaded = resource({
    params: () => ({ target: this.target(), list: this.list(), name: this.name() }),
    loader: async ({ params: { target, list, name } }) => {
      const prepared = await this.guides.prepare(target, parsePath(list));
      const fields = prepared.asked.map(({ field }) => field);
      const node = Object.fromEntries(
        prepared.asked.map(({ field, first }, index) => [field.key, (!index && name) || first]).filter(([, text]) => text),
      );
      const document = new NodeDocument({ parts: [{ key: '', name: '', schema: {}, fields }], lists: [] }, node);
      const unsent = new Unsent(`${this.session.person()?.name} ${target} ${list} guide ${name}`);
      unsent.restore(document, node);
      return { prepared, node, document, unsent };
    },
  });
  /** What the server has found; another answer than the one at fault may mend it. */
  private readonly refused = linkedSignal<unknown, Mistake[]>({
    source: () => this.loaded.hasValue() && this.loaded.value().document.draft(),
    computation: () => [],
  });
  private readonly given = computed(() => (this.loaded.hasValue() ? this.loaded.value().document.draft().text : {}));
  private readonly paths = computed(() =>
    this.loaded.hasValue()
      ? pathQuestions(this.loaded.value().prepared)
          .map(({ field }) => this.given()[field.key])
          .join(' ')
      : '',
  );
  protected readonly derived = resource({
    params: () => this.paths() || undefined,
    loader: () => this.guides.derived(this.loaded.value()!.prepared, this.given()),
  });
  private readonly lastDerived = latest(this.derived);
  /** The questions that are asked after the answers so far. */
  private readonly asked = computed(() => {
    const all = this.loaded.hasValue() ? this.loaded.value().prepared.asked : [];
    return all.filter(({ question }) => isAsked(question, { ...this.lastDerived(), ...this.given() }));
  });
  /** Without those to questions that are not asked any more. */
  private readonly answers = computed<Answers>(() => ({
    ...this.lastDerived(),
    ...Object.fromEntries(this.asked().map(({ field: { key } }) => [key, this.given()[key]])),
  }));
  private readonly tentative = computed(() => this.guides.tentative(this.loaded.value()!.prepared, this.answers()));
  protected readonly places = computed(() => new Map(this.asked().map(one => [one, this.pathOf(one)])));
  protected readonly place = computed(() => parsePath(this.list()));
  protected readonly leaves = computed(() => this.loaded.value()!.prepared.asked.map(one => this.pathOf(one)));
  protected readonly typed = () => this.tentative().operations;
  protected readonly form = computed(() => {
    if (!this.loaded.hasValue()) return undefined;
    const { document } = this.loaded.value();
    const applies = (key: string) => key in this.answers();
    const submission = {
      action: () => this.submit(),
      onInvalid: () => this.focus(mistakes(document, true).find(({ key }) => applies(key))?.key),
    };
    return untracked(() => formOf(document, () => true, this.injector, submission, applies));
  });
  protected readonly sections = computed(() => {
    const sections: Asked[][] = [];
    for (const one of this.asked()) {
      if (one.question.section || !sections.length) sections.push([]);
      sections.at(-1)!.push(one);
    }
    return sections;
  });

  constructor() {
    effect(() => {
      if (!this.loaded.hasValue()) return;
      const { unsent, node, document } = this.loaded.value();
      unsent.keep(node, document);
    });
    this.followAnswers();
    afterRenderEffect(() => this.form() && untracked(() => this.focusFirstGap()));
  }

  /**
   * A default with answers in it follows them, until somebody types something else. `{random-NAME}` stands for ten random
   * letters as soon as the question NAME has an answer, so the field is still empty for somebody who begins there.
   */
  private followAnswers(): void {
    const random = Array.from({ length: 10 }, () => 'bcdfghjkmnpqrstvwxz'.charAt(Math.random() * 19)).join('');
    const suggested = new WeakMap<Asked, string>();
    effect(() => {
      const randoms = Object.fromEntries(Object.entries(this.answers()).map(([name, answer]) => [`random-${name}`, answer && random]));
      for (const one of this.loaded.hasValue() ? this.loaded.value().prepared.asked : []) {
        if (!namesIn(one.question.default ?? '').length) continue;
        const [{ key, schema }, before] = [one.field, suggested.get(one) ?? ''];
        const text = suggestion(one.question.default!, { ...randoms, ...this.answers() }, schema);
        suggested.set(one, text);
        if (text !== before && this.given()[key] === before) untracked(() => this.form()!.text[key]().value.set(text));
      }
    });
  }

  private focusFirstGap(): void {
    this.focus((this.asked().find(({ field }) => field.required && !this.given()[field.key]) ?? this.asked()[0]).field.key);
  }

  private pathOf({ question }: Asked): Path {
    const [{ parent }, path] = [this.loaded.value()!.prepared, question.path ?? question['entry-of']];
    return path ? placeOf(path, parent, this.tentative().answers) : parent;
  }

  private async submit(): Promise<[]> {
    const { prepared, unsent } = this.loaded.value()!;
    await this.attempt.run(async () => {
      const { entry, mistakes, violations } = await this.guides.add(prepared, this.answers());
      this.violations.set(violations);
      this.refused.set(mistakes);
      this.focus(mistakes[0]?.key);
      if (!entry) return;
      unsent.forget();
      this.done.emit(entry);
    });
    return [];
  }

  protected told({ field }: Asked): string[] {
    return this.refused()
      .filter(({ key }) => key === field.key)
      .map(({ message }) => message);
  }

  private focus(key?: string): void {
    if (key) this.form()?.text[key]().focusBoundControl();
  }

  protected cancel(): void {
    this.loaded.value()?.unsent.forget();
    this.cancelled.emit();
  }
}
