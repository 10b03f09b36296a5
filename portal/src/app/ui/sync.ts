import { Component, computed, input } from '@angular/core';
import { State, Sync as SyncState } from '../api/targets';
import { Pill, Tone } from './pill';

export const SYNC_WORDS: Record<SyncState, { tone: Tone; text: string }> = {
  none: { tone: 'neutral', text: 'no backend' },
  'in-sync': { tone: 'good', text: 'in effect' },
  drifted: { tone: 'waiting', text: 'changed at the backend' },
  pending: { tone: 'waiting', text: 'being applied' },
  'not-verified': { tone: 'waiting', text: 'not verified' },
  held: { tone: 'bad', text: 'held after a restore' },
  refused: { tone: 'bad', text: 'refused' },
  unreachable: { tone: 'waiting', text: 'waiting for a connection' },
};

const PARTLY = { tone: 'waiting' as Tone, text: 'partly in effect' };

/** Whether the configuration of a target is in effect. */
@Component({
  selector: 'tt-sync',
  imports: [Pill],
  template: '@if (word(); as word) {<tt-pill [tone]="word.tone" [title]="state()?.[\'last-error\'] ?? \'\'">{{ word.text }}</tt-pill>}',
})
export class Sync {
  readonly state = input.required<State | undefined>();
  protected readonly word = computed(() => {
    const state = this.state();
    return state && (state.sync === 'in-sync' && state['partly-in-effect'] ? PARTLY : SYNC_WORDS[state.sync ?? 'none']);
  });
}
