import { Location } from '@angular/common';
import { Component, computed, inject, input, linkedSignal, resource, signal } from '@angular/core';
import { Router } from '@angular/router';
import { Configurations } from '../../api/configurations';
import { Schemas } from '../../api/schemas';
import { Targets } from '../../api/targets';
import { Transactions } from '../../api/transactions';
import { Basket } from '../../api/basket';
import { Field, layout, writable } from '../../model/fields';
import { inSentence, plural } from '../../model/names';
import { parsePath, schemaPath } from '../../model/path';
import { keysOf } from '../../model/schema';
import { fieldFor, headersOf, sheetFields, tableIn } from '../../model/sheet';
import { Attempt } from '../../ui/attempt';
import { Crumbs } from '../../ui/crumbs';
import { ImportLink } from '../../ui/import-link';
import { latest } from '../../ui/latest';
import { Pill } from '../../ui/pill';
import { ProblemNote } from '../../ui/problem-note';
import { inWords, ViolationNote } from '../../ui/violation-note';
import { textOfFile } from './file';
import { identity, isWrong, judged, rowsOf } from './rows';

const ROWS_MAX = 5000;
const SHOWN_MAX = 100;
const PAUSE = 300;

/** Rows of a spreadsheet become entries of a list. Everything is checked before anything goes to the changes. */
@Component({
  selector: 'tt-paste',
  imports: [Crumbs, ImportLink, Pill, ProblemNote, ViolationNote],
  templateUrl: './paste.html',
  styleUrl: './paste.scss',
})
export class PastePage {
  private readonly targets = inject(Targets);
  private readonly schemas = inject(Schemas);
  private readonly configurations = inject(Configurations);
  private readonly transactions = inject(Transactions);
  private readonly basket = inject(Basket);
  private readonly router = inject(Router);
  readonly target = input.required<string>();
  readonly path = input('');

  protected readonly text = signal((inject(Location).getState() as { rows?: string } | null)?.rows ?? '');
  protected readonly attempt = new Attempt();
  protected readonly place = computed(() => parsePath(this.path()));
  protected readonly name = computed(() => inSentence(plural(this.place().at(-1)?.name ?? '')));

  protected readonly model = resource({
    params: () => ({ target: this.target(), place: this.place() }),
    loader: async ({ params: { target, place }, abortSignal }) => {
      const schema = await this.schemas.get(await this.targets.get(target, abortSignal), schemaPath(place));
      const keys = keysOf(schema);
      const all = writable(layout(schema, keys));
      const known = new Set(all.parts.flatMap(part => part.fields).map(field => field.key));
      const fields = sheetFields(schema).filter(field => known.has(field.key));
      const headers = headersOf(fields);
      return { schema, keys, layout: all, fields, headers, example: headers.slice(0, 4).join(', ') };
    },
  });
  private readonly table = computed(() => tableIn(this.text(), this.model.hasValue() ? this.model.value().fields : []));
  protected readonly headers = computed(() => this.table()[0] ?? []);
  protected readonly isTooLong = computed(() => this.table().length > ROWS_MAX + 1);
  /** What each column is: found by its name, or chosen. */
  protected readonly columns = linkedSignal<(Field | undefined)[]>(() => {
    const fields = this.model.hasValue() ? this.model.value().fields : [];
    return this.headers().map(header => fieldFor(header, fields));
  });
  protected readonly missingKeys = computed(() => {
    const { fields, headers } = this.model.value()!;
    return headers.filter((_, index) => fields[index].isKey && !this.columns().some(column => column?.key === fields[index].key));
  });
  private readonly isReadable = computed(() => this.model.hasValue() && this.table().length > 1 && !this.isTooLong() && !this.missingKeys().length);

  private readonly present = resource({
    params: () => (this.isReadable() ? { target: this.target(), path: this.place(), keys: this.columns().flatMap(field => field?.key ?? []), view: this.basket.view() } : undefined),
    loader: async ({ params: { target, path, keys, view }, abortSignal }) => {
      const { entries } = await this.configurations.list<Record<string, unknown>>(target, path, { fields: keys.join(','), ...view }, abortSignal);
      return new Map(entries.map(entry => [identity(this.model.value()!.keys, entry), entry]));
    },
  });
  private readonly rows = computed(() => {
    if (!this.isReadable() || !this.present.hasValue()) return undefined;
    const { keys, layout } = this.model.value()!;
    return rowsOf(this.table().slice(1), this.columns(), { target: this.target(), path: this.place(), keys, layout, entries: this.present.value() });
  });
  /** What the server says of the rows, together with the changes that are there already. */
  protected readonly verdict = resource({
    params: () => this.rows(),
    loader: async ({ params: rows, abortSignal }) => {
      if (rows.some(isWrong)) return { rows, others: [] };
      await new Promise(done => setTimeout(done, PAUSE)); // until somebody has stopped typing
      abortSignal.throwIfAborted();
      const violations = await this.transactions.check(rows.flatMap(row => row.operations), this.basket.view(), abortSignal);
      return judged(rows, this.columns(), violations, inWords);
    },
  });
  protected readonly judged = latest(this.verdict, this.text);
  protected readonly wrong = computed(() => (this.judged()?.rows ?? []).filter(isWrong));
  /** Only the rows with mistakes as long as there are some. */
  protected readonly shown = computed(() => (this.wrong().length ? this.wrong() : (this.judged()?.rows ?? [])).slice(0, SHOWN_MAX));
  protected readonly hidden = computed(() => (this.wrong().length || (this.judged()?.rows ?? []).length) - this.shown().length);
  protected readonly summary = computed(() => {
    const rows = this.judged()?.rows ?? [];
    const created = rows.filter(row => row.isNew).length;
    const changed = rows.filter(row => !row.isNew && row.operations.length).length;
    return { created, changed, same: rows.length - created - changed };
  });
  protected readonly mayAdd = computed(() => !this.attempt.isBusy() && this.verdict.hasValue() && !this.wrong().length && this.summary().created + this.summary().changed > 0);

  protected choose(column: number, key: string): void {
    const field = this.model.value()!.fields.find(candidate => candidate.key === key);
    this.columns.update(columns => columns.map((old, index) => (index === column ? field : old?.key === key ? undefined : old)));
  }

  protected async read(files: FileList | null): Promise<void> {
    if (files?.length) await this.attempt.run(async () => this.text.set(await textOfFile(files[0])));
  }

  protected async add(): Promise<void> {
    await this.attempt.run(async () => {
      await this.basket.add(this.judged()!.rows.flatMap(row => row.operations));
      await this.router.navigate(['/changes']);
    });
  }
}
