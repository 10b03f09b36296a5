import { Component, computed, inject, input, linkedSignal } from '@angular/core';
import { Attempt } from '@portal/ui/attempt';
import { ProblemNote } from '@portal/ui/problem-note';
import { Spot } from '@portal/form/hinted';
import { Preview, Telemetry } from './telemetry-api';

/** What Prometheus answers to the query in the form of a dial. */
@Component({
  selector: 'tt-dial-preview',
  imports: [ProblemNote],
  template: `
    <div><button type="button" class="button" [disabled]="attempt.isBusy()" (click)="run()">Preview the query</button></div>
    @if (attempt.failure(); as error) {
      <tt-problem [error]="error" />
    }
    <div role="status">
      @if (preview(); as one) {
        <code class="soft">{{ one.query }}</code>
        @if (one.error; as error) {
          <p class="wrong">{{ error[0].toUpperCase() + error.slice(1) }}.</p>
        } @else {
          <p>{{ one.count ? one.count + ' series' : 'The query works, and has no series now.' }}</p>
        }
        @for (series of one.series; track series.labels) {
          <p class="row">
            <span class="grow">{{ series.labels }}</span> <b>{{ series.value.toLocaleString('en') }}</b>
          </p>
        }
      }
    </div>
  `,
  styles: ':host { display: grid; gap: 6px; margin-top: 6px; font-size: 13px; overflow-wrap: anywhere; }',
})
export class DialPreview {
  private readonly api = inject(Telemetry);
  readonly spot = input.required<Spot>();

  protected readonly attempt = new Attempt();
  private readonly typed = computed(() => JSON.stringify(this.spot().typed));
  protected readonly preview = linkedSignal<string, Preview | undefined>({ source: this.typed, computation: () => undefined });

  protected async run(): Promise<void> {
    const [{ leaf, typed }, asked] = [this.spot(), this.typed()];
    await this.attempt.run(async () => {
      const preview = await this.api.preview(leaf.at(-2)!.keys['name'], typed);
      if (asked === this.typed()) this.preview.set(preview);
    });
  }
}
