import { Component, computed, input } from '@angular/core';
import { Pill, Tone } from '@portal/ui/pill';
import { SYNC_WORDS } from '@portal/ui/sync';

const WORDS: Record<string, { tone: Tone; text: string } | undefined> = {
  ...SYNC_WORDS,
  'no-backend': SYNC_WORDS.none,
  outdated: { tone: 'waiting', text: 'outdated' },
  overridden: { tone: 'waiting', text: 'overridden' },
  overruled: { tone: 'waiting', text: 'overruled' },
};

/** Whether the values of an instance are in effect. */
@Component({
  selector: 'tt-instance-status',
  imports: [Pill],
  template: '<tt-pill [tone]="word().tone">{{ word().text }}</tt-pill>',
})
export class InstanceStatus {
  readonly status = input.required<string>();
  protected readonly word = computed(() => WORDS[this.status()] ?? { tone: 'neutral' as const, text: this.status() });
}
