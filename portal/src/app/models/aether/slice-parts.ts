import { Component, computed, inject, input, resource } from '@angular/core';
import { Configurations } from '../../api/configurations';
import { Events, isAbout } from '../../api/events';
import { SystemState, Targets } from '../../api/targets';
import { formatPath, Path } from '../../model/path';
import { latest } from '../../ui/latest';
import { Pill, Tone } from '../../ui/pill';
import { refresh } from '../../ui/refresh';
import { renewal } from '../../ui/renewal';
import { SYSTEM_WORDS } from '../../ui/sync';
import { UrlText } from '../../ui/url-text';
import { Part, partsOf, Site, Slice } from './parts';
import { MessagePipe } from '../../ui/message-pipe';

const WORDS: Record<Part['status'], { tone: Tone; text: string }> = {
  ...SYSTEM_WORDS,
  'not-sent': { tone: 'waiting', text: 'not sent' },
  unused: { tone: 'neutral', text: 'not used' },
};

const OF_SLICE = 'upf,connectivity-service,xapp,fabric/id,isolated';
const OF_SITE = 'connectivity-service,upf,small-cell/enable,small-cell/control-endpoint,fabric';

/** How core, user plane, fabric and radio of a slice of Aether 2.1 are. Nothing for other models, or a target without a backend. */
@Component({
  selector: 'tt-slice-parts',
  imports: [MessagePipe, Pill, UrlText],
  template: `
    @if (parts(); as parts) {
      <section class="parts" aria-label="The parts of the slice">
        @for (part of parts; track part.name) {
          <div class="card" role="group" [attr.aria-label]="part.name">
            <h2>{{ part.name }}</h2>
            <tt-pill [tone]="words[part.status].tone">{{ words[part.status].text }}</tt-pill>
            @if (part.addresses.length > 1) {
              <p>{{ part.addresses.length }} base stations</p>
            } @else if (part.addresses.length) {
              <p><tt-url-text [text]="part.addresses[0]" /></p>
            }
            @if (part.reason) {
              <p class="soft">{{ part.reason | message }}</p>
            }
          </div>
        }
      </section>
    }
  `,
  styles: `
    .parts {
      display: grid;
      grid-template-columns: repeat(auto-fit, minmax(min(100%, 200px), 1fr));
      gap: 14px;
      margin: 16px 0;
    }
    .card {
      display: grid;
      align-content: start;
      justify-items: start;
      gap: 8px;
      overflow-wrap: anywhere;
    }
  `,
})
export class SliceParts {
  private readonly targets = inject(Targets);
  private readonly configurations = inject(Configurations);
  protected readonly words = WORDS;
  readonly target = input.required<string>();
  readonly path = input.required<Path>();

  private readonly present = resource({
    params: () => ({ target: this.target(), path: this.path() }),
    loader: ({ params, abortSignal }) => this.read(params.target, params.path, abortSignal),
  });
  protected readonly parts = latest(
    this.present,
    computed(() => this.target() + formatPath(this.path())),
  );

  constructor() {
    inject(Events).on(event => isAbout(this.target())(event), renewal(this.present));
    refresh(() => this.present.reload(), 5000); // no event tells of a single system
  }

  private async read(target: string, path: Path, signal: AbortSignal): Promise<Part[] | null> {
    const { model, version, state } = await this.targets.get(target, signal);
    if (model !== 'aether' || !version.startsWith('2.1.') || (state?.sync ?? 'none') === 'none') return null;
    const [slice, site] = await Promise.all([
      this.configurations.get(target, path, { fields: OF_SLICE }, signal),
      this.configurations.get(target, path.slice(0, 1), { fields: OF_SITE }, signal),
    ]);
    const systems = [state, ...(state?.backend ?? [])].flatMap(backend => (backend?.['system'] ?? []) as SystemState[]);
    return partsOf(withoutModules(slice) as Slice, withoutModules(site) as Site, systems);
  }
}

function withoutModules(json: unknown): unknown {
  if (Array.isArray(json)) return json.map(withoutModules);
  if (typeof json !== 'object' || json === null) return json;
  return Object.fromEntries(Object.entries(json).map(([name, value]) => [name.replace(/.*:/, ''), withoutModules(value)]));
}
