import { Location } from '@angular/common';
import { Component, computed, inject, input, resource } from '@angular/core';
import { toSignal } from '@angular/core/rxjs-interop';
import { ActivatedRoute, Router, RouterLink } from '@angular/router';
import { Configurations } from '../../api/configurations';
import { Events, isAbout } from '../../api/events';
import { writeAccess } from '../../api/rights';
import { Basket } from '../../basket/basket';
import { columns, Columns } from '../../model/columns';
import { Field, valueAt } from '../../model/fields';
import { understand } from '../../model/filter';
import { brief, entryTitle, inSentence, pluralOf, titleOf } from '../../model/names';
import { descend, entryOf, formatPath, Path } from '../../model/path';
import { isState, Schema } from '../../model/schema';
import { csvOf, sheetFields, tableOf } from '../../model/sheet';
import { Attempt } from '../../ui/attempt';
import { Crumbs } from '../../ui/crumbs';
import { Empty } from '../../ui/empty';
import { FilterBox } from '../../ui/filter-box';
import { Icon } from '../../ui/icon';
import { latest } from '../../ui/latest';
import { Pill } from '../../ui/pill';
import { PlaceLink } from '../../ui/place-link';
import { ProblemNote } from '../../ui/problem-note';
import { renewal } from '../../ui/renewal';
import { saveFile } from '../../ui/save-file';
import { Value } from '../../ui/value';
import { PastNote, viewOfPage } from '../../ui/view';
import { OwnerMark } from '../../ui/owner';

const PAGE = 50;
const NUMBER = new Intl.NumberFormat('en');

type Entry = Record<string, unknown>;

/**
 * The entries of a list, a page at a time; the server sorts, filters and counts them. The URL says which: `filter`, `sort`, and for later
 * pages `after` (the server's cursor) and `from` (the number of the first entry).
 */
@Component({
  selector: 'tt-list-page',
  imports: [Crumbs, Empty, FilterBox, Icon, OwnerMark, PastNote, Pill, PlaceLink, ProblemNote, RouterLink, Value],
  templateUrl: './list-page.html',
  styleUrl: './list-page.scss',
  host: { '(document:paste)': 'paste($event)' },
})
export class ListPage {
  private readonly api = inject(Configurations);
  private readonly basket = inject(Basket);
  private readonly router = inject(Router);
  private readonly route = inject(ActivatedRoute);
  private readonly location = inject(Location);
  private readonly view = viewOfPage();
  readonly target = input.required<string>();
  readonly path = input.required<Path>();
  readonly schema = input.required<Schema>();

  protected readonly name = computed(() => this.path().at(-1)!.name);
  protected readonly heading = computed(() => pluralOf(this.name(), this.schema()));
  protected readonly one = computed(() => inSentence(titleOf(this.name(), this.schema())));
  protected readonly about = computed(() => brief(this.schema().description ?? this.schema().items?.description));
  protected readonly columns = computed<Columns>(() => columns(this.schema()));
  private readonly write = writeAccess(this.target, this.path);
  protected readonly mayAdd = computed(() => this.write() === 'all' && !isState(this.schema()) && !this.view.revision());
  /** Only while the entries are shown in their own order. */
  protected readonly mayMove = computed(() => this.mayAdd() && this.schema()['x-yang-ordered-by'] === 'user' && !this.sort() && !this.text());
  protected readonly addQuery = computed(() => ({ path: formatPath(this.path()) }));

  private readonly url = toSignal(this.route.queryParamMap, { requireSync: true });
  protected readonly sort = computed(() => this.url().get('sort') ?? '');
  protected readonly text = computed(() => this.url().get('filter') ?? '');
  protected readonly after = computed(() => this.url().get('after') ?? undefined);
  protected readonly first = computed(() => Number(this.url().get('from')) || 1);
  /** What is asked for, whichever page of it. */
  private readonly wanted = computed(() => ({
    sort: this.sort() || undefined,
    filter: understand(this.text(), this.schema()).filter,
    ...this.view.query(),
  }));

  protected readonly page = resource({
    params: () => ({ target: this.target(), path: this.path(), query: { ...this.wanted(), limit: PAGE, cursor: this.after(), fields: this.shownFields() } }),
    loader: ({ params: { target, path, query }, abortSignal }) => this.api.list<Entry>(target, path, query, abortSignal),
  });
  protected readonly shown = latest(this.page, this.path);
  /** Without those that have no value on this page. */
  protected readonly fields = computed(() => {
    const entries = this.shown()?.entries ?? [];
    return this.columns().fields.filter(field => entries.some(entry => valueAt(entry, field.key) !== undefined));
  });
  protected readonly descend = descend;
  protected readonly isState = isState;
  protected readonly attempt = new Attempt();

  constructor() {
    inject(Events).on(event => isAbout(this.target())(event), renewal(this.page));
  }

  private shownFields(): string {
    const { keys, title, fields } = this.columns();
    return [...keys, ...(title ? [title] : []), ...fields.map(field => field.key)].join(',');
  }

  protected place(entry: Entry): Path {
    return entryOf(this.path(), this.columns().keys, entry);
  }

  private keys(entry: Entry): Record<string, string> {
    return this.place(entry).at(-1)!.keys;
  }

  protected title(entry: Entry): string {
    return entryTitle(entry, this.keys(entry));
  }

  protected identifier(entry: Entry): string {
    const text = Object.values(this.keys(entry)).join(', ');
    return text === this.title(entry) ? '' : text;
  }

  protected value(entry: Entry, field: Field): unknown {
    return valueAt(entry, field.key);
  }

  protected isChanged(entry: Entry): boolean {
    return this.basket.touches(this.target(), this.place(entry));
  }

  protected label(field: Field): string {
    return titleOf(field.name, field.schema);
  }

  protected number(value: number): string {
    return NUMBER.format(value);
  }

  /** Up, down, and as the list has it. */
  protected toggleSort(key: string): void {
    const sort = this.sort() === key ? `-${key}` : this.sort() === `-${key}` ? null : key;
    this.go({ sort, after: null, from: null });
  }

  protected order(key: string): 'ascending' | 'descending' | null {
    return this.sort() === key ? 'ascending' : this.sort() === `-${key}` ? 'descending' : null;
  }

  protected filter(text: string): void {
    this.go({ filter: text || null, after: null, from: null }, { replaceUrl: true });
  }

  protected next(cursor: string): void {
    this.go({ after: cursor, from: this.first() + PAGE }, { state: { isNext: true } });
  }

  /** Who came here with a link has no page to go back to, and begins at the first. */
  protected back(): void {
    const state = this.location.getState() as { isNext?: boolean } | null;
    if (state?.isNext) this.location.back();
    else this.go({ after: null, from: null });
  }

  private go(queryParams: Record<string, string | number | null>, how: { replaceUrl?: boolean; state?: object } = {}): void {
    void this.router.navigate([], { relativeTo: this.route, queryParams, queryParamsHandling: 'merge', ...how });
  }

  /** Rows of a spreadsheet can be pasted right here. */
  protected paste(event: ClipboardEvent): void {
    const rows = event.clipboardData?.getData('text/plain') ?? '';
    const isTyping = (event.target as HTMLElement).matches('input, textarea');
    if (isTyping || !this.mayAdd() || !/[\t\n]/.test(rows.trim())) return;
    void this.router.navigate(['/targets', this.target(), 'paste'], { queryParams: this.addQuery(), state: { rows } });
  }

  /** Everything that matches, on all pages, with all values that a sheet can hold. */
  protected async export(format: 'csv' | 'xlsx'): Promise<void> {
    await this.attempt.run(async () => {
      const fields = sheetFields(this.schema());
      const { entries } = await this.api.list<Entry>(this.target(), this.path(), { ...this.wanted(), fields: fields.map(field => field.key).join(',') });
      const [name, table] = [`${this.target()}-${this.name()}.${format}`, tableOf(fields, entries)];
      if (format === 'csv') return saveFile(name, 'text/csv', csvOf(table));
      const { XLSX_TYPE, xlsxOf } = await import('../../model/xlsx');
      saveFile(name, XLSX_TYPE, xlsxOf(table));
    });
  }

  /** Swaps an entry with its neighbour. Only a whole list can be given another order. */
  protected async move(entry: Entry, by: number): Promise<void> {
    await this.attempt.run(async () => {
      const [target, path] = [this.target(), this.path()];
      const all = (await this.api.getShown(target, path, { defaults: false, content: 'config', ...this.basket.view() })) as Entry[];
      const at = all.findIndex(one => formatPath(this.place(one)) === formatPath(this.place(entry)));
      if (at < 0 || !all[at + by]) return;
      [all[at], all[at + by]] = [all[at + by], all[at]];
      await this.basket.add([{ operation: 'replace', target, path: formatPath(path), value: all }]);
    });
  }
}
