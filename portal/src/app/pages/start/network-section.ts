import { Component, computed, inject, input } from '@angular/core';
import { RouterLink } from '@angular/router';
import { Kind } from '../../api/overview';
import { Attention } from '../../frame/attention';
import { sessionAlarms } from '../../model/alarms';
import { tally } from '../../model/health';
import { isPortList } from '../../model/ports';
import { Figures } from '../../network/figures';
import { Shares } from '../../network/shares';
import { EXTENSIONS } from '../../ui/extension';
import { Pill } from '../../ui/pill';
import { syncWord } from '../../ui/sync';
import { GuideLinks } from './guide-links';

function selectorOf({ model, version }: Kind): string {
  return `trimtab/model=${model}` + (version ? `,trimtab/version=${version}` : '');
}

/** The targets on the first page: a card for each one that has figures, and one for each other kind. */
@Component({
  selector: 'tt-network-section',
  imports: [Figures, GuideLinks, Pill, RouterLink, Shares],
  template: `
    @for (kind of withFigures(); track $index) {
      <h2>{{ kind.name }}</h2>
      <ul class="figures" [class.narrow]="kind.figures.length < 3">
        @if (kind.count > kind.targets.length || (kind.hasPorts && kind.count > 1)) {
          <li class="card">
            <div class="row">
              <h3 class="grow">
                <a routerLink="/targets" [queryParams]="{ selector: kind.selector }">All {{ kind.count.toLocaleString('en') }}</a>
              </h3>
              @if (kind.hasPorts) {
                <a class="button" routerLink="/ask" [queryParams]="{ selector: kind.selector, change: true }">Ports and lists</a>
              }
            </div>
            @if (kind.shares.length) {
              <tt-shares [shares]="kind.shares" />
            }
            <tt-figures [figures]="kind.figures" [selector]="kind.selector" />
          </li>
        }
        @for (target of kind.targets; track target.name) {
          <li class="card">
            <div class="row">
              <h3>
                <a [routerLink]="['/targets', target.name]">{{ target.name }}</a>
              </h3>
              <span class="soft grow">{{ target.description }}</span>
              @if (target.sync !== 'unknown') {
                <tt-pill [tone]="word(target.sync).tone">{{ word(target.sync).text }}</tt-pill>
              }
            </div>
            @if (target.sync === 'not-verified') {
              <p class="soft small">
                The configuration was sent, but not every system can confirm it.
                <a [routerLink]="['/targets', target.name, 'backend']">See which</a>
              </p>
            }
            @if (!isBlank(target)) {
              <tt-figures [figures]="target.figures" [target]="target.name" />
            }
            @if (kind.daily; as list) {
              <tt-guide-links [target]="target.name" [list]="list" />
            }
          </li>
        }
      </ul>
    }
    @if (others().length) {
      <h2>{{ withFigures().length ? 'Other targets' : 'Targets' }}</h2>
      <ul class="others">
        @for (kind of others(); track $index) {
          <li class="card" [class.many]="kind.count > 4">
            <h3>{{ kind.name }}</h3>
            @if (kind.shares.length) {
              <tt-shares [shares]="kind.shares" />
            }
            <p class="row names">
              @for (target of kind.targets; track target.name) {
                <a
                  [routerLink]="['/targets', target.name]"
                  [class.wrong]="word(target.sync).tone === 'bad'"
                  [title]="word(target.sync).text"
                  >{{ target.name }}</a
                >
              }
              @if (kind.count > kind.targets.length) {
                <a routerLink="/targets" [queryParams]="{ selector: kind.selector }">All {{ kind.count.toLocaleString('en') }}</a>
              }
            </p>
          </li>
        }
      </ul>
    }
  `,
  styles: `
    h2 {
      margin: 24px 0 10px;
    }
    h3 {
      margin: 0;
      font-size: 15px;
      font-weight: 600;
    }
    ul {
      display: grid;
      gap: 12px;
    }
    li {
      overflow-wrap: anywhere;
    }
    tt-figures {
      margin-top: 10px;
    }
    .narrow {
      grid-template-columns: repeat(auto-fit, minmax(min(100%, 400px), 1fr));
    }
    .others {
      grid-template-columns: repeat(auto-fit, minmax(min(100%, 220px), 1fr));
    }
    .many {
      grid-column: 1 / -1;
    }
    .names {
      gap: 2px 12px;
      margin-top: 6px;
    }
  `,
})
export class NetworkSection {
  private readonly alarms = inject(Attention).alarms.value;
  private readonly extensions = inject(EXTENSIONS);
  readonly kinds = input.required<Kind[]>();
  protected readonly word = syncWord;

  private readonly withSessions = computed(() => new Set(sessionAlarms(this.alarms()?.alarms).map(alarm => alarm.target)));
  private readonly named = computed(() =>
    this.kinds().map(kind => ({
      ...kind,
      selector: selectorOf(kind),
      daily: kind.figures.find(({ path }) => this.extensions.some(({ model, dailyGuide }) => model === kind.model && dailyGuide === path))
        ?.path,
      hasPorts: kind.figures.some(({ path }) => isPortList(path.slice(1))),
      name: kind.name ?? `Model ${kind.model}`,
      targets: kind.targets.map(one =>
        one.sync === 'in-sync' && this.withSessions().has(one.name) ? { ...one, sync: 'partly-in-effect' } : one,
      ),
      // The orders of a service never have a backend of their own.
      shares: Object.entries(kind.sync)
        .filter(([sync, count]) => sync !== 'none' || count < kind.count)
        .map(([sync, count]) => ({
          ...syncWord(sync),
          ...(sync === 'none' && { text: 'not connected to a system' }),
          count,
          filter: sync === 'unknown' ? undefined : { selector: selectorOf(kind), sync },
        })),
    })),
  );
  protected readonly withFigures = computed(() => this.named().filter(kind => kind.figures.length));
  protected readonly others = computed(() =>
    this.named()
      .filter(kind => !kind.figures.length)
      .sort((one, other) => other.count - one.count),
  );

  /** A target with neither a backend nor anything to count. */
  protected isBlank({ sync, figures }: Kind['targets'][number]): boolean {
    return sync === 'none' && figures.every(figure => !tally(figure).total);
  }
}
