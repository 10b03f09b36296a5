import { Component, inject, input, output, resource } from '@angular/core';
import { Router } from '@angular/router';
import { Bulk, Question } from '../../api/bulk';
import { Schemas } from '../../api/schemas';
import { EditTogether } from '../../form/edit-together';
import { parsePath } from '../../model/path';
import { sheetFields } from '../../model/sheet';
import { ProblemNote } from '../../ui/problem-note';

/** Sets one field in all matches of a question, and leads to the review. The fields are those of the first match's model. */
@Component({
  selector: 'tt-change-matches',
  imports: [EditTogether, ProblemNote],
  template: `
    @if (matches.error(); as error) {
      <tt-problem [error]="error" />
    } @else if (matches.value(); as found) {
      @if (found.fields.length) {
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
  styles: ':host { display: block; }',
})
export class ChangeMatches {
  private readonly bulk = inject(Bulk);
  private readonly schemas = inject(Schemas);
  protected readonly router = inject(Router);
  readonly question = input.required<Question>();
  readonly cancelled = output();

  protected readonly matches = resource({
    params: () => this.question(),
    loader: async ({ params }) => {
      const entries = (await this.bulk.matches(params)).map(({ target, path }) => ({ target, path: parsePath(path) }));
      const fields = entries.length ? sheetFields(await this.schemas.at(entries[0].target, entries[0].path)) : [];
      return { entries, fields: fields.filter(field => !field.isKey) };
    },
  });
}
