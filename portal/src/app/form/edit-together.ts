import { Component, computed, inject, Injector, input, output, signal, untracked } from '@angular/core';
import { FormRoot } from '@angular/forms/signals';
import { Operation } from '../api/change-sets';
import { Basket } from '../api/basket';
import { isMany, jsonOf } from './draft';
import { FieldRow } from './field-row';
import { isSet } from './folding';
import { formOf } from './form-of';
import { NodeDocument } from './node-document';
import { Field } from '../model/fields';
import { descend, formatPath, Path } from '../model/path';
import { headersOf } from '../model/sheet';
import { Attempt } from '../ui/attempt';
import { ProblemNote } from '../ui/problem-note';

/** Gives one field of several entries the same value, or removes it. */
@Component({
  selector: 'tt-edit-together',
  imports: [FieldRow, FormRoot, ProblemNote],
  template: `
    <div>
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
          <button class="button main" [disabled]="attempt.isBusy()">
            {{ one.field.required || isSet(one.field, one.document.draft()) ? 'Set it in' : 'Remove it from' }} {{ count() }}
          </button>
          <button type="button" class="button" (click)="cancelled.emit()">Cancel</button>
        </div>
      </form>
    }
  `,
  styles:
    ':host { display: grid; gap: 14px; max-width: 560px; padding-bottom: 6px; } label { display: block; margin-bottom: 4px; font-weight: 550; }',
})
export class EditTogether {
  private readonly basket = inject(Basket);
  private readonly injector = inject(Injector);
  readonly entries = input.required<{ target: string; path: Path }[]>();
  readonly fields = input.required<Field[]>();
  readonly done = output();
  readonly cancelled = output();

  protected readonly attempt = new Attempt();
  protected readonly key = signal('');
  protected readonly headers = computed(() => headersOf(this.fields()));
  protected readonly count = computed(() => (this.entries().length === 1 ? '1 entry' : `${this.entries().length} entries`));
  /** One or none. A list, so that another field gets new controls. */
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
    const document = new NodeDocument({ parts: [{ key: '', name: '', schema: {}, fields: [field] }], lists: [] }, {});
    const action = async () => {
      if (await this.attempt.run(() => this.basket.add(this.operations(field, jsonOf(field, document.draft()))))) this.done.emit();
      return [];
    };
    return { field, document, form: formOf(document, () => true, this.injector, { action, onInvalid: () => undefined }) };
  }

  private operations(field: Field, value: unknown): Operation[] {
    const operation = value === undefined ? 'delete' : isMany(field) ? 'replace' : 'update';
    return this.entries().map(({ target, path }) => ({ operation, target, path: formatPath(descend(path, field.key)), value }));
  }
}
