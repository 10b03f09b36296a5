import { Component, computed, inject, input, linkedSignal, resource } from '@angular/core';
import { toObservable, toSignal } from '@angular/core/rxjs-interop';
import { debounceTime } from 'rxjs';
import { Bulk, Question, Rows } from '../../api/bulk';
import { search as queryText } from '../../api/http';
import { Schemas } from '../../api/schemas';
import { url } from '../../api/url';
import { EntryGrid } from '../../form/entry-grid';
import { entryFrom, gridColumns, GridRow } from '../../model/grid';
import { someNames } from '../../model/names';
import { formatPath, parsePath, Path } from '../../model/path';
import { BulkActions } from '../../ui/bulk-actions';
import { latest } from '../../ui/latest';
import { MessagePipe } from '../../ui/message-pipe';
import { neighboursOf } from '../../ui/neighbours';
import { ProblemNote } from '../../ui/problem-note';

const PAGE = 100;
const TYPING_PAUSE = 250;

/** The answer to a question over many targets, as a grid with pages. Its columns are those of the first match's model. */
@Component({
  selector: 'tt-matches',
  imports: [BulkActions, EntryGrid, MessagePipe, ProblemNote],
  templateUrl: './matches.html',
  styles: '.card, .row, tt-problem, .wrong { margin-top: 16px; } p { overflow-wrap: anywhere; }',
})
export class Matches {
  private readonly bulk = inject(Bulk);
  private readonly schemas = inject(Schemas);
  readonly question = input.required<Question>();
  /** False while the form has another question, which an action would ignore. */
  readonly isCurrent = input.required<boolean>();

  protected readonly someNames = someNames;
  protected readonly list = resource({
    params: () => this.question(),
    loader: async ({ params, abortSignal }) => {
      const { rows, columns, unchecked } = await this.bulk.page({ ...params, limit: 1, count: false }, abortSignal);
      if (!rows.length) return { unchecked };
      const path = parsePath(rows[0].path);
      const schema = await this.schemas.at(rows[0].target, path);
      const grid = params.fields ? gridColumns(path, schema, columns) : gridColumns(path, schema, [], columns);
      // Other models may lack a leaf that nobody has asked for.
      const fields = grid.leaves.map(({ key }) => (columns.includes(key) ? key : `${key}?`)).join(',');
      return { found: { question: { ...params, fields: fields || undefined }, target: rows[0].target, name: path.at(-1)?.name ?? 'target', schema, grid } };
    },
  });
  protected readonly found = computed(() => (this.list.hasValue() ? this.list.value().found : undefined));
  protected readonly typed = linkedSignal({ source: this.question, computation: () => '' });
  private readonly search = toSignal(toObservable(this.typed).pipe(debounceTime(TYPING_PAUSE)), { initialValue: '' });
  private readonly asked = computed(() => {
    const found = this.found();
    return found && { ...found.question, search: this.search().trim() || undefined };
  });
  /** The cursors that led to the page. */
  protected readonly way = linkedSignal({ source: this.asked, computation: (): string[] => [] });
  /** A page does not wait for the count, which asks every target. */
  protected readonly page = resource({
    params: () => this.asked() && { asked: this.asked()!, cursor: this.way().at(-1) },
    loader: async ({ params: { asked, cursor }, abortSignal }) => ({
      asked,
      ...(await this.bulk.page({ ...asked, cursor, limit: PAGE, count: false }, abortSignal)),
    }),
  });
  protected readonly shown = latest(this.page, this.found);
  /** The question that the rows on the screen answer. */
  private readonly answered = computed(() => this.shown()?.asked);
  protected readonly totals = resource({
    params: () => this.answered(),
    loader: ({ params, abortSignal }) => this.bulk.page({ ...params, limit: 1 }, abortSignal),
  });
  protected readonly counted = computed(() => (this.totals.hasValue() ? this.totals.value() : undefined));
  protected readonly unchecked = computed(() => (this.counted() ?? this.shown() ?? (this.list.hasValue() ? this.list.value() : {})).unchecked ?? []);
  protected readonly rows = computed(() => this.rowsOf(this.shown()?.rows ?? []));
  protected readonly key = computed(() => JSON.stringify(this.answered()));
  protected readonly all = computed(() => {
    const question = this.answered();
    return async (path?: Path) => this.rowsOf(question ? await this.bulk.matches({ ...question, path: path ? formatPath(path) : question.path }) : []);
  });
  protected readonly targets = computed(() => {
    const all = this.all();
    return async () => [...new Set((await all()).map(({ target }) => target))];
  });
  protected readonly neighbours = neighboursOf(computed(() => (this.found()?.grid.isOfPorts ? this.rows() : [])));

  private rowsOf(rows: Rows['rows']): GridRow[] {
    const leaves = this.found()?.grid.leaves ?? [];
    return rows.map(({ target, path, values }) => ({ target, path: parsePath(path), entry: entryFrom(values, leaves) }));
  }

  protected file(format: 'csv' | 'xlsx'): string {
    return url('/api/v1/rows') + queryText({ ...this.answered(), format });
  }

  protected back(): void {
    this.way.update(way => way.slice(0, -1));
  }

  protected next(cursor: string): void {
    this.way.update(way => [...way, cursor]);
  }
}
