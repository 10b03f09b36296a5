import { Component, input, linkedSignal } from '@angular/core';
import { ConnectionOutcome } from '../api/trials';
import { Attempt } from '../ui/attempt';
import { ProblemNote } from '../ui/problem-note';

/** The button that tests a connection, and how that went. */
@Component({
  selector: 'tt-connection-test',
  imports: [ProblemNote],
  template: `
    <div class="row">
      <button type="button" class="button" [disabled]="!isReady() || attempt.isBusy()" (click)="test()">Test the connection</button>
      <span role="status" [class]="outcome()?.outcome">{{ outcome()?.message }}</span>
    </div>
    @if (attempt.failure(); as error) {
      <tt-problem [error]="error" />
    }
  `,
  styles: `
    :host {
      display: grid;
      gap: 6px;
      font-size: 13px;
      overflow-wrap: anywhere;
    }
    button {
      flex: none;
    }
    .ok {
      color: var(--good);
    }
    .unclear {
      color: var(--waiting);
    }
    .failed,
    .not-tried {
      color: var(--bad);
    }
  `,
})
export class ConnectionTest {
  readonly ask = input.required<() => Promise<ConnectionOutcome>>();
  /** What the form holds. An outcome is shown only as long as that stays. */
  readonly about = input.required<string>();
  readonly isReady = input.required<boolean>();

  protected readonly attempt = new Attempt();
  protected readonly outcome = linkedSignal<string, ConnectionOutcome | undefined>({ source: this.about, computation: () => undefined });

  protected async test(): Promise<void> {
    const about = this.about();
    this.outcome.set(undefined);
    await this.attempt.run(async () => {
      const outcome = await this.ask()();
      if (about === this.about()) this.outcome.set(outcome);
    });
  }
}
