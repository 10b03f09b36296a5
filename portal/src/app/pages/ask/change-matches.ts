import { Component, inject, input, output, resource, signal } from '@angular/core';
import { Router } from '@angular/router';
import { Bulk, Question } from '../../api/bulk';
import { Schemas } from '../../api/schemas';
import { EditTogether } from '../../form/edit-together';
import { InsertEntry } from '../../form/insert-entry';
import { parsePath } from '../../model/path';
import { sheetFields } from '../../model/sheet';
import { ProblemNote } from '../../ui/problem-note';

/** Sets one field in all matches of a question, or inserts an entry beside each, and leads to the review. The fields are those of the first match's model. */
@Component({
  selector: 'tt-change-matches',
  imports: [EditTogether, InsertEntry, ProblemNote],
  template: `
    @if (matches.error(); as error) {
      <tt-problem [error]="error" />
    } @else if (matches.value(); as found) {
      @if (found.ordered) {
        <div class="row">
          <button type="button" class="button" [attr.aria-pressed]="!inserts()" (click)="inserts.set(false)">Edit them</button>
          <button type="button" class="button" [attr.aria-pressed]="inserts()" (click)="inserts.set(true)">Insert beside them</button>
        </div>
      }
      @if (inserts() && found.ordered; as schema) {
        <tt-insert-entry
          [entries]="found.entries"
          [schema]="schema"
          (done)="router.navigate(['/changes'])"
          (cancelled)="cancelled.emit()"
        />
      } @else if (found.fields.length) {
        <tt-edit-together
          [entries]="found.entries"
          [fields]="found.fields"
          (done)="router.navigate(['/changes'])"
          (cancelled)="cancelled.emit()"
        />
      } @else {
        <p class="soft">These matches have no field that can be changed.</p>
      }
    }
  `,
  styles: ':host { display: grid; gap: 14px; } [aria-pressed=true] { border-color: var(--accent); background: var(--accent-soft); }',
})
export class ChangeMatches {
  private readonly bulk = inject(Bulk);
  private readonly schemas = inject(Schemas);
  protected readonly router = inject(Router);
  readonly question = input.required<Question>();
  readonly cancelled = output();

  protected readonly inserts = signal(false);
  protected readonly matches = resource({
    params: () => this.question(),
    loader: async ({ params }) => {
      const entries = (await this.bulk.matches(params)).map(({ target, path }) => ({ target, path: parsePath(path) }));
      const schema = entries.length ? await this.schemas.at(entries[0].target, entries[0].path) : undefined;
      const fields = schema ? sheetFields(schema).filter(field => !field.isKey) : [];
      return { entries, fields, ordered: schema?.['x-yang-ordered-by'] === 'user' ? schema : undefined };
    },
  });
}
