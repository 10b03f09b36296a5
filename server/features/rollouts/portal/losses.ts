import { Component, computed, inject, input, resource } from '@angular/core';
import { RouterLink } from '@angular/router';
import { Problem } from '@portal/api/problem';
import { Targets } from '@portal/api/targets';
import { Transactions } from '@portal/api/transactions';
import { parsePath } from '@portal/model/path';
import { sentence } from '@portal/model/values';
import { mayUndo } from '@portal/ui/access';
import { Ago } from '@portal/ui/ago';
import { Attempt } from '@portal/ui/attempt';
import { ChangeTitle } from '@portal/ui/change-title';
import { latest } from '@portal/ui/latest';
import { PlaceLink } from '@portal/ui/place-link';
import { ProblemNote } from '@portal/ui/problem-note';
import { refresh } from '@portal/ui/refresh';
import { Rollouts } from './rollouts-api';

const MINUTES = 30;
const LOSSES_MAX = 10;
const CHANGES_MAX = 5;
/** So many of the newest transactions are searched. */
const SEARCHED = 100;
const PACE = 5000;

/** What a target has lost, with its commits and its drift just before that. It shows nothing without a loss. */
@Component({
  selector: 'tt-losses',
  imports: [Ago, ChangeTitle, PlaceLink, ProblemNote, RouterLink],
  templateUrl: './losses.html',
  styles:
    ':host { display: grid; gap: 6px; overflow-wrap: anywhere; } ul + b { margin-top: 6px; } li + li { margin-top: 4px; } .by { margin-inline: 8px; } a, .link { text-decoration: underline; }',
  host: { '[style.display]': 'shown() || found.error() ? null : "none"' },
})
export class Losses {
  private readonly api = inject(Rollouts);
  private readonly targets = inject(Targets);
  private readonly transactions = inject(Transactions);
  readonly target = input.required<string>();

  protected readonly minutes = MINUTES;
  protected readonly attempt = new Attempt();
  protected readonly sentence = sentence;
  protected readonly mayUndo = mayUndo(computed(() => (this.shown() ? [this.target()] : [])));
  protected readonly found = resource({
    params: () => this.target(),
    loader: async ({ params: target, abortSignal }) => {
      const losses = await this.api.losses(target, abortSignal);
      if (!losses.length) return { loss: undefined };
      const times = losses.map(({ since }) => Date.parse(since));
      const isJustBefore = (time: number) => times.some(lost => time <= lost && time > lost - MINUTES * 60_000);
      const [{ transactions, next }, { state }] = await Promise.all([
        this.transactions.list({ target, limit: SEARCHED }, abortSignal),
        this.targets.get(target),
      ]);
      // An import has changed nothing at the device, so its undo brings nothing back.
      const changes = transactions.filter(
        ({ time, targets }) => isJustBefore(Date.parse(time)) && !targets.some(one => one.target === target && one.imported),
      );
      // Only a single transaction says whether it was taken back.
      const listed = await Promise.all(
        changes.slice(0, CHANGES_MAX).map(one => this.transactions.getIfSmall(one.transaction, abortSignal).catch(() => one)),
      );
      const entries = losses.slice(0, LOSSES_MAX).map(one => {
        const place = parsePath(one.path);
        return { ...one, place, name: Object.values(place.at(-1)?.keys ?? {}).join(' '), what: one.what.replace(/ up$/, '') };
      });
      const reachesBack = !next || Date.parse(transactions.at(-1)!.time) < Math.min(...times) - MINUTES * 60_000;
      const isCut = changes.length > CHANGES_MAX || !reachesBack;
      const isCompared = Date.parse(state?.drift?.checked ?? '') >= Math.max(...times);
      return {
        loss: {
          entries,
          more: losses.length - entries.length,
          changes: listed.map(one => ({ ...one, isUndo: listed.some(other => other['taken-back-by'] === one.transaction) })),
          isCut,
          drift: state?.drift,
          isCompared,
        },
      };
    },
  });
  private readonly last = latest(this.found, this.target);
  protected readonly shown = computed(() => this.last()?.loss);

  constructor() {
    refresh(() => this.found.reload(), PACE);
  }

  protected compare(): Promise<boolean> {
    return this.attempt.run(async () => {
      if (!(await this.targets.drift(this.target())).known) throw Problem.local('The device cannot be compared now.');
      this.found.reload();
    });
  }
}
