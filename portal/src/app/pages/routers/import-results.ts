import { Component, computed, inject, input, OnInit, output, signal } from '@angular/core';
import { RouterLink } from '@angular/router';
import { Devices } from '../../api/devices';
import { Problem } from '../../api/problem';
import { Pill } from '../../ui/pill';
import { inParallel } from './in-parallel';
import { Messages } from './messages';

const SHOWN_MAX = 100;

/** Those that need attention come first. */
const STATES = {
  failed: { rank: 0, tone: 'bad', text: 'Not imported' },
  empty: { rank: 1, tone: 'neutral', text: 'Added' },
  imported: { rank: 2, tone: 'good', text: 'Imported' },
} as const;
const EMPTY = "It shows no configuration, which is right for a spare. If it has some, check the vendor profile and the login's rights.";

interface Result {
  name: string;
  state: keyof typeof STATES;
  messages: string[];
}

/** Imports the configuration of new targets, and shows the result for each. */
@Component({
  selector: 'tt-import-results',
  imports: [Messages, Pill, RouterLink],
  template: `
    <div class="row">
      <p class="grow" role="status">
        @if (names().length - empty().length; as count) {
          {{ named('imported').length }} of {{ count }} imported.
        }
        @if (empty().length) {
          {{ empty().length }} added with nothing to import.
        }
        @if (isBusy()) {
          Keep this tab open.
        }
      </p>
      @if (!isBusy() && open().length) {
        <button type="button" class="button" (click)="import(open())">
          {{ failed().length ? 'Try again' : 'Read again' }}
        </button>
        @if (open().length === names().length) {
          <button type="button" class="button" (click)="takenBack.emit(open())">Remove, and change the settings</button>
        }
      }
    </div>
    @for (result of shown(); track result.name) {
      <div>
        <div class="row">
          <a [routerLink]="['/targets', result.name]">Open {{ result.name }}</a>
          <tt-pill [tone]="states[result.state].tone">{{ states[result.state].text }}</tt-pill>
        </div>
        <tt-messages class="soft small" [of]="result.messages" />
      </div>
    }
    @if (results().length - shown().length; as more) {
      <p class="soft">and {{ more }} more</p>
    }
  `,
  host: { class: 'stack' },
})
export class ImportResults implements OnInit {
  readonly names = input.required<string[]>();
  readonly built = input<{ router: string; entry: string }>();
  /** No import has worked, and the person wants these targets removed. */
  readonly takenBack = output<string[]>();

  private readonly devices = inject(Devices);
  protected readonly results = signal<Result[]>([]);
  protected readonly isBusy = computed(() => this.results().length < this.names().length);
  protected readonly states = STATES;
  protected readonly named = (state: Result['state']) => this.results().flatMap(one => (one.state === state ? one.name : []));
  protected readonly failed = computed(() => this.named('failed'));
  protected readonly empty = computed(() => this.named('empty'));
  protected readonly open = computed(() => [...this.failed(), ...this.empty()]);
  protected readonly shown = computed(() =>
    this.results()
      .toSorted((one, other) => STATES[one.state].rank - STATES[other.state].rank || other.messages.length - one.messages.length)
      .slice(0, SHOWN_MAX),
  );

  ngOnInit(): void {
    void this.import(this.names());
  }

  protected async import(names: string[]): Promise<void> {
    this.results.update(results => results.filter(one => one.state === 'imported'));
    await inParallel(names, async name => {
      const result = await this.devices.import(name, this.built()?.router === name ? this.built()?.entry : '').then(
        (messages): Result => (messages === 'empty' ? { name, state: 'empty', messages: [EMPTY] } : { name, state: 'imported', messages }),
        (error: unknown): Result => ({ name, state: 'failed', messages: [Problem.from(error).message] }),
      );
      this.results.update(results => [...results, result]);
    });
  }
}
