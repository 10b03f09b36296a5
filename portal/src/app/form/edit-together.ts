import { Component, computed, inject, Injector, input, linkedSignal, output, signal, untracked } from '@angular/core';
import { FormRoot } from '@angular/forms/signals';
import { Operation } from '../api/change-sets';

import { Problem } from '../api/problem';
import { isMany, jsonOf } from './draft';
import { FieldRow } from './field-row';
import { isSet } from './folding';
import { formOf } from './form-of';
import { NodeDocument } from './node-document';
import { Field, putAt } from '../model/fields';
import { descend, formatPath, Path } from '../model/path';
import { headersOf } from '../model/sheet';
import { Attempt } from '../ui/attempt';
import { addImporting } from '../ui/import-offer';
import { ProblemNote } from '../ui/problem-note';

/** Gives one field of several entries the same value, or removes it. In a leaf-list it adds and removes single values too. */
@Component({
  selector: 'tt-edit-together',
  imports: [FieldRow, FormRoot, ProblemNote],
  template: `
    <div [hidden]="!!chosen()">
      <label for="together">Field to change</label>
      <select id="together" class="input" (change)="key.set($any($event.target).value)">
        <option value="">Choose</option>
        @for (name of headers(); track $index) {
          <option [value]="fields()[$index].key">{{ name }}</option>
        }
      </select>
    </div>
    @for (one of edited(); track one) {
      <form class="stack" [formRoot]="one.form">
        @if (isMany(one.field)) {
          <div>
            <label for="together-how">How</label>
            <select id="together-how" class="input" (change)="how.set($any($event.target).value)">
              <option value="add" [selected]="how() === 'add'">Add these values, and keep the others</option>
              <option value="remove" [selected]="how() === 'remove'">Remove these values, and keep the others</option>
              <option value="replace" [selected]="how() === 'replace'">Replace all values</option>
            </select>
          </div>
        }
        <tt-field-row
          [field]="one.field"
          [text]="isMany(one.field) ? undefined : one.form.text[one.field.key]"
          [list]="isMany(one.field) ? one.form.lists[one.field.key] : undefined"
          [document]="one.document"
          [target]="entries()[0].target"
          [path]="descend(entries()[0].path, one.field.key)"
        />
        @if (attempt.failure(); as error) {
          <tt-problem [error]="error" />
        }
        <div class="row">
          @if (editsValues(one.field)) {
            <button class="button main" [disabled]="attempt.isBusy()">
              {{ how() === 'add' ? 'Add to' : 'Remove from' }} {{ count() }}
            </button>
          } @else {
            <button class="button main" [disabled]="attempt.isBusy()">
              {{ one.field.required || isSet(one.field, one.document.draft()) ? 'Set it in' : 'Remove it from' }} {{ count() }}
            </button>
          }
          <button type="button" class="button" (click)="cancelled.emit()">Cancel</button>
        </div>
      </form>
    }
  `,
  styles:
    ':host { display: grid; gap: 14px; max-width: 560px; padding-bottom: 6px; } label { display: block; margin-bottom: 4px; font-weight: 550; }',
})
export class EditTogether {
  private readonly injector = inject(Injector);
  readonly entries = input.required<{ target: string; path: Path }[]>();
  readonly fields = input.required<Field[]>();
  /** The key of the field, if that is decided, and the value that its control begins with. */
  readonly chosen = input<string>();
  readonly value = input<unknown>();
  readonly noun = input({ one: 'entry', many: 'entries' });
  /** Whether the server skips the entries that `*` as a key would skip, such as access ports for a trunk's VLAN. */
  readonly onlyExisting = input(false);
  readonly done = output();
  readonly cancelled = output();

  protected readonly attempt = new Attempt();
  protected readonly key = linkedSignal(() => this.chosen() ?? '');
  protected readonly how = signal<'add' | 'remove' | 'replace'>('add');
  protected readonly headers = computed(() => headersOf(this.fields()));
  protected readonly count = computed(() => `${this.entries().length} ${this.entries().length === 1 ? this.noun().one : this.noun().many}`);
  /** This list has one field or none, so that another field gets new controls. */
  protected readonly edited = computed(() =>
    this.fields()
      .filter(({ key }) => key === this.key())
      .map(field => untracked(() => this.begin(field))),
  );
  protected readonly isMany = isMany;
  protected readonly isSet = isSet;
  protected readonly descend = descend;

  private begin(chosen: Field) {
    const field = { ...chosen, schema: { ...chosen.schema, 'x-yang-choice': undefined } };
    const node = {};
    if (this.value() !== undefined) putAt(node, field.key, this.value());
    const document = new NodeDocument({ parts: [{ key: '', name: '', schema: {}, fields: [field] }], lists: [] }, node);
    const action = async () => {
      await this.attempt.run(async () => {
        if (await addImporting(this.injector, this.operations(field, jsonOf(field, document.draft())))) this.done.emit();
      });
      return [];
    };
    return { field, document, form: formOf(document, () => true, this.injector, { action, onInvalid: () => undefined }) };
  }

  protected editsValues(field: Field): boolean {
    return isMany(field) && this.how() !== 'replace';
  }

  private operations(field: Field, value: unknown): Operation[] {
    if (value === undefined && this.editsValues(field)) throw Problem.local(`Enter the values to ${this.how()}.`);
    const operation = value === undefined ? 'delete' : isMany(field) ? this.how() : 'update';
    const marks = this.onlyExisting() && this.editsValues(field) ? { 'only-existing': true } : {};
    return this.entries().map(({ target, path }) => ({ operation, target, path: formatPath(descend(path, field.key)), value, ...marks }));
  }
}
