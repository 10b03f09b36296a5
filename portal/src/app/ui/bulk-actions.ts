import { Component, computed, inject, input, linkedSignal, resource, signal } from '@angular/core';
import { RouterLink } from '@angular/router';
import { BackendOutcome, Bulk, BulkTask } from '../api/bulk';
import { editsOf } from '../api/transactions';
import { EditsTable } from './edits-table';
import { MessagePipe } from './message-pipe';
import { Pill, Tone } from './pill';
import { ProblemNote } from './problem-note';

const WORDS: Record<BackendOutcome['outcome'], { tone: Tone; text: string }> = {
  same: { tone: 'good', text: 'without drift' },
  differs: { tone: 'waiting', text: 'drifted' },
  unknown: { tone: 'waiting', text: 'not compared' },
  correcting: { tone: 'waiting', text: 'being corrected' },
  committed: { tone: 'good', text: 'imported' },
  'would-change': { tone: 'waiting', text: 'would change' },
  unchanged: { tone: 'good', text: 'unchanged' },
  'awaits-approval': { tone: 'waiting', text: 'waiting for approval' },
  failed: { tone: 'bad', text: 'failed' },
};
const TITLES: Record<BulkTask, string> = { compare: 'Comparison with the backends', preview: 'Preview of the import', import: 'Import' };

/** Finds the names of the selected targets. */
type Selection = () => Promise<string[]>;

/** Compares selected targets with their backends, and imports them after a preview. Its content is further buttons. */
@Component({
  selector: 'tt-bulk-actions',
  imports: [EditsTable, MessagePipe, Pill, ProblemNote, RouterLink],
  templateUrl: './bulk-actions.html',
  styles: ':host { display: grid; gap: 14px; margin-top: 14px; } li { overflow-wrap: anywhere; }',
})
export class BulkActions {
  private readonly api = inject(Bulk);
  readonly selection = input.required<Selection>();

  protected readonly words = WORDS;
  protected readonly titles = TITLES;
  /** Another selection ends it. */
  protected readonly job = linkedSignal<Selection, { task: BulkTask; selection: Selection } | undefined>({
    source: this.selection,
    computation: () => undefined,
  });
  /** They stay if a later batch fails. */
  private readonly outcomes = signal<BackendOutcome[]>([]);
  /** Runs the job. Its value is the number of targets without a backend. */
  protected readonly work = resource({
    params: () => this.job(),
    loader: async ({ params: { task, selection }, abortSignal }) => {
      const targets = await selection();
      for await (const batch of this.api.run(task, targets)) {
        if (!abortSignal.aborted) this.outcomes.update(earlier => [...earlier, ...batch]);
        else if (task !== 'import') break; // a confirmed import goes on after the user has left the page
      }
      return targets.length - this.outcomes().length;
    },
  });
  protected readonly counts = computed(() =>
    [...Map.groupBy(this.outcomes(), ({ outcome }) => outcome)].map(([outcome, all]) => ({ ...WORDS[outcome], count: all.length })),
  );
  protected readonly notes = computed(() => this.outcomes().filter(one => one.message || one.drift?.more || one.outcome === 'unknown'));
  protected readonly edits = computed(() =>
    editsOf(this.outcomes().map(({ target, edits, drift }) => ({ target, edits: edits ?? drift?.edits }))),
  );
  protected readonly importable = computed(() =>
    this.outcomes().flatMap(({ outcome, target }) => (outcome === 'would-change' ? target : [])),
  );

  protected start(task: BulkTask, selection = this.selection()): void {
    this.outcomes.set([]);
    this.job.set({ task, selection });
  }

  /** Imports only the targets whose change the preview has shown. */
  protected confirm(): void {
    const targets = this.importable();
    this.start('import', () => Promise.resolve(targets));
  }
}
