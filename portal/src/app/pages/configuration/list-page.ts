import { Location } from '@angular/common';
import { Component, computed,  inject, Injector, input, linkedSignal, resource } from '@angular/core';
import { MatMenuModule } from '@angular/material/menu';
import { toSignal } from '@angular/core/rxjs-interop';
import { ActivatedRoute, Router, RouterLink } from '@angular/router';
import { Configurations } from '../../api/configurations';
import { Events, isAbout } from '../../api/events';
import { Basket } from '../../api/basket';
import { columns, Columns, possibleColumns } from '../../model/columns';
import { Field, valueAt } from '../../model/fields';
import { understand } from '../../model/filter';
import { brief, entryTitle, inSentence, pluralOf, titleOf } from '../../model/names';
import { contains, descend, entryOf, formatPath, parsePath, Path, schemaPath } from '../../model/path';
import { isState, Schema } from '../../model/schema';
import { MASK } from '../../model/values';
import { csvOf, headersOf, sheetFields, tableOf } from '../../model/sheet';
import { editAccess, Observed } from '../../ui/access';
import { remarksAbout } from '../../ui/accounting';
import { Attempt } from '../../ui/attempt';
import { addImporting } from '../../ui/import-offer';
import { Cards } from '../../ui/cards';
import { CopyButton } from '../../ui/copy-button';
import { Crumbs } from '../../ui/crumbs';
import { Empty } from '../../ui/empty';
import { FilterBox } from '../../ui/filter-box';
import { Icon } from '../../ui/icon';
import { ImportLink } from '../../ui/import-link';
import { latest } from '../../ui/latest';
import { ManageButton } from '../../ui/manage-button';
import { Pill } from '../../ui/pill';
import { PlaceLink } from '../../ui/place-link';
import { ProblemNote } from '../../ui/problem-note';
import { renewal } from '../../ui/renewal';
import { saveFile } from '../../ui/save-file';
import { Value } from '../../ui/value';
import { defaultsAt, PastNote, viewOfPage } from '../../ui/view';
import { OwnerMark } from '../../ui/owner';
import { ColumnChooser } from './column-chooser';
import { DeviceValue } from './device-value';
import { SelectionBar } from './selection-bar';
import { OnDeviceCard } from './on-device-card';

const PAGE = 50;
const SELECTED_MAX = 1000;
const NUMBER = new Intl.NumberFormat('en');

type Entry = Record<string, unknown>;

/**
 * The entries of a list, a page at a time; the server sorts, filters and counts them. The URL says which: `filter`, `sort`, `columns`, and for
 * later pages `after` (the server's cursor) and `from` (the number of the first entry).
 */
@Component({
  selector: 'tt-list-page',
  imports: [
    OnDeviceCard,
    Cards,
    ColumnChooser,
    CopyButton,
    Crumbs,
    DeviceValue,
    Empty,
    FilterBox,
    Icon,
    ImportLink,
    ManageButton,
    MatMenuModule,
    OwnerMark,
    PastNote,
    Pill,
    PlaceLink,
    ProblemNote,
    RouterLink,
    SelectionBar,
    Value,
  ],
  templateUrl: './list-page.html',
  styleUrl: './list-page.scss',
  host: { '(document:paste)': 'paste($event)' },
})
export class ListPage {
  private readonly api = inject(Configurations);
  private readonly basket = inject(Basket);
  private readonly injector = inject(Injector);
  private readonly router = inject(Router);
  private readonly route = inject(ActivatedRoute);
  private readonly location = inject(Location);
  protected readonly view = viewOfPage();
  protected readonly observed = inject(Observed);
  readonly target = input.required<string>();
  readonly path = input.required<Path>();
  readonly schema = input.required<Schema>();
  readonly isDevice = input(false);

  protected readonly name = computed(() => this.path().at(-1)!.name);
  protected readonly heading = computed(() => pluralOf(this.name(), this.schema()));
  protected readonly one = computed(() => inSentence(titleOf(this.name(), this.schema())));
  protected readonly about = computed(() => brief(this.schema().description ?? this.schema().items?.description));
  protected readonly columns = computed<Columns>(() => columns(this.schema()));
  private readonly write = editAccess(this.target, this.path);
  protected readonly mayAdd = computed(() => this.write() === 'all' && !isState(this.schema()) && !this.view.revision());
  /** Only while the entries are shown in their own order. */
  protected readonly mayMove = computed(
    () => this.mayAdd() && this.schema()['x-yang-ordered-by'] === 'user' && !this.sort() && !this.text(),
  );
  protected readonly addQuery = computed(() => ({ path: formatPath(this.path()) }));

  private readonly url = toSignal(this.route.queryParamMap, { requireSync: true });
  protected readonly sort = computed(() => this.url().get('sort') ?? '');
  protected readonly text = computed(() => this.url().get('filter') ?? '');
  protected readonly after = computed(() => this.url().get('after') ?? undefined);
  protected readonly first = computed(() => Number(this.url().get('from')) || 1);
  protected readonly possible = computed(() => possibleColumns(this.schema()));
  /** Where this browser keeps the columns that were chosen last. */
  private readonly memory = computed(() => `trimtab-columns ${this.target()} ${schemaPath(this.path())}`);
  private readonly remembered = linkedSignal(() => localStorage.getItem(this.memory()));
  private readonly chosenText = computed(() => this.url().get('columns') ?? this.remembered());
  /** Nothing for the usual ones. */
  private readonly chosen = computed(() =>
    this.chosenText()
      ?.split(',')
      .flatMap(key => this.possible().find(field => field.key === key) ?? []),
  );
  /** Shows the same to anybody, whatever columns they have chosen. */
  protected readonly link = computed(() => {
    const queryParams = {
      ...Object.fromEntries(this.url().keys.map(key => [key, this.url().get(key)])),
      columns: this.shownKeys().join(','),
    };
    return (
      location.origin + this.location.prepareExternalUrl(this.router.createUrlTree(['/targets', this.target()], { queryParams }).toString())
    );
  });
  /** What is asked for, whichever page of it. */
  private readonly wanted = computed(() => ({
    sort: this.sort() || undefined,
    filter: understand(this.text(), this.schema(), this.chosen()).filter,
    ...this.view.query(),
    ...defaultsAt(this.isDevice()),
  }));

  protected readonly page = resource({
    params: () => ({
      target: this.target(),
      path: this.path(),
      query: { ...this.wanted(), limit: PAGE, cursor: this.after(), fields: this.shownFields() },
    }),
    loader: ({ params: { target, path, query }, abortSignal }) => this.api.list<Entry>(target, path, query, abortSignal),
  });
  protected readonly shown = latest(this.page, this.path);
  /** Of the usual ones, only those that have a value on this page. */
  protected readonly fields = computed(() => {
    const entries = this.shown()?.entries ?? [];
    return this.chosen() ?? this.columns().fields.filter(field => entries.some(entry => valueAt(entry, field.key) !== undefined));
  });
  protected readonly shownKeys = computed(() => this.fields().map(field => field.key));
  protected readonly headers = computed(() => headersOf(this.fields()));
  /** By their paths as text. It lasts over pages, and ends with another filter: nobody changes rows that they can no longer see. */
  private readonly selection = linkedSignal<unknown, ReadonlyMap<string, Path>>({
    source: () => [this.target(), this.path(), this.text()],
    computation: () => new Map(),
  });
  protected readonly selected = computed(() => [...this.selection().values()]);
  private readonly remarks = remarksAbout(this.target, this.path);
  private readonly refused = computed(() =>
    this.view.revision() ? [] : (this.remarks() ?? []).flatMap(({ status, path }) => (status === 'refused' ? [parsePath(path)] : [])),
  );
  protected readonly selectable = computed(() => Math.min(this.shown()?.count ?? 0, SELECTED_MAX));
  protected readonly isPageSelected = computed(() => !!this.shown()?.entries.every(entry => this.isSelected(entry)));
  protected readonly descend = descend;
  protected readonly isState = isState;
  protected readonly attempt = new Attempt();

  constructor() {
    inject(Events).on(event => isAbout(this.target())(event), renewal(this.page));
  }

  private shownFields(): string {
    const { keys, title, fields } = this.columns();
    const read = [...fields, ...(this.chosen() ?? [])].map(field => field.key); // the cards of a row need the usual ones
    return [...new Set([...keys, ...(title ? [title] : []), ...read])].join(',');
  }

  protected chooseColumns(keys?: string[]): void {
    const text = keys?.join(',') ?? null;
    if (text === null) localStorage.removeItem(this.memory());
    else localStorage.setItem(this.memory(), text);
    this.remembered.set(text);
    this.go({ columns: text }, { replaceUrl: true });
  }

  protected isSelected(entry: Entry): boolean {
    return this.selection().has(formatPath(this.place(entry)));
  }

  protected select(entries: Entry[], isSelected: boolean): void {
    const selection = new Map(this.selection());
    for (const place of entries.map(entry => this.place(entry))) {
      if (isSelected) selection.set(formatPath(place), place);
      else selection.delete(formatPath(place));
    }
    this.selection.set(selection);
  }

  /** Everything that matches, on all pages. */
  protected async selectAll(): Promise<void> {
    await this.attempt.run(async () => {
      const query = { ...this.wanted(), limit: SELECTED_MAX, fields: this.columns().keys.join(',') };
      this.select((await this.api.list<Entry>(this.target(), this.path(), query)).entries, true);
    });
  }

  protected selectNone(): void {
    this.selection.set(new Map());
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

  /** A table shows no secret, not even to those who may read it. */
  protected value(entry: Entry, field: Field): unknown {
    const value = valueAt(entry, field.key);
    return value !== undefined && field.schema['x-yang-secret'] ? MASK : value;
  }

  protected isRefused(entry: Entry): boolean {
    return this.refused().some(path => contains(this.place(entry), path));
  }

  protected isChanged(entry: Entry): boolean {
    return this.basket.touches(this.target(), this.place(entry));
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
      const { entries } = await this.api.list<Entry>(this.target(), this.path(), {
        ...this.wanted(),
        fields: fields.map(field => field.key).join(','),
      });
      const [name, table] = [`${this.target()}-${this.name()}.${format}`, tableOf(fields, entries)];
      if (format === 'csv') return saveFile(name, 'text/csv', csvOf(table));
      const { XLSX_TYPE, xlsxOf } = await import('../../model/xlsx');
      saveFile(name, XLSX_TYPE, xlsxOf(table));
    });
  }

  /** Moves an entry past its neighbour, which may be on another page. */
  protected async move(entry: Entry, by: number): Promise<void> {
    await this.attempt.run(async () => {
      const [target, path] = [this.target(), this.path()];
      const all = (await this.api.getShown(target, path, { defaults: false, content: 'config', ...this.basket.view() })) as Entry[];
      const at = all.findIndex(one => formatPath(this.place(one)) === formatPath(this.place(entry)));
      if (at < 0 || !all[at + by]) return;
      const [moved, point] = [entry, all[at + by]].map(one => formatPath(this.place(one)));
      await addImporting(this.injector, [{ operation: 'move', target, path: moved, insert: by < 0 ? 'before' : 'after', point }]);
    });
  }
}
