import { Component, computed, inject, input, linkedSignal, resource } from '@angular/core';
import { Configurations } from '../../api/configurations';
import { Events, isAbout } from '../../api/events';
import { Schemas } from '../../api/schemas';
import { EntryGrid } from '../../form/entry-grid';
import { Field } from '../../model/fields';
import { gridColumns, hasWords } from '../../model/grid';
import { descend, entryOf, formatPath, Path } from '../../model/path';
import { reportedInstead } from '../../model/ports';
import { isState, keysOf } from '../../model/schema';
import { latest } from '../../ui/latest';
import { neighboursOf } from '../../ui/neighbours';
import { PlaceLink } from '../../ui/place-link';
import { ProblemNote } from '../../ui/problem-note';
import { renewal } from '../../ui/renewal';
import { viewOfPage } from '../../ui/view';
import { refresh } from '../../ui/refresh';
import { DeviceValue } from './device-value';

const PORTS_MAX = 128;
/** Reported state has no event. */
const PACE = 5000;

/** The ports of a device, with their reported state and main settings. Where Trimtab has no setting, that of the archive is shown. */
@Component({
  selector: 'tt-ports-card',
  imports: [DeviceValue, EntryGrid, PlaceLink, ProblemNote],
  templateUrl: './ports-card.html',
  styles: ':host { display: block; margin-top: 14px; } .row, p { padding: 10px; }',
  host: { class: 'card tight', '[style.display]': 'shown()?.isUnreported ? "none" : null' },
})
export class PortsCard {
  private readonly api = inject(Configurations);
  private readonly schemas = inject(Schemas);
  protected readonly view = viewOfPage();
  readonly target = input.required<string>();
  readonly path = input.required<Path>();
  readonly name = input.required<string>();

  protected readonly ports = resource({
    params: () => ({ target: this.target(), path: this.path(), view: this.view.query() }),
    loader: async ({ params: { target, path, view }, abortSignal }) => {
      const schema = await this.schemas.at(target, path);
      const columns = gridColumns(path, schema);
      const fields = [...new Set([...keysOf(schema), ...columns.leaves.map(({ key }) => key)])].join(',');
      const { count, entries } = await this.api.list<Record<string, unknown>>(
        target,
        path,
        { limit: PORTS_MAX, fields, device: true, ...view },
        abortSignal,
      );
      const rows = entries.map(entry => ({ target, path: entryOf(path, keysOf(schema), entry), entry }));
      return { schema, columns, count, rows, isUnreported: !count && isState(schema) };
    },
  });
  protected readonly shown = latest(this.ports, this.target);
  protected readonly search = linkedSignal({ source: this.target, computation: () => '' });
  protected readonly rows = computed(() => {
    const list = this.shown();
    return list?.rows.filter(row => hasWords(row, list.columns, this.search())) ?? [];
  });
  protected readonly all = (path?: Path) => Promise.resolve(this.rows().filter(row => !path || formatPath(row.path) === formatPath(path)));
  protected readonly neighbours = neighboursOf(computed(() => (this.view.revision() ? [] : [{ target: this.target() }])));
  protected readonly descend = descend;
  protected readonly reportedInstead = reportedInstead;
  protected readonly configured = (column: Field[]) => column.find(field => !isState(field.schema)) ?? column[0];

  constructor() {
    inject(Events).on(event => isAbout(this.target())(event), renewal(this.ports));
    refresh(() => this.ports.reload(), PACE);
  }
}
