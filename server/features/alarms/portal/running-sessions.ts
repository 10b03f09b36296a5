import { Component, computed, inject, input, resource } from '@angular/core';
import { Http } from '@portal/api/http';
import { url } from '@portal/api/url';
import { Attention } from '@portal/frame/attention';
import { Alarm, placeOf, sessionAlarms } from '@portal/model/alarms';
import { formatPath, Path } from '@portal/model/path';
import { latest } from '@portal/ui/latest';
import { Shortfall } from '@portal/ui/shortfall';

const SHOWN_MAX = 5;

const isWithin = (inner: Path, outer: Path): boolean => formatPath(inner.slice(0, outer.length)) === formatPath(outer);

/** Old rates and rules are counted for a whole site, so they may be those of any of its slices and groups. */
function concerns(alarm: Alarm, page: Path): boolean {
  const place = placeOf(alarm);
  return isWithin(place, page) || (alarm.type === 'awaits-attach' && page.at(-1)?.name !== 'sim-card' && isWithin(page, place));
}

/** The alarms about sessions that a change has not reached. While there is one, the page's node is only partly in effect. */
@Component({
  selector: 'tt-running-sessions',
  template: `
    @if (alarms().length) {
      <section class="card" aria-label="Running sessions">
        <h2>Running sessions</h2>
        @for (group of groups(); track group.advice) {
          <div>
            @for (alarm of group.first; track alarm.id) {
              <p>{{ alarm.text }}</p>
            }
            @if (group.hasMore) {
              <p>The overview lists more.</p>
            }
            <p class="soft">{{ group.advice }}</p>
          </div>
        }
      </section>
    }
  `,
  styles: 'section { display: grid; gap: 10px; margin: 16px 0; }',
})
export class RunningSessions {
  private readonly http = inject(Http);
  private readonly counted = inject(Attention).alarms.value;
  readonly target = input.required<string>();
  readonly path = input.required<Path>();

  /** The list is read whenever the menu has counted some alarms. */
  private readonly list = resource({
    params: () => ({ target: this.target(), counted: this.counted() }),
    loader: async ({ params: { target, counted }, abortSignal }) =>
      counted && !counted.well ? (await this.http.get(url('/api/v1/alarms'), { target }, abortSignal)).alarms : [],
  });
  private readonly shown = latest(this.list, this.target);
  protected readonly alarms = computed(() => sessionAlarms(this.shown()).filter(alarm => concerns(alarm, this.path())));
  protected readonly groups = computed(() =>
    [...Map.groupBy(this.alarms(), alarm => alarm.advice)].map(([advice, all]) => ({
      advice,
      first: all.slice(0, SHOWN_MAX),
      hasMore: all.length > SHOWN_MAX,
    })),
  );

  constructor() {
    inject(Shortfall).follow(() => this.alarms().length > 0);
  }
}
