import { Component, input, model } from '@angular/core';
import { DeviceList } from '../../api/devices';
import { label } from '../../model/names';

type Column = DeviceList['columns'][number];

const FIELDS = ['ignore', 'name', 'address', 'port', 'description', 'tags', 'label:site', 'label:role', 'model', 'version'];

/** The first rows of a device list, with a picker above each column. */
@Component({
  selector: 'tt-column-table',
  template: `
    <table class="table">
      <thead>
        <tr>
          @for (column of list().columns; track column.key) {
            <th>
              {{ column.heading }}
              <select #picker class="input" [attr.aria-label]="'Column ' + column.heading" (change)="pick(column, picker.value)">
                @for (field of fields(column); track field) {
                  <option [value]="field" [selected]="field === column.field">{{ title(field) }}</option>
                }
              </select>
            </th>
          }
        </tr>
      </thead>
      <tbody>
        @for (row of list().rows; track $index) {
          <tr>
            @for (cell of row.cells; track $index) {
              <td [class.soft]="list().columns[$index].field === 'ignore'">{{ cell }}</td>
            }
          </tr>
        }
      </tbody>
    </table>
  `,
  styles: `
    :host {
      display: block;
      overflow-x: auto;
    }
    select {
      display: block;
      min-width: 140px;
      margin-top: 4px;
    }
    td {
      white-space: nowrap;
    }
  `,
})
export class ColumnTable {
  readonly list = input.required<DeviceList>();
  /** The names of a connection's settings. */
  readonly settings = input.required<string[]>();
  /** The fields that the user has picked, by the keys of the columns. */
  readonly picked = model.required<Record<string, string>>();

  protected fields({ heading, field }: Column): string[] {
    const words = heading
      .normalize('NFKD')
      .replace(/\p{M}/gu, '')
      .toLowerCase()
      .match(/[a-z0-9]+/g);
    const own = words?.join('-').slice(0, 63) ?? '';
    const settings = this.settings().filter(name => [own, 'protocol', 'profile', 'credentials'].includes(name));
    return [...new Set([...FIELDS, ...settings, ...(own ? [`label:${own}`] : []), field])];
  }

  protected title(field: string): string {
    return field.startsWith('label:') ? field.replace('label:', 'Label ') : label(field);
  }

  /** A field moves here from the column that had it. */
  protected pick({ key }: Column, field: string): void {
    const others = Object.entries(this.picked()).filter(([, other]) => other !== field || field === 'ignore');
    this.picked.set({ ...Object.fromEntries(others), [key]: field });
  }
}
