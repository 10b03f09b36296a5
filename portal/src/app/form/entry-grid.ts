import { NgTemplateOutlet } from '@angular/common';
import {
  afterRenderEffect,
  Component,
  computed,
  contentChild,
  ElementRef,
  inject,
  input,
  linkedSignal,
  model,
  signal,
  TemplateRef,
} from '@angular/core';
import { Router } from '@angular/router';
import { Field, valueAt } from '../model/fields';
import { GridColumns, GridRow, hasSequenceNumbers, nameOfRow, numberBefore } from '../model/grid';
import { inSentence, pluralOf, someNames, titleOf } from '../model/names';
import { Targets } from '../api/targets';
import { naturalOrder } from '../model/natural-order';
import { formatPath, Path } from '../model/path';
import { portCell } from '../model/ports';
import { isState, Schema } from '../model/schema';
import { sheetFields } from '../model/sheet';
import { isTicked, tickCount, Ticks, toggled } from '../model/ticks';
import { editAccess } from '../ui/access';
import { Attempt } from '../ui/attempt';
import { Icon } from '../ui/icon';
import { Pill } from '../ui/pill';
import { PlaceLink } from '../ui/place-link';
import { ProblemNote } from '../ui/problem-note';
import { EditTogether } from './edit-together';
import { InsertEntry } from './insert-entry';

const NO_TICKS: Ticks = { isAll: false, exceptions: [] };

/** An open form. It stands below the row that has opened it, or else above the table. */
interface Editor {
  entries: GridRow[];
  /** The targets whose rows are left out. */
  observed: string[];
  row?: string;
  inserts?: boolean;
  field?: string;
  value?: unknown;
}

/** The entries of a list as a table in which people tick rows or edit a cell. Each edit leads to the review. */
@Component({
  selector: 'tt-entry-grid',
  imports: [EditTogether, Icon, InsertEntry, NgTemplateOutlet, Pill, PlaceLink, ProblemNote],
  templateUrl: './entry-grid.html',
  styleUrl: './entry-grid.scss',
})
export class EntryGrid {
  protected readonly router = inject(Router);
  private readonly targets = inject(Targets);
  readonly schema = input.required<Schema>();
  /** The name of the list's node. */
  readonly name = input.required<string>();
  readonly columns = input.required<GridColumns>();
  readonly rows = input.required<GridRow[]>();
  /** Finds the rows of all pages, or only those with one path. */
  readonly all = input.required<(path?: Path) => Promise<GridRow[]>>();
  /** The number of the rows of all pages, once that is known. */
  readonly total = input<number>();
  /** Stands for what the rows are the answer to. Another one ends the ticks and the open form. */
  readonly question = input.required<string>();
  readonly search = model.required<string>();
  /** One of the targets. A change needs the right on all of them, so none is offered without the right on this one. */
  readonly sample = input.required<string>();
  readonly isReadOnly = input(false);
  readonly hasTargets = input(false);
  /** The device and port at the other end of each cable, by `idOf` of the row. */
  readonly neighbours = input<Map<string, string>>();
  /** What stands below a value. It gets the row and the column's fields. */
  protected readonly note = contentChild(TemplateRef);

  protected readonly attempt = new Attempt();
  private readonly access = editAccess(this.sample, signal([]));
  protected readonly mayEdit = computed(() => !this.isReadOnly() && this.access() !== 'none' && !isState(this.schema()));
  /** The rows that were ticked one by one, on any page. */
  private readonly touched = new Map<string, GridRow>();
  protected readonly ticks = linkedSignal({ source: this.question, computation: () => NO_TICKS });
  protected readonly editor = linkedSignal<string, Editor | undefined>({ source: this.question, computation: () => undefined });
  protected readonly count = computed(() => tickCount(this.ticks(), this.total() ?? Infinity));
  protected readonly fields = computed(() => sheetFields(this.schema()).filter(field => !field.isKey));
  protected readonly isOrdered = computed(() => this.schema()['x-yang-ordered-by'] === 'user' || hasSequenceNumbers(this.schema()));
  protected readonly noun = computed(() => ({
    one: inSentence(titleOf(this.name(), this.schema())),
    many: inSentence(pluralOf(this.name(), this.schema())),
  }));
  /** A column without any value is left out, unless somebody has asked for it. */
  protected readonly shown = computed(() =>
    this.columns()
      .values.filter(column => this.columns().areChosen || this.rows().some(({ entry }) => portCell(entry, column)))
      .map(column => {
        // One form cannot stand for several leaves, such as the source in IPv4 and in IPv6.
        const settable = this.fields().filter(({ key }) => column.some(field => field.key === key && !isState(field.schema)));
        const editable = settable.length === 1 ? settable[0] : undefined;
        return { fields: column, title: titleOf(column[0].name, column[0].schema), editable };
      }),
  );
  protected readonly lines = computed(() =>
    this.rows().map(row => ({
      row,
      id: idOf(row),
      name: nameOfRow(row),
      title: this.hasTargets() ? `${nameOfRow(row)} of ${row.target}` : nameOfRow(row),
      health: this.columns().health?.(row.entry),
      cells: this.shown().map(column => ({ ...column, text: portCell(row.entry, column.fields) })),
    })),
  );
  protected readonly hasNeighbours = computed(() => this.lines().some(({ id }) => this.neighbours()?.has(id)));
  protected readonly isTicked = isTicked;
  protected readonly someNames = someNames;

  constructor() {
    const host = inject<ElementRef<HTMLElement>>(ElementRef).nativeElement;
    afterRenderEffect(
      () => this.editor()?.field && host.querySelector<HTMLElement>('.editor tt-field-row :is(input, select, textarea)')?.focus(),
    );
  }

  protected tickAll(isAll: boolean): void {
    this.tick({ isAll, exceptions: [] });
  }

  protected toggle(row: GridRow): void {
    this.touched.set(idOf(row), row);
    this.tick(toggled(this.ticks(), idOf(row)));
  }

  /** An open form would still be about the earlier rows. */
  private tick(ticks: Ticks): void {
    this.ticks.set(ticks);
    this.editor.set(undefined);
  }

  protected editCell(row: GridRow, field: Field): Promise<boolean> {
    const value = field.schema['x-yang-kind'] === 'leaf' ? valueAt(row.entry, field.key) : undefined;
    return this.open({ row: idOf(row), field: field.key, value }, () => Promise.resolve([row]));
  }

  protected editTicked(how: Pick<Editor, 'field' | 'inserts'>): Promise<boolean> {
    const ticks = this.ticks();
    return this.open(how, async () =>
      (ticks.isAll ? await this.all()() : [...this.touched.values()]).filter(row => isTicked(ticks, idOf(row))),
    );
  }

  /** Inserts beside this entry at each target that has it. */
  protected insertAt(row: GridRow): Promise<boolean> {
    return this.open(
      { row: idOf(row), inserts: true, value: hasSequenceNumbers(this.schema()) ? numberBefore(row, this.rows()) : undefined },
      () => this.all()(row.path),
    );
  }

  private open(how: Omit<Editor, 'entries' | 'observed'>, find: () => Promise<GridRow[]>): Promise<boolean> {
    const [question, ticks] = [this.question(), this.ticks()];
    return this.attempt.run(async () => {
      const found = await find();
      const observed = this.hasTargets() ? await this.targets.observedAmong(found.map(({ target }) => target)) : [];
      const entries = found.filter(({ target }) => !observed.includes(target)).sort((a, b) => naturalOrder(a.target, b.target));
      if (question === this.question() && ticks === this.ticks()) this.editor.set(found.length ? { ...how, entries, observed } : undefined);
    });
  }
}

export function idOf({ target, path }: Pick<GridRow, 'target' | 'path'>): string {
  return `${target} ${formatPath(path)}`;
}
