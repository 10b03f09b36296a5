import { Component, inject, input, resource } from '@angular/core';
import { Configurations } from '../../api/configurations';
import { Events, isAbout } from '../../api/events';
import { Schemas } from '../../api/schemas';
import { entryTitle, titleOf } from '../../model/names';
import { descend, entryOf, Path } from '../../model/path';
import { portCell, portColumns, portHealth, reportedInstead } from '../../model/ports';
import { isState, keysOf } from '../../model/schema';
import { latest } from '../../ui/latest';
import { Pill } from '../../ui/pill';
import { PlaceLink } from '../../ui/place-link';
import { ProblemNote } from '../../ui/problem-note';
import { renewal } from '../../ui/renewal';
import { viewOfPage } from '../../ui/view';
import { refresh } from '../../ui/refresh';
import { DeviceValue } from './device-value';

const PORTS_MAX = 64;
/** Reported state has no event. */
const PACE = 5000;

/** The ports of a device, with their reported state and main settings. */
@Component({
  selector: 'tt-ports-card',
  imports: [DeviceValue, Pill, PlaceLink, ProblemNote],
  templateUrl: './ports-card.html',
  styles: ':host { display: block; margin-top: 14px; } .row, p { padding: 10px; }',
  host: { class: 'card tight', '[style.display]': 'shown()?.isUnreported ? "none" : null' },
})
export class PortsCard {
  private readonly api = inject(Configurations);
  private readonly schemas = inject(Schemas);
  private readonly view = viewOfPage();
  readonly target = input.required<string>();
  readonly path = input.required<Path>();
  readonly name = input.required<string>();

  protected readonly ports = resource({
    params: () => ({ target: this.target(), path: this.path(), view: this.view.query() }),
    loader: async ({ params: { target, path, view }, abortSignal }) => {
      const schema = await this.schemas.at(target, path);
      const [state, ...others] = portColumns(schema);
      const rules = schema['x-hint']?.health;
      const leaves = [...[state, ...others].flat().map(({ key }) => key), ...(rules ?? []).map(({ leaf }) => leaf)];
      const fields = [...new Set([...keysOf(schema), ...leaves])].join(',');
      const { count, entries } = await this.api.list<Record<string, unknown>>(
        target,
        path,
        { limit: PORTS_MAX, fields, ...view },
        abortSignal,
      );
      const columns = others.filter(column => entries.some(entry => portCell(entry, column)));
      const rows = entries.map(entry => {
        const place = entryOf(path, keysOf(schema), entry);
        const cells = columns.map(column => {
          const { key, schema } = column.find(field => !isState(field.schema)) ?? column[0];
          return { text: portCell(entry, column), path: descend(place, key), schema, reported: reportedInstead(entry, column) };
        });
        return { place, name: entryTitle({}, place.at(-1)!.keys), health: portHealth(entry, [state, ...others], rules), cells };
      });
      return {
        count,
        rows,
        isUnreported: !count && isState(schema),
        hasState: state.length > 0 || !!rules,
        titles: columns.map(([field]) => titleOf(field.name, field.schema)),
      };
    },
  });
  protected readonly shown = latest(this.ports, this.target);

  constructor() {
    inject(Events).on(event => isAbout(this.target())(event), renewal(this.ports));
    refresh(() => this.ports.reload(), PACE);
  }
}
