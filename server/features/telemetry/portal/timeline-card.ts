import { Component, computed, inject, input, resource } from '@angular/core';
import { Telemetry } from './telemetry-api';
import { Transaction } from '@portal/api/transactions';
import { latest } from '@portal/ui/latest';

const WORDS = { authorize: 'Authorise', queue: 'Queue', validate: 'Validate', commit: 'Commit', apply: 'Apply', request: 'Request' };

/** How long each stage of a transaction took; nothing once the server has forgotten that. */
@Component({
  selector: 'tt-timeline-card',
  template: `
    @if (rows().length) {
      <section class="card">
        <h2>Timeline</h2>
        @for (row of rows(); track $index) {
          <div class="stage">
            <span
              >{{ row.name }} <span class="soft">{{ row.about }}</span></span
            >
            <svg viewBox="0 0 100 1" preserveAspectRatio="none" aria-hidden="true">
              <rect [attr.x]="row.start" [attr.width]="row.width" height="1" />
            </svg>
            <span class="took">{{ row.took }} ms</span>
          </div>
        }
        @if (shown()?.trace; as trace) {
          <p class="soft">Trace {{ trace }}</p>
        }
      </section>
    }
  `,
  styles: `
    .card {
      margin-top: 16px;
      overflow-wrap: anywhere;
    }
    .stage {
      display: grid;
      grid-template-columns: minmax(0, 2fr) minmax(0, 3fr) 90px;
      align-items: center;
      gap: 12px;
      padding: 2px 0;
    }
    svg {
      width: 100%;
      height: 10px;
      fill: var(--accent);
    }
    .took {
      text-align: right;
      font-variant-numeric: tabular-nums;
    }
  `,
})
export class TimelineCard {
  private readonly api = inject(Telemetry);
  /** The timeline is read again with it. */
  readonly transaction = input.required<Transaction>();

  private readonly timeline = resource({
    params: () => this.transaction(),
    loader: ({ params, abortSignal }) => this.api.timeline(params.transaction, abortSignal),
  });
  protected readonly shown = latest(this.timeline, () => this.transaction().transaction);
  protected readonly rows = computed(() => {
    const stages = this.shown()?.stages ?? [];
    const total = Math.max(0.001, ...stages.map(stage => stage['start-ms'] + stage['duration-ms']));
    return stages.map(stage => ({
      name: WORDS[stage.stage],
      about: [stage.detail ?? stage.target, stage.backend !== 'default' && !stage.detail && stage.backend, stage.outcome]
        .filter(Boolean)
        .join(', '),
      start: (100 * stage['start-ms']) / total,
      width: Math.max(0.3, (100 * stage['duration-ms']) / total),
      took: stage['duration-ms'].toFixed(2),
    }));
  });
}
