import { Component, computed, inject, input, resource } from '@angular/core';
import { RouterLink, RouterLinkActive } from '@angular/router';
import { Configurations } from '../../api/configurations';
import { Events, isAbout } from '../../api/events';
import { child, parsePath, Path } from '../../model/path';
import { csvOf } from '../../model/sheet';
import { addressPlanOf, blocksOf, cablesOf, DeviceType, materialsOf, racksOf, Site } from './plans';
import { Crumbs } from '../../ui/crumbs';
import { Empty } from '../../ui/empty';
import { latest } from '../../ui/latest';
import { PlaceLink } from '../../ui/place-link';
import { ProblemNote } from '../../ui/problem-note';
import { renewal } from '../../ui/renewal';
import { saveFile } from '../../ui/save-file';
import { EXPORTS } from './exports';
import { Machines } from './machines';
import { RackDrawing } from './rack-drawing';
import { SITE_VIEWS } from './views';

const QUERY = { content: 'config', defaults: true };

/** A committed site for those who build it: machines, racks, cables, addresses and what to buy. */
@Component({
  selector: 'tt-site',
  imports: [Crumbs, Empty, Machines, PlaceLink, ProblemNote, RackDrawing, RouterLink, RouterLinkActive],
  templateUrl: './site.html',
  styles: `
    .tabs {
      gap: 2px 18px;
      margin: 10px 0 16px;
      border-bottom: 1px solid var(--line);
    }
    .tabs a {
      padding: 8px 0;
      border-bottom: 2px solid transparent;
      color: var(--soft);
      text-decoration: none;
    }
    .tabs .active {
      border-color: var(--accent);
      color: var(--ink);
      font-weight: 600;
    }
    .racks {
      display: grid;
      grid-template-columns: repeat(auto-fill, minmax(min(100%, 340px), 1fr));
      gap: 16px;
    }
    .subnet .row {
      padding: 10px 10px 4px;
    }
    .subnet table {
      table-layout: fixed;
    }
    .item {
      white-space: nowrap;
    }
    .free {
      color: var(--good);
    }
    meter {
      width: 120px;
    }
    .swatch {
      display: inline-block;
      width: 11px;
      height: 11px;
      margin-right: 6px;
      border: 1px solid var(--line-strong);
      border-radius: 50%;
      print-color-adjust: exact;
    }
  `,
})
export class SitePage {
  private readonly configurations = inject(Configurations);
  protected readonly views = SITE_VIEWS;
  protected readonly exports = EXPORTS;
  readonly target = input.required<string>();
  readonly view = input.required<string>();
  readonly path = input<string>();

  protected readonly place = computed(() => parsePath(this.path()).slice(0, 1));
  protected readonly title = computed(() => SITE_VIEWS.find(({ route }) => route[1] === this.view())?.name);
  protected readonly read = resource({
    params: () => (this.place().length ? { target: this.target(), place: this.place() } : undefined),
    loader: async ({ params: { target, place }, abortSignal }) => {
      const site = await this.configurations.get<Site>(target, place, QUERY, abortSignal);
      const names = new Set(site.device?.map(device => device.type));
      const type = (name: string) =>
        this.configurations.get<DeviceType>(target, child([], 'device-type', { name }), { ...QUERY, depth: 1 }, abortSignal);
      return { site, types: await Promise.all([...names].map(type)) };
    },
  });
  private readonly known = latest(this.read, () => `${this.target()} ${this.path()}`);
  protected readonly shown = computed(() => {
    const known = this.known();
    if (!known) return undefined;
    const { site, types } = known;
    return {
      site,
      types,
      racks: racksOf(site, types),
      cables: cablesOf(site),
      blocks: blocksOf(site).join(' and '),
      plan: addressPlanOf(site),
      materials: materialsOf(site, types),
    };
  });

  constructor() {
    inject(Events).on(event => isAbout(this.target())(event), renewal(this.read));
  }

  /** An IPv6 prefix has more addresses than anybody wants to read. */
  protected count(addresses: number): string {
    return addresses < 1e10 ? String(addresses) : addresses.toExponential(1);
  }

  protected placeOf(list: string, name: string): Path {
    return child(this.place(), list, { name });
  }

  protected print(): void {
    window.print();
  }

  protected export(): void {
    const known = this.known();
    const rows = known && EXPORTS[this.view()]?.(known.site, known.types);
    if (!rows) return;
    const cells = rows.map(row => row.map(cell => String(cell ?? '')));
    saveFile(`${known.site.name}-${this.view()}.csv`, 'text/csv', csvOf(cells));
  }
}
