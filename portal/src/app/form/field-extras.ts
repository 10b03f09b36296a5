import { Component, computed, inject, input, output, resource } from '@angular/core';
import { Problem } from '../api/problem';
import { Session } from '../api/session';
import { Trials } from '../api/trials';
import { allocating, holderOf } from '../model/guide';
import { contains, formatPath, parsePath, Path, schemaPath } from '../model/path';
import { Hint } from '../model/schema';
import { toText } from '../model/values';
import { Attempt } from '../ui/attempt';
import { Cards } from '../ui/cards';
import { GroupNote } from '../ui/group-note';
import { latest } from '../ui/latest';
import { ProblemNote } from '../ui/problem-note';
import { CallNote } from './call-note';
import { Hinted, Spot } from './hinted';

export const NOTHING_FREE = 'No value is free. Fill in the fields that it depends on, or make room in its pool.';

/** What hints add below a field: the next free value, the allow-list and a test, a group's members, the cards of features. */
@Component({
  selector: 'tt-field-extras',
  imports: [CallNote, Cards, GroupNote, ProblemNote],
  template: `
    @let free = hint()['next-free'];
    @if (free && (free.length || !isInGuide())) {
      <p class="small">
        <button type="button" class="link" [disabled]="attempt.isBusy()" (click)="allocate()">
          Next free{{ length() ? ' /' + length() : '' }}
        </button>
        @if (free.length) {
          <span class="soft">&ensp;For another size, type it first, such as /26.</span>
        }
      </p>
    }
    @if (attempt.failure(); as error) {
      <tt-problem [error]="error" />
    }
    @if (hint().calls || hint().pick === 'credentials') {
      <tt-call-note [hint]="hint()" [spot]="spot()" [text]="values()[0] ?? ''" [isAllowing]="isInGuide()" />
    }
    @if (hint()['needs-members']) {
      <tt-group-note [groups]="values()" [targets]="targets() ?? []" [commits]="isOfLoop()" />
    }
    @if (session.isAdministrator()) {
      <tt-cards name="field" [at]="spot().leaf" [inputs]="{ spot: spot() }" />
    }
  `,
  styles: 'p { margin-top: 4px; }',
})
export class FieldExtras {
  private readonly trials = inject(Trials);
  private readonly hinted = inject(Hinted);
  protected readonly session = inject(Session);
  readonly hint = input.required<Hint>();
  readonly spot = input.required<Spot>();
  /** What the field holds. */
  readonly values = input.required<string[]>();
  /** A guide allocates and allows by itself. */
  readonly isInGuide = input(false);
  readonly allocated = output<string>();

  protected readonly attempt = new Attempt();
  protected readonly isOfLoop = computed(() => schemaPath(this.spot().leaf).startsWith('/system/loops/'));
  protected readonly length = computed(() => {
    const usual = this.hint()['next-free']?.length;
    return usual && Number(this.values()[0]?.match(/\/(\d{1,3})$/)?.[1] ?? usual);
  });
  private readonly named = resource({
    params: () => (this.hint()['needs-members'] ? this.spot() : undefined),
    loader: ({ params }) => this.hinted.texts(params, this.hint()['pick-of']),
  });
  protected readonly targets = latest(this.named);

  protected async allocate(): Promise<void> {
    const { target, leaf, typed } = this.spot();
    const path = formatPath(leaf);
    // Only the pools around this leaf have to be allocated first.
    const isAround = (other: Path) => other.length < leaf.length && contains(holderOf(other), leaf);
    const before = typed.filter(one => one.operation !== 'allocate' || isAround(parsePath(one.path)));
    await this.attempt.run(async () => {
      const value = await this.trials.value(target, leaf, [
        ...before,
        { operation: 'delete', target, path },
        allocating(target, leaf, this.length()),
      ]);
      if (value === undefined) throw Problem.local(NOTHING_FREE);
      this.allocated.emit(toText(value));
    });
  }
}
