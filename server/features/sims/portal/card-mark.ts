import { Component, inject, input, resource } from '@angular/core';
import { Configurations } from '@portal/api/configurations';
import { quoted } from '@portal/model/filter';
import { child, Path } from '@portal/model/path';
import { latest } from '@portal/ui/latest';
import { Pill } from '@portal/ui/pill';
import { viewOfPage } from '@portal/ui/view';
import { Card, statusOf } from './phones';
import { isWithdrawn } from './standing';

/** So many identifiers fit into one filter. */
const IDS_MAX = 20;

type Device = { 'sim-card'?: string };
type NamedCard = Card & { 'sim-id': string };

/** The rows of a page share one reading of their cards. */
const readings = new WeakMap<Device[], Promise<NamedCard[]>>();

/** In the table of devices: marks one whose SIM card is suspended, retired or disabled. */
@Component({
  selector: 'tt-card-mark',
  imports: [Pill],
  template: '@if (shown(); as status) { <tt-pill tone="waiting">{{ status }}</tt-pill> }',
  styles: 'tt-pill { margin-left: 6px; }',
})
export class CardMark {
  private readonly api = inject(Configurations);
  private readonly view = viewOfPage();
  readonly target = input.required<string>();
  readonly path = input.required<Path>();
  readonly entry = input.required<Device>();
  readonly entries = input.required<Device[]>();

  private readonly status = resource({
    params: () => ({ id: this.entry()['sim-card'], entries: this.entries() }),
    loader: async ({ params: { id, entries } }) => {
      if (!readings.has(entries)) readings.set(entries, this.read(entries));
      const card = (await readings.get(entries))?.find(one => one['sim-id'] === id);
      return card && isWithdrawn({ card: statusOf(card) }) ? statusOf(card) : '';
    },
  });
  protected readonly shown = latest(this.status);

  private async read(devices: Device[]): Promise<NamedCard[]> {
    const list = child(this.path().slice(0, -1), 'sim-card');
    const wanted = devices.flatMap(device => device['sim-card'] ?? []).map(id => `sim-id = ${quoted(id)}`);
    const pages = [];
    while (wanted.length) {
      const query = { filter: wanted.splice(0, IDS_MAX).join(' or '), fields: 'status,enable', ...this.view.query() };
      pages.push(this.api.list<NamedCard>(this.target(), list, query));
    }
    return (await Promise.all(pages)).flatMap(page => page.entries);
  }
}
