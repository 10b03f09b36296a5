import { Component, computed, inject, input, output } from '@angular/core';
import { RouterLink } from '@angular/router';
import { Problem } from '../../api/problem';
import { Target, Targets } from '../../api/targets';
import { sentence } from '../../model/values';
import { Ago } from '../../ui/ago';
import { Attempt } from '../../ui/attempt';
import { MessagePipe } from '../../ui/message-pipe';
import { Pill } from '../../ui/pill';
import { ProblemNote } from '../../ui/problem-note';
import { DeviceDrift } from './device-drift';

/** The result of a device's last drift check. The device is read only on request. */
@Component({
  selector: 'tt-drift-card',
  imports: [Ago, MessagePipe, Pill, ProblemNote, RouterLink],
  templateUrl: './drift-card.html',
  host: { class: 'card', role: 'region', 'aria-label': 'Drift' },
})
export class DriftCard {
  protected readonly sentence = sentence;
  private readonly targets = inject(Targets);
  private readonly found = inject(DeviceDrift).drift;
  readonly device = input.required<Target>();
  readonly compared = output();

  protected readonly attempt = new Attempt();
  protected readonly state = computed(() => this.device().state);

  protected compare(): Promise<boolean> {
    return this.attempt.run(async () => {
      const drift = await this.targets.drift(this.device().name);
      const { known, backends } = drift;
      const reason = backends?.find(one => !one.known)?.reason ?? 'it cannot be read now';
      if (!known) throw Problem.local(`The device was not compared: ${reason}.`);
      this.found.set(drift);
      this.compared.emit();
    });
  }
}
