import { Component, computed, inject, input, linkedSignal, output, resource, signal } from '@angular/core';
import { Edit } from '../api/change-sets';
import { Schemas } from '../api/schemas';
import { SYSTEM, Targets } from '../api/targets';
import { isOfInstances, withDefaults } from '../model/defaults';
import { naturalOrder } from '../model/natural-order';
import { named } from '../model/objects';
import { isEntry, objectAround, parsePath, schemaPath } from '../model/path';
import { EDIT_KINDS, groupsOf, kindOf, Row, RowGroup, textOf } from '../model/review';
import { Schema } from '../model/schema';
import { Icon } from './icon';
import { PlaceLink } from './place-link';
import { Side } from './side';

/** More are shown without units: each kind of object is a request. */
const SCHEMAS_MAX = 50;
/** A longer difference has a filter, and its rows are in groups. */
const PLAIN_MAX = 10;
/** A longer group begins folded. */
const UNFOLDED_MAX = 25;

/** What changes, value by value: where, before, after. */
@Component({
  selector: 'tt-edits-table',
  imports: [Icon, PlaceLink, Side],
  templateUrl: './edits-table.html',
  styleUrl: './edits-table.scss',
})
export class EditsTable {
  private readonly targets = inject(Targets);
  private readonly schemas = inject(Schemas);
  /** Not required, because a page may read `isDrawn` before it is bound. */
  readonly edits = input<Edit[]>([]);
  readonly canUndo = input(true);
  /** What the two sides are called. */
  readonly before = input('Before');
  readonly after = input('After');
  /** What the second side says where it has no value. */
  readonly absent = input('deleted');
  readonly undo = output<Edit>();

  /** An ordered list in which few entries differ has a row for each of those. */
  protected readonly shown = computed<Edit[]>(() =>
    this.edits().flatMap(whole => whole.entries?.map(entry => ({ ...entry, target: whole.target, service: whole.service, whole })) ?? [whole]).sort((a, b) => naturalOrder(a.target, b.target)),
  );
  /** A page that polls passes equal edits again. The table then stays on the screen. */
  private readonly distinct = computed(() => this.shown(), { equal: (one, other) => JSON.stringify(one) === JSON.stringify(other) });
  protected readonly known = resource({ params: this.distinct, loader: ({ params }) => this.read(params) });
  /** The kinds of the objects that are, or are in, instances of services. */
  private readonly ordered = resource({ params: this.distinct, loader: ({ params }) => this.findOrdered(params) });
  /** Whether the difference is on the screen. A button that accepts it waits for this. */
  readonly isDrawn = computed(() => !this.known.isLoading() && !this.ordered.isLoading());
  /** The same in words. */
  readonly rows = computed<Row[]>(() => {
    const known = this.known.hasValue() ? this.known.value() : undefined;
    return this.shown().map(edit => ({
      edit,
      objectSchema: known?.get(kind(edit)),
      ...named(edit.target, parsePath(edit.path), known?.get(kind(edit))),
    }));
  });

  protected readonly isLong = computed(() => this.shown().length > PLAIN_MAX);
  protected readonly text = signal('');
  protected readonly kind = signal('');
  protected readonly kinds = EDIT_KINDS;
  private readonly texts = computed(() => this.rows().map(textOf));
  protected readonly isFiltered = computed(() => this.isLong() && !!(this.text().trim() || this.kind()));
  protected readonly matching = computed(() => {
    if (!this.isFiltered()) return this.rows();
    const words = this.text().toLowerCase().split(/\s+/);
    return this.rows().filter(
      (row, index) => (!this.kind() || kindOf(row) === this.kind()) && words.every(word => this.texts()[index].includes(word)),
    );
  });
  protected readonly groups = computed<RowGroup[]>(() =>
    this.isLong() ? groupsOf(this.matching()) : [{ name: '', summary: '', rows: this.rows() }],
  );
  /** What somebody has chosen, by the name of the group. A new filter forgets it, so that its matches are seen. */
  private readonly opened = linkedSignal<string, ReadonlyMap<string, boolean>>({
    source: () => this.text() + this.kind(),
    computation: () => new Map(),
  });
  protected readonly isAnyOpen = computed(() => this.groups().some(group => this.isOpen(group)));

  protected isOpen({ name, rows }: RowGroup): boolean {
    return this.opened().get(name) ?? rows.length <= UNFOLDED_MAX;
  }

  protected unfold(groups: RowGroup[], isOpen: boolean): void {
    this.opened.update(opened => new Map([...opened, ...groups.map(({ name }) => [name, isOpen] as const)]));
  }

  /** Somebody who orders has to see the defaults too, such as the action of a rule. */
  protected afterOf({ edit, schema }: Row): unknown {
    return schema && this.ordered.hasValue() && this.ordered.value().has(kind(edit)) ? withDefaults(edit.after, schema) : edit.after;
  }

  private async findOrdered(edits: Edit[]): Promise<Set<string>> {
    const kinds = [
      ...Map.groupBy(
        edits.filter(edit => !edit.service && edit.target !== SYSTEM && typeof edit.after === 'object'),
        kind,
      ),
    ];
    const found = kinds.slice(0, SCHEMAS_MAX).map(async ([key, [{ target, path }]]) => {
      const model = await this.targets.get(target);
      const entries = parsePath(path)
        .map((_, at, all) => all.slice(0, at + 1))
        .filter(isEntry);
      const lists = await Promise.all(entries.map(entry => this.schemas.get(model, schemaPath(entry))));
      return lists.some(isOfInstances) ? [key] : [];
    });
    return new Set((await Promise.all(found.map(one => one.catch(() => [])))).flat());
  }

  /** Of a secret neither value is shown, so both look the same. */
  protected isSecret({ before, after }: Edit): boolean {
    return before !== undefined && JSON.stringify(before) === JSON.stringify(after);
  }

  /** What the models say of the changed objects; values are shown without it too. */
  private async read(edits: Edit[]): Promise<Map<string, Schema | undefined>> {
    const kinds = [...Map.groupBy(edits, kind)].slice(0, SCHEMAS_MAX);
    const models = new Map([...new Set(kinds.map(([, [edit]]) => edit.target))].map(target => [target, this.targets.get(target)]));
    const entries = kinds.map(async ([key, same]) => {
      const [{ target, path }] = same;
      const schema = await models
        .get(target)!
        .then(model => this.schemas.withLists(model, objectKind(path), same.flatMap(sidesInObject)))
        .catch(() => undefined);
      return [key, schema] as const;
    });
    return new Map(await Promise.all(entries));
  }
}

/** Both values of an edit, each at its place in an otherwise empty object. */
function sidesInObject({ path, before, after }: Edit): unknown[] {
  const place = parsePath(path);
  return [before, after].map(side => place.slice(objectAround(place).length).reduceRight((value, { name }) => ({ [name]: value }), side));
}

function objectKind(path: string): string {
  return schemaPath(objectAround(parsePath(path)));
}

function kind({ target, path }: Edit): string {
  return `${target} ${objectKind(path)}`;
}
